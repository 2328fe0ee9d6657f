// Converted results against metafor.
import { test } from 'node:test';
import { agree, metaRscript, needsMeta } from './r.js';

const SEEDS = ['1', '1000'];
const META_RSCRIPT = metaRscript();
const withMeta = needsMeta(META_RSCRIPT);

// conv.fivenum came with metafor 4.0, and Debian 12 has 3.8.
test('conversions and single means agree with metafor on 1,000 mixed reviews', withMeta, async (t) => {
  const sources = ['quartiles', 'range', 'five', 'p', 't', 'borrowed', 'baseline', 'change', 'counts', 'scores'];
  const others = ['correlation', 'OR', 'RR', 'HR', 'SMD', 'estimates_with_p', 'skewed', 'mantel_haenszel'];
  const least = Object.fromEntries([...sources, ...others].map((kind) => [kind, 25]));
  t.diagnostic(
    await agree(['conversions.R', ...SEEDS], { ...least, sets: 1000, totals_without: 800, scripts: 200 }, META_RSCRIPT),
  );
});
