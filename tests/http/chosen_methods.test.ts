// The review states its statistical methods once. Analyses follow them, and the paper reports only those.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, pooled, proposed, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { gradedReview } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { reviewOf } from './support/outcome-form.js';
import { means } from './support/pooling.js';
import { markProtocol } from './support/protocol.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const plan = (review: Review): Promise<Schemas['AnalysisList']> => body(review.admin.get(`${review.path}/analyses`));
const models = async (review: Review) =>
  (await plan(review)).items.map(({ definition }) => `${definition.model}${definition.hartungKnapp ? ' HK' : ''}`);
const protocol = (review: Review): Promise<Schemas['Protocol']> => body(review.admin.get(`${review.path}/protocol`));
const amendments = async (review: Review) =>
  (await protocol(review)).amendments.map(({ summary, before, after }) => [summary, before, after]);

test('ten SMDs get Begg’s test, and trim and fill, only if they were chosen', async () => {
  const studies = Array.from({ length: 10 }, (_, at) => {
    const study = means({ Drug: 30 + ((at * 7) % 9), Placebo: 40 }, { listed: 'pain' });
    return () => JSON.parse(JSON.stringify(study()).replaceAll('"participants":100', `"participants":${20 + 9 * at}`));
  });
  const review = await reviewOf(daemon, studies);
  const id = await confirm(review, { measure: 'SMD' });
  async function reported() {
    const { funnelSvg, methods } = await pooled(review, id);
    const texts = [textOf(await manuscriptOf(review), 'reporting-bias'), funnelSvg!, methods];
    return texts.map((text) =>
      [/Rodgers test/, /Begg/, /trim and fill/i].map((name) => Number(name.test(text))).join(''),
    );
  }
  const { smallStudies } = await pooled(review, id);
  assert.deepEqual(await reported(), ['100', '100', '100']);
  assert.ok(smallStudies!.begg && smallStudies!.trimAndFill, 'released clients still get both');

  await chooseMethods(review, { regressionTest: false, beggTest: true });
  assert.deepEqual(await reported(), ['010', '010', '010']);
  await chooseMethods(review, { beggTest: false, trimAndFill: 'R0' });
  assert.deepEqual(await reported(), ['001', '001', '001']);
  assert.match(textOf(await manuscriptOf(review)), /the R0 estimator/);
  assert.equal(textOf(await manuscriptOf(review)).match(/standard error grows with the SMD/g)!.length, 1);
});

test('analyses follow the methods, unless they have a model of their own', async () => {
  const review = await gradedReview(daemon);
  const [death, pain] = (await plan(review)).items;
  await chooseMethods(review, { model: 'mantelHaenszel' });
  assert.deepEqual(await models(review), ['mantelHaenszel', 'inverseVariance']);

  await redefine(review, pain!.id, { model: 'reml' });
  await chooseMethods(review, { model: 'derSimonianLaird', hartungKnapp: true });
  assert.deepEqual(await models(review), ['derSimonianLaird HK', 'reml']);
  assert.equal((await plan(review)).ownModelCount, 1);

  await chooseMethods(review, {}, true);
  await body(review.admin.post(`${review.path}/analyses`, { definition: { ...death!.definition, model: undefined } }));
  assert.deepEqual(await models(review), Array(3).fill('derSimonianLaird HK'));
  await body(review.admin.post(`${review.path}/analyses/${pain!.id}/delete`, { baseVersion: 4 }));
  assert.equal((await proposed(review)).proposals[0]!.definition.model, 'derSimonianLaird');
});

test('methods that somebody else has changed, or that contradict each other, are refused', async () => {
  const review = await gradedReview(daemon);
  const choose = (methods: object) => review.admin.post(`${review.path}/protocol/methods`, { methods });
  assert.equal(
    (await choose({ version: 0, model: 'inverseVariance', hartungKnapp: true })).problem.outcome,
    'ValidationFailed',
  );
  await chooseMethods(review, {});
  assert.equal((await choose({ version: 0, model: 'inverseVariance' })).problem.outcome, 'StaleBase');
  assert.deepEqual(await models(review), ['reml', 'reml']);
});

test('a change of the methods is one amendment, however many analyses follow it', async () => {
  const review = await gradedReview(daemon);
  const [death] = (await plan(review)).items;
  await redefine(review, death!.id, { model: 'inverseVariance' });
  await redefine(review, death!.id, { model: 'derSimonianLaird' });
  await chooseMethods(review, { model: 'derSimonianLaird' });
  await markProtocol(review);

  await chooseMethods(review, { hartungKnapp: true });
  await redefine(review, death!.id, { model: 'reml' });
  assert.deepEqual(await amendments(review), [
    ['The statistical methods were changed.', 'Interval: Wald', 'Interval: Hartung-Knapp'],
    [
      'The analysis “Death at 12 weeks” was changed in its statistical model.',
      'Model: random effects (DerSimonian-Laird)',
      'Model: random effects (REML)',
    ],
  ]);
});

test('a default that a version has published is a plan', async () => {
  const review = await gradedReview(daemon);
  await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
  await chooseMethods(review, { model: 'inverseVariance', regressionTest: false });
  assert.deepEqual(await amendments(review), [
    [
      'The statistical methods were changed.',
      'Model: random effects (REML)\nRegression test of asymmetry: used',
      'Model: common effect (inverse variance)\nRegression test of asymmetry: not used',
    ],
  ]);
});

test('a GLMM is a model of its own', async () => {
  const review = await gradedReview(daemon);
  const { definition } = (await plan(review)).items[0]!;
  const { formId, outcomes, times } = definition;
  const risk = { name: 'Risk', formId, outcomes, times, measure: 'proportion', glmm: true };
  await body(review.admin.post(`${review.path}/analyses`, { definition: risk }));
  await chooseMethods(review, { model: 'derSimonianLaird' });
  await body(review.admin.post(`${review.path}/analyses`, { definition: risk }));
  const { items, ownModelCount } = await plan(review);
  assert.equal(ownModelCount, 2);
  for (const { definition } of items.slice(2)) assert.deepEqual([definition.glmm, definition.model], [true, undefined]);
});

test('a further analysis belongs to the main one of its own time', async () => {
  const review = await gradedReview(daemon);
  const { id, definition } = (await plan(review)).items[0]!;
  await redefine(review, id, { times: [], window: { to: '4 weeks' } });
  for (const role of ['main', 'sensitivity']) {
    const late = { ...definition, name: role, role, times: [], window: { from: '8 weeks' } };
    await body(review.admin.post(`${review.path}/analyses`, { definition: late }));
  }
  assert.match(textOf(await manuscriptOf(review)), /\n4: sensitivity \| .* \| Analysis 3: /);
});

test('an analysis keeps its own model when the methods pass through it', async () => {
  const review = await gradedReview(daemon);
  await chooseMethods(review, {});
  await redefine(review, (await plan(review)).items[0]!.id, { model: 'inverseVariance' });
  await chooseMethods(review, { model: 'inverseVariance' });
  await redefine(review, (await plan(review)).items[0]!.id, { name: 'Common effect' });
  await chooseMethods(review, { model: 'reml' });
  assert.deepEqual(await models(review), ['inverseVariance', 'reml']);
});

test('only a main analysis can be named as one', async () => {
  const review = await gradedReview(daemon);
  const definition = { ...(await plan(review)).items[0]!.definition, role: 'subgroup', mainAnalysisId: review.form };
  const { json } = await review.admin.post(`${review.path}/analyses`, { definition });
  assert.equal(json.errors[0].pointer, '/definition/mainAnalysisId');
});
