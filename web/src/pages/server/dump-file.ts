// Splits a project's complete copy into the blocks that the server loads. The server checks their content.
const MAGIC = 'EVDDUMP\n';
const HEADER_BYTES = 80;
const AT = { size: 12, isLast: 20, project: 32 };

export type Dump = { project: string; blocks: Blob[] };

function uuidAt(header: DataView, offset: number): string {
  const digits = Array.from({ length: 16 }, (_, i) =>
    header
      .getUint8(offset + i)
      .toString(16)
      .padStart(2, '0'),
  ).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const hasMagic = (header: DataView) =>
  header.byteLength >= MAGIC.length && [...MAGIC].every((letter, i) => header.getUint8(i) === letter.charCodeAt(0));

/** Reads only the blocks' headers, so a large file is never in memory. */
export async function readDump(file: Blob): Promise<Dump> {
  const blocks: Blob[] = [];
  for (let offset = 0; ;) {
    const header = new DataView(await file.slice(offset, offset + HEADER_BYTES).arrayBuffer());
    if (offset === 0 && !hasMagic(header))
      throw new Error('This is not a complete copy of a project. Its lead can download one under Settings.');
    const size = header.byteLength === HEADER_BYTES && hasMagic(header) ? header.getUint32(AT.size, true) : 0;
    const isLast = size > 0 && header.getUint32(AT.isLast, true) !== 0;
    if (size < HEADER_BYTES || offset + size > file.size || (isLast && offset + size < file.size))
      throw new Error('This copy is cut short or damaged. Download it again.');
    blocks.push(file.slice(offset, (offset += size)));
    if (isLast) return { project: uuidAt(header, AT.project), blocks };
  }
}
