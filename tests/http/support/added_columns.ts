import assert from 'node:assert/strict';
import { parseCsv } from './csv.js';

/** A table may differ from an earlier release's only by columns at its end. */
export function assertKeepsCells(table: string, released: string): void {
  const expected = parseCsv(released);
  const width = expected[0]!.length;
  assert.deepEqual(
    parseCsv(table).map((row) => row.slice(0, width)),
    expected,
  );
}
