// LZW as TIFF 6.0 defines it: codes of 9 to 12 bits, the highest bit first. Pure.

const CLEAR = 256;
const END = 257;
const FIRST_CODE = 258;
const FIRST_WIDTH = 9;
/** Readers expect a clear code before the table of 4,096 is full. */
const CODE_LIMIT = 4094;

class BitWriter {
  private bytes = new Uint8Array(1 << 16);
  private length = 0;
  private pending = 0;
  private pendingBits = 0;

  write(code: number, width: number): void {
    if (this.length + 2 > this.bytes.length) {
      const larger = new Uint8Array(2 * this.bytes.length);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    this.pending = (this.pending << width) | code;
    for (this.pendingBits += width; this.pendingBits >= 8; this.pendingBits -= 8)
      this.bytes[this.length++] = this.pending >>> (this.pendingBits - 8);
    this.pending &= (1 << this.pendingBits) - 1;
  }

  finish(): Uint8Array {
    if (this.pendingBits > 0) this.write(0, 8 - this.pendingBits);
    return this.bytes.subarray(0, this.length);
  }
}

export function lzw(data: Uint8Array): Uint8Array {
  const out = new BitWriter();
  // The code of a string and one more byte, at 256 × the string's code + the byte. 0: it has none.
  const longer = new Uint16Array(256 * CODE_LIMIT);
  const keys = new Uint32Array(CODE_LIMIT);
  let next = FIRST_CODE;
  let width = FIRST_WIDTH;

  function writeString(code: number): void {
    out.write(code, width);
    if (++next === 1 << width) width++;
    if (next < CODE_LIMIT) return;
    out.write(CLEAR, width);
    for (const key of keys) longer[key] = 0;
    next = FIRST_CODE;
    width = FIRST_WIDTH;
  }

  out.write(CLEAR, width);
  let current = data[0];
  for (let at = 1; at < data.length; at++) {
    const key = 256 * current! + data[at]!;
    if (longer[key] !== 0) {
      current = longer[key];
      continue;
    }
    longer[key] = next;
    keys[next] = key;
    writeString(current!);
    current = data[at];
  }
  if (current !== undefined) writeString(current);
  out.write(END, width);
  return out.finish();
}
