// The methods for small studies against metafor.
import { describe, test } from 'node:test';
import { agree, metaRscript, needsMeta } from './r.js';

const META_RSCRIPT = metaRscript();
const withMeta = needsMeta(META_RSCRIPT);

// It comes with metafor 4.8. Older versions of trimfill refit with less precision.
describe('Begg’s test, and trim and fill, agree with metafor and with the script', withMeta, () => {
  test('on published data sets', async (t) => {
    t.diagnostic(await agree(['small_studies.R', 'published'], { sets: 50, trim_and_fill: 50 }, META_RSCRIPT));
  });

  for (const seeds of [
    ['1', '500'],
    ['501', '1000'],
  ])
    test(`on random sets ${seeds.join(' to ')}`, async (t) => {
      const least = {
        trim_and_fill: 490,
        scripts: 95,
        exact_tests: 200,
        tied_tests: 100,
        filled_left: 100,
        filled_right: 100,
        filled_by_r0: 40,
      };
      t.diagnostic(await agree(['small_studies.R', ...seeds], least, META_RSCRIPT));
    });
});
