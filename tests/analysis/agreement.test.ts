// The C statistics and the exported scripts against the real metafor. The R files beside this compare them.
import { describe, test } from 'node:test';
import { agree, skip } from './r.js';

describe('every model and statistic agrees with metafor to four decimals', { skip, concurrency: 3 }, () => {
  test('on published data sets', async (t) => {
    t.diagnostic(
      await agree(['agreement.R', 'published'], {
        sets: 30,
        scripts: 30,
        egger_tests: 20,
        corrected_tests: 4,
        subgroup_tests: 3,
      }),
    );
  });

  test('where the likelihood has two maxima', async (t) => {
    t.diagnostic(await agree(['agreement.R', 'bimodal'], { local_maxima: 1 }));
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
        'regressions',
        'three_level_scripts',
        'warnings',
      ];
      t.diagnostic(
        await agree(['agreement.R', ...seeds], {
          scripts: 500,
          ...Object.fromEntries(kinds.map((kind) => [kind, 25])),
        }),
      );
    });
  }
});
