// The GLMM against metafor and lme4.
import { describe, test } from 'node:test';
import { agree, metaRscript, needsMeta } from './r.js';

const META_RSCRIPT = metaRscript();
const withMeta = needsMeta(META_RSCRIPT);

// lme4 comes with meta.
describe('the GLMM agrees with rma.glmm and with the script', withMeta, () => {
  test('on published data sets', async (t) => {
    t.diagnostic(await agree(['glmm.R', 'published'], { fits: 5, scripts: 1 }, META_RSCRIPT));
  });

  test('on random sets', async (t) => {
    const least = { fits: 30, regressions: 10, rates: 5, zero_cells: 5, zero_tau2: 5, scripts: 2 };
    t.diagnostic(await agree(['glmm.R', '1', '60'], least, META_RSCRIPT));
  });
});
