// tests/unit/base/test_rounding.c runs the same table.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fixed, significant } from '../../web/src/rules/rounding.js';

test('halves go away from zero, as in the daemon', () => {
  const table = JSON.parse(readFileSync('tests/fixtures/rounding.json', 'utf8'));
  for (const [number, decimals, text] of table.fixed) assert.equal(fixed(number, decimals), text);
  for (const [number, digits, text] of table.significant) assert.equal(String(significant(number, digits)), text);
});
