// Further measures and models against metafor.
import { describe, test } from 'node:test';
import { agree, skip } from './r.js';

const SEEDS = ['1', '1000'];

describe('each further model agrees with metafor on 1,000 sets of its own', { skip, concurrency: 3 }, () => {
  const kinds = {
    peto: { zero_cells: 100, full_cells: 100 },
    ratio_of_means: { numbers: 10000 },
    one_sided: { corrected: 800 },
    exact: { exact_totals: 100 },
    three_levels: { fits: 900, agreed_from_own_start: 900, both_variances: 100, zero_variance: 100 },
    regression: { fits: 800, agreed_from_own_start: 500, three_levels: 100, hartung_knapp: 100, refusals: 25 },
  };
  for (const [kind, least] of Object.entries(kinds))
    test(kind, async (t) => {
      t.diagnostic(await agree(['models.R', kind, ...SEEDS], least));
    });
});
