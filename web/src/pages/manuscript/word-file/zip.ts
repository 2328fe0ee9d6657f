// A ZIP file whose entries stay compressed until they are read. So a picture costs no time, and keeps its bytes.
//
// fflate's own reader would inflate an entry to its end, whatever size the entry claims, and checks no checksum.
import { deflateSync, Inflate, strFromU8, ZipPassThrough } from 'fflate';

/** The message is for the author. */
export class UnreadableFile extends Error {}

export const damaged = () =>
  new UnreadableFile('This file is damaged. Open it in your editor, save a copy as .docx, and check that.');

export type Entry = { name: Uint8Array; flags: number; method: number; crc: number; size: number; data: Uint8Array };
/** By name in lower case, because the names of a Word file's parts ignore case. */
export type Zip = Map<string, Entry>;

const SIGNATURES = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50 };
const [LOCAL_BYTES, CENTRAL_BYTES, END_BYTES] = [30, 46, 22];
const [STORED, DEFLATED] = [0, 8];
const [ENCRYPTED_FLAG, UTF8_FLAG] = [1, 0x800];
/** Deflate expands by at most 1,032 times, so a step gives at most 17 MB. */
const STEP_BYTES = 16_384;

function directoryEnd(view: DataView): number {
  const last = view.byteLength - END_BYTES;
  for (let at = last; at >= Math.max(last - 0xffff, 0); at--)
    if (view.getUint32(at, true) === SIGNATURES.end) return at;
  throw damaged();
}

function readDirectory(bytes: Uint8Array): Zip {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const [u16, u32] = [(at: number) => view.getUint16(at, true), (at: number) => view.getUint32(at, true)];
  const end = directoryEnd(view);
  const zip: Zip = new Map();
  let dataBytes = 0;
  for (let left = u16(end + 10), at = u32(end + 16); left > 0; left--) {
    const local = u32(at + 42);
    const start = local + LOCAL_BYTES + u16(local + 26) + u16(local + 28);
    const name = bytes.subarray(at + CENTRAL_BYTES, at + CENTRAL_BYTES + u16(at + 28));
    const data = bytes.subarray(start, start + u32(at + 20));
    const isSigned = u32(at) === SIGNATURES.central && u32(local) === SIGNATURES.local;
    // Entries that share their data would make the copy many times larger.
    if (!isSigned || data.length !== u32(at + 20) || (dataBytes += data.length) > bytes.length) throw damaged();
    const entry = { name, flags: u16(at + 8), method: u16(at + 10), crc: u32(at + 16), size: u32(at + 24), data };
    zip.set(strFromU8(name).toLowerCase(), entry);
    at += CENTRAL_BYTES + name.length + u16(at + 30) + u16(at + 32);
  }
  return zip;
}

export function readZip(bytes: Uint8Array): Zip {
  try {
    return readDirectory(bytes);
  } catch {
    throw damaged();
  }
}

export const isEncrypted = (zip: Zip): boolean => [...zip.values()].some(({ flags }) => flags & ENCRYPTED_FLAG);

function crcOf(bytes: Uint8Array): number {
  const file = new ZipPassThrough('');
  file.ondata = () => {};
  file.push(bytes, true);
  return file.crc >>> 0;
}

function inflated({ data, size }: Entry): Uint8Array {
  const bytes = new Uint8Array(size);
  let length = 0;
  // `set` throws once the entry is larger than it claims.
  const inflate = new Inflate((chunk) => bytes.set(chunk, (length += chunk.length) - chunk.length));
  try {
    for (let at = 0; at < data.length && length < size; at += STEP_BYTES)
      inflate.push(data.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= data.length);
  } catch {
    throw damaged();
  }
  return bytes;
}

/** The caller has checked the entry's size. */
export function contentOf(entry: Entry): Uint8Array {
  const bytes = entry.method === STORED ? entry.data : inflated(entry);
  if (bytes.length !== entry.size || crcOf(bytes) !== entry.crc) throw damaged();
  return bytes;
}

export function setContent(zip: Zip, path: string, bytes: Uint8Array): void {
  const { name, flags } = zip.get(path.toLowerCase()) ?? { name: new TextEncoder().encode(path), flags: UTF8_FLAG };
  const entry = { name, flags, method: DEFLATED, crc: crcOf(bytes), size: bytes.length, data: deflateSync(bytes) };
  zip.set(path.toLowerCase(), entry);
}

const u16s = (...numbers: number[]) => numbers.flatMap((number) => [number & 0xff, (number >>> 8) & 0xff]);
const u32s = (...numbers: number[]) => numbers.flatMap((number) => u16s(number, number >>> 16));

export function writeZip(zip: Zip, type: string): Blob {
  const [VERSION, FIRST_DAY_OF_1980] = [20, 0x21];
  const [files, directory]: [Uint8Array[], Uint8Array[]] = [[], []];
  let [offset, directoryBytes] = [0, 0];
  for (const { name, flags, method, crc, size, data } of zip.values()) {
    const header = [
      ...u16s(VERSION, flags & UTF8_FLAG, method, 0, FIRST_DAY_OF_1980),
      ...u32s(crc, data.length, size),
      ...u16s(name.length, 0),
    ];
    const central = [...u32s(SIGNATURES.central), ...u16s(VERSION), ...header, ...u16s(0, 0, 0), ...u32s(0, offset)];
    files.push(Uint8Array.from([...u32s(SIGNATURES.local), ...header]), name, data);
    directory.push(Uint8Array.from(central), name);
    offset += LOCAL_BYTES + name.length + data.length;
    directoryBytes += CENTRAL_BYTES + name.length;
  }
  const end = [...u32s(SIGNATURES.end, 0), ...u16s(zip.size, zip.size), ...u32s(directoryBytes, offset), ...u16s(0)];
  return new Blob([...files, ...directory, Uint8Array.from(end)] as Uint8Array<ArrayBuffer>[], { type });
}
