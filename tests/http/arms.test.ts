// Records decide which arms are one: the control mark, and the final answers that an arm was part of.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled, proposed } from './support/analyses.js';
import { arm, armsIn, differencesIn, DRUG_AND_PLACEBO, taking } from './support/arms.js';
import { changedRows, Trial, type Changes } from './support/corrections.js';
import { Daemon } from './support/daemon.js';
import { approve, start } from './support/gold.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const [ADA, BEN, CLEO] = [0, 1, 2];

async function approved(answers = DRUG_AND_PLACEBO): Promise<Trial> {
  const trial = await Trial.extracted(daemon, [answers, answers]);
  await approve(trial.review);
  return trial;
}

async function bothEnter(trial: Trial, changes: Changes): Promise<void> {
  for (const who of [ADA, BEN]) await trial.enter(who, changes);
  assert.equal((await approve(trial.review)).approved, 1);
}

/** Sorts the present arms, and resolves to what reads the plot's row. */
async function plotOf({ review }: Trial): Promise<() => Promise<string[]>> {
  const { sorting, proposals } = await proposed(review);
  const request = { definition: proposals[0]!.definition, sorting };
  const { id } = await body(review.admin.post(`${review.path}/analyses`, request));
  return async () =>
    (await pooled(review, id)).rows.map((row) => `${row.intervention?.events} v ${row.comparator?.events}`);
}

test('a study stays in its plot when both reviewers correct an arm’s name and its only number', async () => {
  const trial = await approved();
  const plot = await plotOf(trial);
  await bothEnter(trial, arm(1, 'Drug 10 mg', 6));
  assert.deepEqual(await plot(), ['6 v 9']);
});

test('Checks asks once for each rename whether the arm is still its intervention', async () => {
  const trial = await approved();
  const { admin, path } = trial.review;
  const asked = async () =>
    (await body(admin.get(`${path}/checks`))).findings.filter(
      ({ cause }: { cause?: string }) => cause === 'renamedArm',
    );
  await plotOf(trial);
  assert.deepEqual(await asked(), []);
  await bothEnter(trial, { 'arm=1': 'Drug 10 mg' });
  const [first] = await asked();
  assert.match(first.detail, /“Drug 10 mg” keeps the intervention that it had as “Drug”/);
  await bothEnter(trial, { 'arm=1': 'Surgery' });
  assert.deepEqual(
    (await asked()).map(({ id }: { id: string }) => id === first.id),
    [false],
  );
});

const MOVED_MARK = { 'arm=1/control': true, 'arm=2/control': false };

for (const [drug, what, marks] of [
  ['Drug', 'without', {}],
  ['Drug', 'with', MOVED_MARK],
  ['Drug 10 mg', 'without', {}],
  ['Drug 10 mg', 'with', MOVED_MARK],
] as const)
  test(`an exchange of “${drug}” and “Placebo” follows the names, ${what} the control mark`, async () => {
    const trial = await approved();
    const plot = await plotOf(trial);
    if (drug !== 'Drug') await bothEnter(trial, { 'arm=1': drug });
    await bothEnter(trial, { 'arm=1': 'Placebo', 'arm=2': drug, ...marks });
    assert.deepEqual(await plot(), ['9 v 5']);
  });

test('an arm that changes its control mark with its name, or is entered anew, waits to be sorted', async () => {
  for (const changes of [
    { 'arm=1': 'Sham', 'arm=1/control': true, 'arm=2': 'Surgery', 'arm=2/control': false },
    { 'arm=1': null, ...arm(3, 'Surgery', 5) },
  ]) {
    const trial = await approved();
    const plot = await plotOf(trial);
    await bothEnter(trial, changes);
    assert.deepEqual(await plot(), []);
  }
});

test('controls line up whatever their names and numbers', async () => {
  const swapped = { ...arm(1, 'Treatment', 9), ...arm(2, 'Control', 5, true) };
  const trial = await Trial.extracted(daemon, [DRUG_AND_PLACEBO, swapped]);
  const view = await trial.open();
  assert.deepEqual(armsIn(view), ['Control | Placebo', 'Drug', 'Treatment']);
  assert.ok(differencesIn(view).includes('events: 5 | 9'));
});

test('gold whose controls had different names can be verified', async () => {
  const trial = await Trial.extracted(daemon, [DRUG_AND_PLACEBO, { ...DRUG_AND_PLACEBO, 'arm=2': 'Control' }]);
  const view = await trial.open();
  assert.deepEqual(differencesIn(view), ['arm: Control | Placebo']);
  assert.deepEqual(await trial.send('complete', { answers: taking(view, 'Placebo') }), []);
  assert.deepEqual(await trial.published('arm'), ['Drug', 'Placebo']);
  await verified(trial.review);
});

test('a rename in an approved study is one difference, and needs no pair', async () => {
  const trial = await approved();
  await trial.enter(ADA, { 'arm=1': 'Drug 10 mg' });
  const view = await trial.open();
  assert.deepEqual(differencesIn(view), ['arm: Drug | Drug 10 mg']);
  assert.deepEqual(await trial.send('complete', { answers: taking(view, 'Drug 10 mg') }), []);
  assert.deepEqual(await trial.published('arm'), ['Drug 10 mg', 'Placebo']);
  await verified(trial.review);

  await trial.enter(BEN, { 'arm=1': 'Drug, low dose' });
  assert.deepEqual(differencesIn(await trial.open()), ['arm: Drug 10 mg | Drug, low dose']);
});

test('a rename leaves a settled n settled, also for somebody who only looks', async () => {
  const trial = await Trial.extracted(daemon, [DRUG_AND_PLACEBO, { ...DRUG_AND_PLACEBO, 'arm=1/outcome=11/n': 48 }]);
  await trial.send('complete', { answers: taking(await trial.open(), 48) });
  await trial.enter(ADA, { 'arm=1': 'Drug 10 mg' });
  const seen = await body(trial.review.admin.get(`${trial.path}/task`));
  const view = await trial.open();
  assert.deepEqual(seen.rows, view.rows);
  assert.deepEqual(changedRows(view), []);
  const answers = [...view.saved!.answers, ...taking(view, 'Drug 10 mg')];
  assert.deepEqual(await trial.send('complete', { answers }), []);
  assert.deepEqual(await trial.published('n'), [48, 50]);
  await verified(trial.review);
});

test('a third reviewer’s arm lines up under the old name or the new', async () => {
  for (const name of ['Drug', 'Drug 10 mg']) {
    const trial = await approved();
    await trial.enter(ADA, { 'arm=1': 'Drug 10 mg' });
    const { admin } = trial.review;
    const cleo = (trial.reviewers[CLEO] = await trial.review.member('reviewer'));
    const { generation } = (await start(admin, trial.path)).bases;
    await body(admin.post(`${trial.path}/task/request-review`, { generation, reviewerId: cleo.id }));
    await trial.enter(CLEO, { ...DRUG_AND_PLACEBO, 'arm=1': name });
    assert.deepEqual(differencesIn(await trial.open()), [`arm: ${['Drug', name, 'Drug 10 mg'].join(' | ')}`]);
  }
});

test('more events than participants are neither approved nor finalised', async () => {
  const impossible = { ...DRUG_AND_PLACEBO, 'arm=1/outcome=11/events': 10, 'arm=1/outcome=11/n': 8 };
  const trial = await Trial.extracted(daemon, [impossible, impossible]);
  assert.deepEqual(await approve(trial.review), { approved: 0, differing: 0, skipped: 1 });
  const { view, bases } = await start(trial.review.admin, trial.path);
  const { path } = view.rows.find(({ values }) => values[0]!.value === 10)!;
  const refusal = await trial.review.admin.post(`${trial.path}/task/complete`, {
    ...bases,
    resolution: { answers: [] },
  });
  assert.deepEqual(
    refusal.json.errors.map((error: any) => [error.code, error.question, error.path, error.found, error.expected]),
    [['tooManyEvents', 'events', path, '10', '8']],
  );
  assert.deepEqual(await trial.send('save', { answers: [] }), []);
  const corrected = { question: 'n', path, value: 80, baseRevision: null };
  assert.deepEqual(await trial.send('complete', { answers: [corrected] }), []);
});

test('a refusal names who holds the task, or has it assigned', async () => {
  const trial = await Trial.extracted(daemon, [DRUG_AND_PLACEBO, DRUG_AND_PLACEBO]);
  const { admin } = trial.review;
  const dee = await trial.review.member('reconciler');
  await body(dee.ask('PUT', '/v1/me', { body: { name: 'Dee "D" Roe' } }));
  await start(dee, trial.path);
  const held = (await admin.post(`${trial.path}/task/start`, {})).json;
  assert.deepEqual([held.outcome, held.holderName], ['TaskHeld', 'Dee "D" Roe']);

  await body(admin.post(`${trial.path}/task/assign`, { assigneeId: dee.id }));
  const assigned = (await admin.post(`${trial.path}/task/start`, {})).json;
  assert.deepEqual([assigned.reason, assigned.holderName], ['notAssigned', 'Dee "D" Roe']);
  const reviewers = (await trial.reviewers[ADA]!.post(`${trial.path}/task/start`, {})).json;
  assert.deepEqual([reviewers.reason, reviewers.holderName], ['permission', undefined]);
});
