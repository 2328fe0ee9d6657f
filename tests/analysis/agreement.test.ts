// The C statistics and the exported scripts against the real metafor. agreement.R compares them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { describe, test } from 'node:test';
import { promisify } from 'node:util';
import { skip } from './r.js';

/** Fails on any disagreement, or if the cases cover less than `least`. Returns what they cover. */
async function agree(cases: string[], least: Record<string, number>): Promise<string> {
  const { stdout } = await promisify(execFile)('Rscript', ['tests/analysis/agreement.R', ...cases]);
  const disagreements = stdout.trim().split('\n');
  const summary = disagreements.pop() ?? '';
  assert.deepEqual(disagreements, []);
  const covered = JSON.parse(summary) as Record<string, number | undefined>;
  for (const [what, count] of Object.entries(least))
    assert.ok((covered[what] ?? 0) >= count, `too few ${what}: ${summary}`);
  return summary;
}

describe('every model and statistic agrees with metafor to four decimals', { skip, concurrency: 3 }, () => {
  test('on published data sets', async (t) => {
    t.diagnostic(await agree(['published'], { sets: 30, scripts: 30, egger_tests: 20, subgroup_tests: 3 }));
  });

  test('where the likelihood has two maxima', async (t) => {
    t.diagnostic(await agree(['bimodal'], { local_maxima: 1 }));
  });

  for (const seeds of [
    ['1', '500'],
    ['501', '1000'],
  ]) {
    test(`on random sets ${seeds.join(' to ')}`, async (t) => {
      const kinds = [
        'one_study',
        'two_studies',
        'zero_cells',
        'zero_tau2',
        'extreme_weights',
        'combined',
        'egger_tests',
        'subgroup_tests',
      ];
      t.diagnostic(await agree(seeds, { scripts: 500, ...Object.fromEntries(kinds.map((kind) => [kind, 25])) }));
    });
  }
});
