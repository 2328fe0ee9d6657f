import { DPI, draw, MM_PER_INCH } from './raster';

const SIGNATURE_BYTES = 8;
/** A chunk's length, type and checksum. */
const CHUNK_FRAME_BYTES = 12;

const CRC_OF_BYTE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) crc = (crc >>> 8) ^ CRC_OF_BYTE[(crc ^ byte) & 0xff]!;
  return ~crc >>> 0;
}

export function chunkOf(type: string, data: Uint8Array): Uint8Array<ArrayBuffer> {
  const chunk = new Uint8Array(CHUNK_FRAME_BYTES + data.length);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, data.length);
  chunk.set(new TextEncoder().encode(type), 4);
  chunk.set(data, 8);
  view.setUint32(8 + data.length, crc32(chunk.subarray(4, 8 + data.length)));
  return chunk;
}

export function resolutionChunk(dpi: number): Uint8Array<ArrayBuffer> {
  const perMetre = Math.ceil((dpi * 1000) / MM_PER_INCH);
  const data = new DataView(new ArrayBuffer(9));
  data.setUint32(0, perMetre);
  data.setUint32(4, perMetre);
  data.setUint8(8, 1); // the unit is the metre
  return chunkOf('pHYs', new Uint8Array(data.buffer));
}

/** A canvas states no resolution, or that of a screen. */
function withResolution(png: ArrayBuffer, dpi: number): Blob {
  const parts: BlobPart[] = [png.slice(0, SIGNATURE_BYTES)];
  for (let at = SIGNATURE_BYTES; at < png.byteLength;) {
    const chunk = new Uint8Array(png, at, CHUNK_FRAME_BYTES + new DataView(png).getUint32(at));
    const type = String.fromCharCode(...chunk.subarray(4, 8));
    if (type !== 'pHYs') parts.push(chunk);
    if (type === 'IHDR') parts.push(resolutionChunk(dpi));
    at += chunk.length;
  }
  return new Blob(parts, { type: 'image/png' });
}

/** It has `dpi` when it is printed at `scale` times its size in a journal. */
export async function pngOf(svg: string, dpi = DPI, scale = 1): Promise<Blob> {
  const { canvas } = await draw(svg, dpi * scale);
  const png = await canvas.convertToBlob({ type: 'image/png' });
  canvas.width = 0; // Safari limits the memory of all canvases, and frees it late
  return withResolution(await png.arrayBuffer(), dpi);
}
