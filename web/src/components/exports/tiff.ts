// A bundle of its own, which is fetched for the first TIFF file.
import UTIF from 'utif2';
import { lzw } from './lzw';
import { DPI, draw } from './raster';

const LZW = 5;
const RGB = 2;
const INCH = 2;
/** Leaves room for the tags. */
const PIXELS_OFFSET = 512;

/** Journals ask for RGB without an alpha channel. */
function withoutAlpha(rgba: Uint8ClampedArray): Uint8Array {
  const rgb = new Uint8Array((rgba.length / 4) * 3);
  for (let from = 0, to = 0; from < rgba.length; from += 4, to += 3) {
    rgb[to] = rgba[from]!;
    rgb[to + 1] = rgba[from + 1]!;
    rgb[to + 2] = rgba[from + 2]!;
  }
  return rgb;
}

export function tiffFile(rgba: Uint8ClampedArray, width: number, height: number) {
  const pixels = lzw(withoutAlpha(rgba));
  const tags = {
    t256: [width],
    t257: [height],
    t258: [8, 8, 8], // BitsPerSample
    t259: [LZW],
    t262: [RGB],
    t273: [PIXELS_OFFSET],
    t277: [3], // SamplesPerPixel
    t278: [height], // RowsPerStrip
    t279: [pixels.length],
    t282: [[DPI, 1]],
    t283: [[DPI, 1]],
    t296: [INCH],
  };
  const file = new Uint8Array(PIXELS_OFFSET + pixels.length);
  // The library's types lack fractions, and ask for pixels that `encode` does not read.
  file.set(new Uint8Array(UTIF.encode([tags as unknown as UTIF.IFD])));
  file.set(pixels, PIXELS_OFFSET);
  return file;
}

export async function tiffOf(svg: string): Promise<Blob> {
  const context = await draw(svg);
  const { width, height } = context.canvas;
  const file = tiffFile(context.getImageData(0, 0, width, height).data, width, height);
  context.canvas.width = 0;
  return new Blob([file], { type: 'image/tiff' });
}
