// Rare proportions, from a sheet to the paper. The numbers are those of tests/unit/synthesis/domain/analysis/test_glmm.c.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { chooseMethods, pooled, proposed, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { reconcile } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const EVENTS = [0, 1, 0, 3, 2, 14, 0, 7, 1, 25, 4, 0];
const SIZES = [45, 120, 80, 403, 95, 650, 210, 1100, 60, 900, 530, 33];

async function cohorts(counts = EVENTS, sizes = SIZES) {
  const lines = counts.map((events, at) => `Lund ${2001 + at},Rupture,${events},${sizes[at]},${51 + at}`);
  const { review, get } = await importFile(daemon, ['Study,Outcome,Events,Total,Age', ...lines].join('\n'));
  const { id, version, definition }: Schemas['Analysis'] = (await get('/analyses')).items[0];
  const changed = (changes: object) => ({ definition: { ...definition, ...changes } });
  return {
    review,
    id,
    definition,
    copy: (changes: object) => review.admin.post(`${review.path}/analyses`, changed(changes)),
    update: (changes: object) =>
      review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: version, ...changed(changes) }),
  };
}

test('a proportion is proposed with the GLMM, which has no weights and corrects no count', async () => {
  const { review, id, definition } = await cohorts();
  assert.equal(definition.glmm, true);
  const { pooled: total, rows, methods, forestSvg, cautions, smallStudies } = await pooled(review, id);
  assert.equal(Number(total!.estimate).toFixed(5), '0.00984');
  assert.ok(rows.every(({ weight, leaveOneOut }) => weight === undefined && leaveOneOut !== undefined));
  assert.match(methods, /in a random-effects model \(binomial-normal GLMM\), with a 95% Wald confidence interval/);
  assert.doesNotMatch(methods + forestSvg, /0\.5 (is|was) added|Weight|100\.0%|Cochran/);
  assert.equal(cautions, undefined);
  assert.equal(smallStudies!.trimAndFill, undefined);
  assert.match(smallStudies!.cautions!, /standard error of a proportion depends on its value/);
});

test('the funnel plot is in percent, and the paper promises no trim and fill of a GLMM', async () => {
  const { review, id } = await cohorts();
  await chooseMethods(review, { trimAndFill: 'L0' });
  const { funnelSvg } = await pooled(review, id);
  assert.match(funnelSvg!, />1%<.*>10%<.*Proportion, on the logit scale/s);
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /We did not use trim and fill, which does not apply to a GLMM\./);
  assert.doesNotMatch(text, /imputed results|Not done for/i);
});

test('inverse variance gets a caution, and no client drops the GLMM unawares', async () => {
  const { review, id, update, copy } = await cohorts();
  assert.equal((await copy({ measure: 'correlation' })).json.errors[0].pointer, '/definition/glmm');
  assert.equal((await update({ glmm: undefined })).json.errors[0].pointer, '/definition/glmm');
  await redefine(review, id, { glmm: undefined });
  assert.match((await pooled(review, id)).cautions!, /towards 50%, which a binomial-normal model \(GLMM\) avoids/);
});

test('events that cluster in one study get a caution with the crude proportion', async () => {
  const { review, id } = await cohorts([8, ...Array<number>(19).fill(0)], Array<number>(20).fill(100));
  const { cautions, forestSvg } = await pooled(review, id);
  const caution =
    /estimate( for the total)? is poorly determined\. It is that of the median study: the crude proportion, .*? is 0\.4%\./;
  assert.match(cautions!, caution);
  assert.match(forestSvg, /The studies differ so much/);
  assert.match(textOf(await manuscriptOf(review)), caution);
});

test('without weights, the order by weight and the bubbles follow precision', async () => {
  const { review, id, update } = await cohorts([1, 30, 9, 60], [100, 100, 100, 200]);
  const age = (await proposed(review)).forms[0]!.moderators.find(({ label }) => label === 'Age')!;
  await body(update({ order: 'weight', moderators: [age.id] }));
  const { rows, bubbleSvg } = await pooled(review, id);
  assert.deepEqual(
    rows.map(({ position }) => position),
    [3, 1, 2, 0],
  );
  assert.match(bubbleSvg!, /Larger circles are more precise results/);
});

test('the paper cites the model, keeps its sentences on intervals together, and gives a slope', async () => {
  const { review, copy } = await cohorts();
  const age = (await proposed(review)).forms[0]!.moderators.find(({ label }) => label === 'Age')!;
  await body(copy({ name: 'By age', role: 'other', moderators: [age.id], hartungKnapp: true }));
  await body(copy({ name: 'Weighted', model: 'derSimonianLaird', hartungKnapp: true }));
  const manuscript = await manuscriptOf(review);
  const text = textOf(manuscript);
  assert.doesNotMatch(text, /trim and fill/);
  assert.match(manuscript.references[0]!.text, /^Stijnen T, Hamza TH/);
  assert.match(text, /the Wald method, except in analysis 2, where we used the Hartung/);
  assert.match(
    text,
    /of the logit of the proportion in 12 studies[^]*\nAge, for each unit: 0\.07\d* \[−0\.13\d*, 0\.2[78]\d*\], p = 0\.46/,
  );
});

test('a sample size that is filled in later revises the imported data', async () => {
  const { review, get } = await importFile(
    daemon,
    'Study,Outcome,Events,Total\nEk 2001,Rupture,2,90\nAas 2002,Rupture,37,NA',
  );
  const { id, definition }: Schemas['Analysis'] = (await get('/analyses')).items[0];
  const lacking = (await pooled(review, id)).studies.find(({ reason }) => reason)!;
  assert.equal(lacking.explanation, 'The number of participants is missing.');
  const task = `/studies/${lacking.id}/forms/${definition.formId}`;
  const { answers }: Schemas['GoldView'] = await get(`${task}/gold`);
  const { path } = answers.find(({ question }) => question === 'cases')!;
  await reconcile(review.admin, review.path + task, {
    answers: [{ question: 'participants', path, value: 400, baseRevision: null }],
  });
  assert.equal((await pooled(review, id)).rows.length, 2);
  assert.match(textOf(await manuscriptOf(review), 'collection'), /We revised the earlier data of 1 study\./);
});

test('a column of ratings gives subgroups from best to worst, whose names the paper does not cut', async () => {
  const lines = EVENTS.map(
    (events, at) => `Lund ${2001 + at},Rupture,${events},100,${['Poor', 'Fair', 'Good'][at % 3]}`,
  );
  const { review, get } = await importFile(daemon, ['Study,Outcome,Events,Total,Quality', ...lines].join('\n'));
  const quality = (await proposed(review)).forms[0]!.moderators.find(({ label }) => label === 'Quality')!;
  assert.deepEqual(quality.choices, ['Good', 'Fair', 'Poor', 'Other']);

  const definition = {
    ...(await get('/analyses')).items[0].definition,
    subgroupQuestionId: quality.id,
    role: 'subgroup',
  };
  const add = (changes: object) =>
    body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } }));
  const { id } = await add({ name: 'By rating' });
  assert.deepEqual(
    (await pooled(review, id)).subgroups.map(({ name }) => name),
    ['Good', 'Fair', 'Poor'],
  );

  await add({
    name: 'Renamed',
    subgroups: ['Good', 'Fair', 'Poor'].map((name) => ({ name: `Follow-up: ${name}`, includes: [name] })),
  });
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'further-subgroup'), /\nFollow-up: Good \| 4 \| [^]*\nFollow-up: Fair \| 4 \| /);
  assert.match(textOf(manuscript), /Subgroups: Quality/);
});
