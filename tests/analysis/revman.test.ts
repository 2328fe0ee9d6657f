// The conventions of RevMan 5 against meta.
import { describe, test } from 'node:test';
import { agree, metaRscript, needsMeta } from './r.js';

const SEEDS = ['1', '1000'];
const META_RSCRIPT = metaRscript();
const withMeta = needsMeta(META_RSCRIPT);

describe('RevMan 5’s conventions agree with meta on 1,000 sets of each kind', withMeta, () => {
  const counts = { fits: 900, zero_cells: 100, full_cells: 100 };
  const kinds = {
    RR: counts,
    OR: counts,
    RD: counts,
    PETO: counts,
    SMD: { fits: 1000, corrected_tests: 100 },
    ROM: { fits: 1000 },
    uncorrected: { fits: 700 },
  };
  for (const [kind, least] of Object.entries(kinds))
    test(kind, async (t) => {
      t.diagnostic(await agree(['revman.R', kind, ...SEEDS], least, META_RSCRIPT));
    });
});
