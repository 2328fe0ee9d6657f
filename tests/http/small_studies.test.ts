// Begg's test, and trim and fill, from the definition to every output.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, pooled } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { deaths, stateKind, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { reviewOf } from './support/outcome-form.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const TRIALS = [deaths(40, 44), deaths(30, 36), deaths(20, 27), deaths(8, 16), deaths(3, 10), deaths(1, 7)];
const CAUTION = /With fewer than ten studies, a funnel plot can neither show nor rule out missing results\./;

const read = async (review: Review, path: string) => (await review.admin.get(`${review.path}/${path}`)).text;
const post = (review: Review, path: string, request: object) =>
  body(review.admin.post(`${review.path}/${path}`, request));

async function analysed(settings: object) {
  const review = await stateKind(await reviewOf(daemon, TRIALS));
  await chooseMethods(review, { beggTest: true, trimAndFill: 'L0' });
  const id = await confirm(review, settings);
  return { review, id, result: await pooled(review, id) };
}

test('below ten studies they run only on request, and leave the main result as it is', async () => {
  const { review, id, result: plain } = await analysed({});
  assert.equal(plain.smallStudies, undefined);
  assert.doesNotMatch(textOf(await manuscriptOf(review)), /Begg|trim and fill/i);

  const definition = { ...plain.analysis.definition, smallStudyTests: true };
  await post(review, `analyses/${id}`, { baseVersion: 1, definition });
  const { smallStudies, pooled: total, forestSvg, funnelSvg } = await pooled(review, id);
  const { begg, trimAndFill, cautions } = smallStudies!;
  assert.deepEqual([total, forestSvg], [plain.pooled, plain.forestSvg]);
  // From metafor 4.8.
  assert.deepEqual([begg!.tau, Number(begg!.p).toFixed(4)], ['-1', '0.0028']);
  assert.deepEqual([trimAndFill!.side, trimAndFill!.filledCount], ['right', 2]);
  assert.equal(Number(trimAndFill!.estimate).toFixed(4), '0.8164');
  assert.match(cautions!, CAUTION);
  assert.match(funnelSvg!, /p 0\.05 to 0\.10/);
  assert.equal(funnelSvg!.match(/<circle [^>]*fill="#fff"/g)!.length, 2);
});

test('the methods do not claim a minimum of ten studies that one analysis waives', async () => {
  const { review, result } = await analysed({ smallStudyTests: true });
  const definition = { ...result.analysis.definition, name: 'Odds', measure: 'OR', smallStudyTests: false };
  await post(review, 'analyses', { definition });
  assert.match(
    textOf(await manuscriptOf(review)),
    /for the other analysis, because fewer than 10 studies contributed to the overall estimate/,
  );
});

test('the estimator R0 is named in the methods and the script, and no client drops it unawares', async () => {
  const { review, id, result } = await analysed({ smallStudyTests: true, trimFillEstimator: 'R0' });
  assert.match(result.methods, /and the R0 estimator/);
  assert.match(await read(review, `analyses/${id}/exports/metafor.R`), /estimator = "R0"/);
  const definition = { ...result.analysis.definition, trimFillEstimator: undefined };
  const refusal = await review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: 1, definition });
  assert.equal(refusal.json.errors[0].pointer, '/definition/trimFillEstimator');
});

test('they reach the facts of GRADE, the script, the manuscript, a version and its page', async () => {
  const { review, id } = await analysed({ smallStudyTests: true });
  await post(review, 'grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const { domains } = (await summaryOf(review)).tables[0]!.rows[0]!;
  const facts = domains.find(({ domain }) => domain === 'publicationBias')!.facts.join(' ');
  assert.match(
    facts,
    /Begg's test: Kendall's τ = −1\.00, p = 0\.003\. Trim and fill, a sensitivity analysis, imputes 2/,
  );
  assert.match(facts, CAUTION);
  assert.match(await read(review, `analyses/${id}/exports/metafor.R`), /ranktest\(.*trimfill\(/s);

  const manuscript = await manuscriptOf(review);
  assert.match(
    textOf(manuscript),
    /trim and fill with inverse-variance weights and the L0 estimator, as a sensitivity analysis only \[\d+\]/,
  );
  assert.match(textOf(manuscript), /Kendall's τ = −1\.00, p = 0\.003 \| 0\.\d\d \(95% CI .*\) \| 2 on the right \| /);
  assert.match(textOf(manuscript), CAUTION);

  const version = await post(review, 'versions', { name: 'Submitted' });
  const content = await body(review.admin.get(`${review.path}/versions/${version.id}/content`));
  assert.equal(content.analyses[0].smallStudies.trimAndFill.filledCount, 2);
  assert.match(await read(review, `versions/${version.id}/review.html`), /2 on the right/);
});
