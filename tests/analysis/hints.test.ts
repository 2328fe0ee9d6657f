// The hints reach their targets on published trials.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { skip } from './r.js';

test('hints find most planted slips in metadat’s trials, and flag few untouched rows', { skip }, () => {
  const input = execFileSync('Rscript', ['tests/analysis/hint_sets.R', 'trials']);
  const { status, stdout } = spawnSync(`${process.env['EVIDENCED_BIN']}/tests/analysis/hint_rates`, {
    input,
    encoding: 'utf8',
  });
  assert.deepEqual([status, stdout.trim().split('\n').length], [0, 7], stdout);
});
