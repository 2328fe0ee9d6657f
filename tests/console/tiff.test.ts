// TIFF files, read back by a decoder that shares no code with the writer's LZW.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import UTIF from 'utif2';
import { tiffFile } from '../../web/src/components/exports/tiff.js';

const noise = (length: number) => createHash('shake128', { outputLength: length }).update('seed').digest();

function assertReadBack(rgba: Uint8ClampedArray, width: number, height: number): number {
  const { buffer } = tiffFile(rgba, width, height);
  const image = UTIF.decode(buffer)[0]!;
  UTIF.decodeImage(buffer, image);
  assert.deepEqual(image['t259'], [5], 'LZW');
  const rgb = rgba.filter((_, at) => at % 4 !== 3);
  assert.ok(Buffer.from(image.data).equals(Buffer.from(rgb)), `${width} by ${height} pixels`);
  return buffer.byteLength;
}

test('noise is read back, wherever its last code falls in the table', () => {
  for (let width = 1; width < 1500; width++) assertReadBack(new Uint8ClampedArray(noise(4 * width)), width, 1);
  assertReadBack(new Uint8ClampedArray(noise(4 * 300 * 200)), 300, 200);
});

test('a white page is read back, and is small', () => {
  const size = assertReadBack(new Uint8ClampedArray(4 * 2000 * 1500).fill(255), 2000, 1500);
  assert.ok(size < 10_000, `${size} bytes`);
});
