// Correlated rows and the further methods against clubSandwich, meta and metafor. Each takes about five minutes.
import { spawnSync } from 'node:child_process';
import { describe, test } from 'node:test';
import { agree, metaRscript, needsMeta } from './r.js';

const META_RSCRIPT = metaRscript();
const hasClubSandwich = spawnSync('Rscript', ['-e', 'library(metafor); library(clubSandwich)']).status === 0;

describe('on 1,000 sets', { concurrency: 2 }, () => {
  test(
    'correlated rows',
    { skip: !hasClubSandwich && 'needs R and clubSandwich: sh deploy/bootstrap check-full' },
    async (t) => {
      const least = {
        sets: 1000,
        regressions: 150,
        subgroup_tests: 150,
        asymmetry_tests: 200,
        left_out: 250,
        negative_weights: 50,
        few_df: 100,
        scripts: 40,
      };
      t.diagnostic(await agree(['correlated.R', '1', '1000'], least));
    },
  );

  test('the further methods', needsMeta(META_RSCRIPT), async (t) => {
    const least = {
      predictions: 700,
      peters_tests: 750,
      rows_without_weight: 50,
      cook_distances: 950,
      needed_through_infinity: 500,
      needed_on_one_side: 500,
      arcsine_sets: 1000,
      arcsine_limits_at_an_end: 100,
      scripts: 100,
    };
    t.diagnostic(await agree(['further.R', '1', '1000'], least, META_RSCRIPT));
  });
});
