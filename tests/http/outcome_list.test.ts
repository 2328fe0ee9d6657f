// Publishing a form with only its list of outcomes changed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { analyseAll, judgement, seen, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { operate } from './support/merging.js';
import { QUESTIONS, reviewOf } from './support/outcome-form.js';
import { trial } from './support/pooling.js';
import { edit, read, settled } from './support/publishing.js';
import { cells, complete, exported } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const DEATH = { id: 'death', label: 'Death', outcome: { type: 'events', direction: 'lower' } };
const listOf = (questions: any[]): Schemas['Question'] =>
  questions.find(({ measures }) => measures === 'listedOutcome');
const LIST = listOf(QUESTIONS);
const FORM: any[] = QUESTIONS.map((each) =>
  each === LIST ? { ...LIST, options: [DEATH, { id: 'other', label: 'Another' }] } : each,
);

const deaths = (drug: number, placebo: number) =>
  trial(
    { outcome: 'Death', listed: 'death', format: 'events' },
    { Drug: { events: drug, participants: 100 }, Placebo: { events: placebo, participants: 100 } },
  );

async function publish(review: Review, outcomes: object[], questionId = LIST.id) {
  const { version } = await read(review, `/forms/${review.form}`);
  const request = { baseVersion: version, outcomeList: { questionId, outcomes } };
  const reply = await review.admin.post(`${review.path}/forms/${review.form}/publications`, request);
  await settled(review);
  return reply;
}

test('the paper begins with the primary outcome, and its methods name one that was removed', async () => {
  const [stroke, bleeding] = ['Stroke', 'Bleeding'].map((label) => ({ ...DEATH, id: label.toLowerCase(), label }));
  const form = FORM.map((each) =>
    each.id === LIST.id ? { ...each, options: [stroke, bleeding, ...each.options] } : each,
  );
  const strokes = trial(
    { outcome: 'Stroke', listed: 'stroke', format: 'events' },
    { Drug: { events: 3, participants: 100 }, Placebo: { events: 6, participants: 100 } },
  );
  const review = await analyseAll(await reviewOf(daemon, [deaths(5, 9), deaths(4, 8), strokes, strokes], form));
  assert.match(textOf(await manuscriptOf(review), 'measures'), /\n1: Death/);
  await publish(review, [{ ...stroke, outcome: { ...DEATH.outcome, rank: 'primary' } }, DEATH]);
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'measures'), /\n1: Stroke/);
  assert.match(textOf(manuscript, 'items'), /\nBleeding \(later removed from the form\)/);
});

test('an outcome that was removed before extraction began is not said to have been sought', async () => {
  const bleeding = { ...DEATH, id: 'bleeding', label: 'Bleeding' };
  const form = FORM.map((each) => (each.id === LIST.id ? { ...each, options: [bleeding, ...each.options] } : each));
  const review = await reviewOf(daemon, [], form);
  await publish(review, [DEATH]);
  await review.addStudies([{ title: 'A' }]);
  await complete(review, await review.member('reviewer'), review.studies[0]!, deaths(5, 9)(), 2);
  await approve(review);
  const items = textOf(await manuscriptOf(review), 'items');
  assert.match(items, /We sought results for one outcome: Death/);
  assert.doesNotMatch(items, /Bleeding/);
});

test('the draft is not published, keeps its changes and gets the new list', async () => {
  const review = await reviewOf(daemon, [], FORM);
  const drafted = [...FORM, { id: 'funder', label: 'Funder', kind: 'text' }];
  const baseVersion = await edit(review, drafted);
  const { json } = await publish(review, [{ ...DEATH, label: 'Mortality' }]);
  const { questions } = await read(review, `/forms/${review.form}/versions/${json.formVersionId}`);
  const { draft } = await read(review, `/forms/${review.form}`);
  assert.deepEqual(
    listOf(questions).options!.map(({ label }) => label),
    ['Mortality', 'Another'],
  );
  assert.deepEqual(draft, [...questions, drafted.at(-1)]);

  const late = await review.admin.post(`${review.path}/forms/${review.form}/draft`, {
    baseVersion,
    questions: drafted,
  });
  assert.equal(late.json.outcome, 'StaleBase');
});

test('a draft keeps its edits to an outcome whose other members change', async () => {
  const review = await reviewOf(daemon, [], FORM);
  const drafted = { ...DEATH, label: 'Mortality', outcome: { ...DEATH.outcome, times: ['1 year'], rank: 'other' } };
  await edit(
    review,
    FORM.map((each) => (each.id === LIST.id ? { ...each, options: [drafted, each.options[1]] } : each)),
  );
  const meaning = { rank: 'primary', event: { is: 'unwanted' } };
  const wanted = { ...DEATH, outcome: { ...DEATH.outcome, ...meaning } };
  const { json } = await publish(review, [wanted]);
  const { questions } = await read(review, `/forms/${review.form}/versions/${json.formVersionId}`);
  const { draft } = await read(review, `/forms/${review.form}`);
  assert.deepEqual(listOf(questions).options![0], wanted);
  assert.deepEqual(listOf(draft).options![0], { ...drafted, outcome: { ...drafted.outcome, ...meaning } });
});

test('an outcome stays while a question of the draft depends on it', async () => {
  const review = await reviewOf(daemon, [], FORM);
  const parent = { questionId: LIST.id, anyOf: [DEATH.id] };
  await edit(review, [...FORM, { id: 'cause', label: 'Cause', kind: 'text', unit: 'outcome', parent }]);
  const earlier = await read(review, `/forms/${review.form}`);
  const [error] = (await publish(review, [])).json.errors;
  assert.equal(error.pointer, '/outcomeList/outcomes');
  assert.match(error.message, /^The form asks “Cause” for an outcome that this would remove/);
  assert.deepEqual(await read(review, `/forms/${review.form}`), earlier);

  await edit(review, FORM);
  assert.equal((await publish(review, [])).status, 200);
});

test('the outcomes of a completed stage change only after it is reopened', async () => {
  const review = await reviewOf(daemon, [deaths(20, 30)], FORM);
  const stage = `/stages/${review.stage}`;
  const form = () => read(review, `/forms/${review.form}`);
  await operate(review, `stages/${review.stage}/complete`);
  const earlier = await form();
  assert.equal((await publish(review, [{ ...DEATH, label: 'Mortality' }])).json.outcome, 'StageCompleted');
  assert.deepEqual(await form(), earlier);

  await body(review.admin.post(`${review.path}${stage}/reopen`, { reason: 'To rename an outcome' }));
  assert.equal((await publish(review, [{ ...DEATH, label: 'Mortality' }])).status, 200);
  assert.equal(listOf((await form()).draft).options![0]!.label, 'Mortality');
});

test('a list that cannot be published is refused with its cause', async () => {
  const pain = { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'mm' } };
  const review = await reviewOf(daemon, [], FORM);
  const codeOf = async (outcomes: object[], question?: string) =>
    (await publish(review, outcomes, question)).json.errors?.[0].code;
  assert.equal(await codeOf([DEATH]), 'draftUnchanged');
  assert.equal(await codeOf([DEATH], 'arm'), 'unknownQuestion');
  assert.equal(await codeOf([{ id: 'plain', label: 'Plain' }]), 'empty');
  assert.equal(await codeOf([pain, pain]), 'duplicateId');
  assert.equal(await codeOf(Array.from({ length: 500 }, (_, at) => ({ ...pain, id: `p${at}` }))), 'outOfRange');
  assert.equal(await codeOf([pain]), undefined);
  assert.equal(await codeOf([{ ...pain, outcome: { type: 'meanSd', unit: 'cm' } }]), 'outcomeUnitChanged');
  assert.equal(await codeOf([]), undefined);
});

test('a new name, rank and event outdate no final answers and no rating', async () => {
  const review = await analyseAll(await reviewOf(daemon, [deaths(20, 30), deaths(24, 40)], FORM));
  const [analysis] = (await read(review, '/analyses')).items;
  const numbers = async () => (await read(review, `/analyses/${analysis.id}/result`)).pooled;
  const findings = async () => (await read(review, '/checks')).findings.map(({ kind }: any) => kind);
  const { id } = await body(
    review.admin.post(`${review.path}/grade-tables`, {
      definition: (await summaryOf(review)).proposals[0]!.definition,
    }),
  );
  const row = async () => (await summaryOf(review)).tables[0]!.rows[0]!;
  await body(
    review.admin.post(`${review.path}/grade-tables/${id}/rate`, { ...seen(await row()), judgement: judgement() }),
  );
  const earlier = [await numbers(), await findings(), (await row()).result!.id];
  assert.equal(earlier[0].studyCount, 2);

  const outcome = { ...DEATH.outcome, rank: 'primary', event: { name: 'death', is: 'unwanted' } };
  for (const changed of [{ outcome }, { outcome, label: 'All-cause mortality' }]) {
    assert.equal((await publish(review, [{ ...DEATH, ...changed }])).status, 200);
    assert.deepEqual([await numbers(), await findings(), (await row()).result?.id], earlier);
  }
});

test('the table of characteristics has a renamed outcome’s new name', async () => {
  const review = await reviewOf(daemon, [deaths(20, 30)], FORM);
  await publish(review, [{ ...DEATH, label: 'All-cause mortality' }]);
  const table = textOf(await manuscriptOf(review), 'characteristics');
  assert.match(table, /All-cause mortality/);
  assert.doesNotMatch(table, /Death/);
  assert.deepEqual(cells(await exported(review, 'characteristics.csv'), 'outcome'), ['All-cause mortality']);
});
