// Final answers count until a person replaces or withdraws them. Later work adds a mark, and changes no total.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve, start } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { operate } from './support/merging.js';
import { cells, exported, flatten } from './support/results.js';
import { body } from './support/screening.js';
import { ASK, KEEP, Standing, totalOf, trial, type Form } from './support/standing.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const MARKED = '0.80 First 2001?';
const DEATHS = 'Events, Drug, Result, Death';
const FOOTNOTE = /A final answer is disputed/;
const COUNTRY = { id: 'country', label: 'Country', kind: 'text' } as const;
const ONE_APPROVED = { approved: 1, differing: 0, skipped: 0 };

const gaps = async ({ review }: Standing) => textOf(await manuscriptOf(review), 'open-findings');
const saveVersion = async (made: Standing, name = 'Submitted'): Promise<string> =>
  (await made.post('versions', { name })).id;

/** Of the analysis of deaths. */
async function savedTotal(made: Standing, version: string): Promise<string> {
  const { analyses }: Schemas['VersionContent'] = await made.get(`versions/${version}/content`);
  return totalOf(analyses.find(({ analysis }) => analysis.definition.outcomes[0] === 'Death')!);
}

async function assertUnmarked(made: Standing): Promise<void> {
  assert.equal(await made.total(), '0.80');
  assert.doesNotMatch((await made.result()).forestSvg!, FOOTNOTE);
  assert.equal(await made.markedEffects(), null);
  assert.doesNotMatch((await made.findings()).join(), /differs|Queried|noGold/);
  await verified(made.review);
}

test('a Save in a finished form changes nothing, even with another number', async () => {
  const made = await Standing.of(daemon);
  await made.send(made.ada, 'save');
  await assertUnmarked(made);
  await made.send(made.ada, 'save', await made.change(made.ada, 10, 15));
  await assertUnmarked(made);
  assert.equal(await savedTotal(made, await saveVersion(made)), '0.80');
});

test('a corrected number marks its outcome, until the reconciler takes it', async () => {
  const made = await Standing.of(daemon);
  const earlier = await made.now();
  await made.correct(made.ada, 10, 15);
  assert.deepEqual([await made.total(), await made.total('Stroke')], [MARKED, '0.50']);
  assert.match((await made.result()).forestSvg!, FOOTNOTE);
  assert.deepEqual(await made.markedEffects(), ['First 2001 Death']);
  assert.deepEqual(await made.findings(), [`goldOutdated First: A reviewer’s later answer differs: ${DEATHS}.`]);
  assert.match(await gaps(made), /\[Final answers that need another look/);
  const [meanwhile, version] = [await made.now(), await saveVersion(made)];
  const bytes = async () => (await made.review.admin.get(`${made.review.path}/versions/${version}/content`)).text;
  const saved = await bytes();
  assert.equal(await savedTotal(made, version), MARKED);

  assert.deepEqual(await approve(made.review), { approved: 0, differing: 1, skipped: 0 });
  await made.settle(15);
  assert.equal(await made.total(), '0.90');
  assert.deepEqual([await made.markedEffects(), await made.findings()], [null, []]);
  assert.doesNotMatch(await gaps(made), /Final answers/);
  assert.deepEqual([await made.total('Death', earlier), await made.total('Death', meanwhile)], ['0.80', MARKED]);
  assert.deepEqual(await made.markedEffects(earlier), null);
  assert.deepEqual(await made.markedEffects(meanwhile), ['First 2001 Death']);
  assert.equal(await bytes(), saved);
  await verified(made.review);
});

test('a correction outside the outcomes marks all of the study’s rows', async () => {
  const made = await Standing.of(daemon);
  await made.correct(made.ada, 'Charity', 'State');
  assert.deepEqual([await made.total(), await made.total('Stroke')], [MARKED, '0.50 First 2001?']);
  assert.deepEqual(await made.markedEffects(), ['First 2001 Death', 'First 2001 Stroke']);
});

test('a correction that was handed in still marks after a later Save', async () => {
  const made = await Standing.of(daemon);
  await made.correct(made.ada, 10, 15);
  await made.send(made.ada, 'save', await made.change(made.ada, 15, 10));
  assert.equal(await made.total(), MARKED);
  await made.send(made.ada, 'complete');
  await assertUnmarked(made);
});

test('a number that the reconciler overruled marks nothing when it is handed in again', async () => {
  const made = await Standing.of(daemon);
  await made.correct(made.ada, 10, 15);
  await made.settle(10);
  await made.correct(made.ada, 4, 5);
  assert.deepEqual([await made.total(), await made.total('Stroke')], ['0.80', '0.50 First 2001?']);
});

test('a query marks its outcome, until it is rejected', async () => {
  const made = await Standing.of(daemon);
  const query = await made.query(10);
  assert.deepEqual([await made.total(), await made.total('Stroke')], [MARKED, '0.50']);
  assert.match((await made.result()).forestSvg!, FOOTNOTE);
  assert.deepEqual(await made.markedEffects(), ['First 2001 Death']);
  assert.deepEqual(await made.findings(), [`goldQueried First: Queried: ${DEATHS}.`]);
  assert.match(await gaps(made), /\[Final answers that are queried/);
  const meanwhile = await made.now();
  assert.equal(await savedTotal(made, await saveVersion(made)), MARKED);

  await body(made.review.admin.post(`${query}/claim`, {}));
  await body(made.review.admin.post(`${query}/resolve`, { generation: 1, accept: false, reply: 'It is right.' }));
  await assertUnmarked(made);
  assert.equal(await made.total('Death', meanwhile), MARKED);
});

test('a third reviewer with the same numbers is approved', async () => {
  const made = await Standing.of(daemon);
  await made.send(await made.third(), 'complete', flatten(trial(0)));
  await assertUnmarked(made);
  assert.deepEqual(await approve(made.review), ONE_APPROVED);
  assert.deepEqual(await made.findings(), []);
  await assertUnmarked(made);
});

test('a third reviewer marks only the outcome in which she differs, or which she alone has', async () => {
  const made = await Standing.of(daemon, { form: { outcomes: ['Death', 'Stroke', 'Rash'] } });
  const cy = await made.third();
  await made.send(cy, 'complete', flatten(trial(0, { Rash: [1, 2] })));
  assert.deepEqual([await made.total(), await made.markedEffects()], ['0.80', null]);
  assert.match((await made.findings()).join(), /later answer differs: .*Rash\.$/);
  await made.correct(cy, 4, 5);
  assert.deepEqual(await made.markedEffects(), ['First 2001 Stroke']);
});

test('a loaded sheet with the same numbers is approved', async () => {
  const made = await Standing.of(daemon);
  const cy = await made.review.member('reviewer');
  const external = await External.ofForm(made.review);
  const lines = [
    'Study,funding,Outcome,Time,Treatment,Comparator,Events treatment,Total treatment,Events control,Total control',
    'First 2001,Charity,Death,1 year,Drug,Placebo,10,100,20,100',
    'First 2001,Charity,Stroke,1 year,Drug,Placebo,4,100,8,100',
  ];
  assert.equal((await external.load(lines, `reviewer=${cy.id}`)).refusals, undefined);
  assert.equal((await external.adopt()).completedSessions, 1);
  await assertUnmarked(made);
  assert.deepEqual(await approve(made.review), ONE_APPROVED);
  await assertUnmarked(made);
});

test('merged options change no plot, and the results show the new option', async () => {
  const made = await Standing.of(daemon);
  const optionMappings = [{ questionId: 'funding', from: 'Charity', to: 'State' }];
  await made.publish({ funders: ['State'] }, { ...KEEP, optionMappings });
  await assertUnmarked(made);
  assert.deepEqual([...new Set(cells(await exported(made.review, 'results.csv'), 'funding'))], ['State']);
});

test('the policy needsUpdating changes no plot, nor does the update', async () => {
  const made = await Standing.of(daemon);
  await made.publish({ funders: ['Charity', 'State', 'Industry'] }, { policy: { completed: 'needsUpdating' } });
  await assertUnmarked(made);
  const bases = { stage: made.review.stage, baseVersion: (await made.session(made.ada)).versionId, draft: null };
  await body(made.ada.post(`${made.task()}/session/upgrade`, { ...bases, formVersion: 2 }));
  await assertUnmarked(made);
  await made.send(made.ada, 'complete');
  await assertUnmarked(made);
});

// Additions and successors.

const BLEEDING = { outcomes: ['Death', 'Stroke', 'Bleeding'] };

/** The lead adds Bleeding. Ben leaves, and Dee succeeds him. */
async function succeeded(made: Standing) {
  await made.publish(BLEEDING, ASK);
  const dee = await made.review.member('reviewer');
  await operate(made.review, `members/${made.ben.id}/release`, { successorId: dee.id });
  return dee;
}

test('progress shows what a successor owes and has done', async () => {
  const made = await Standing.of(daemon);
  const dee = await succeeded(made);
  async function row() {
    const { reviewers }: Schemas['StageProgress'] = await made.get(`stages/${made.review.stage}/progress`);
    const { completed, takenOver = 0, toTakeOver = 0 } = reviewers.find(({ reviewerId }) => reviewerId === dee.id)!;
    return { completed, takenOver, toTakeOver };
  }
  assert.deepEqual(await row(), { completed: 0, takenOver: 0, toTakeOver: 2 });
  await made.succeed(dee, 'Bleeding', [6, 3], 0);
  assert.deepEqual(await row(), { completed: 0, takenOver: 1, toTakeOver: 1 });
  await made.succeed(dee, 'Bleeding', [6, 3], 1);
  assert.deepEqual(await row(), { completed: 0, takenOver: 2, toTakeOver: 0 });
});

test('a successor owes only the additions, and equal ones are approved', async () => {
  const made = await Standing.of(daemon);
  const dee = await succeeded(made);
  const { steps }: Schemas['Overview'] = await made.get('overview?complete=true');
  assert.equal(steps.find(({ kind }) => kind === 'extraction')!.done, 2);
  const requests = async () =>
    (await made.get('requested-reviews', dee)).items.map((item: Schemas['SessionView']) => item.afterFormVersion);
  assert.deepEqual(await requests(), [1, 1]);
  const notices: Schemas['NoticeView'][] = (await made.get('inbox', dee)).items;
  assert.equal(notices.filter(({ kind }) => kind === 'reviewRequested').length, 1);
  await assertUnmarked(made);

  for (const at of [0, 1]) {
    await made.send(made.ada, 'complete', await made.addition(made.ada, 'Bleeding', [6, 3], at), at);
    assert.equal((await approve(made.review)).approved, 0);
    await made.succeed(dee, 'Bleeding', [6, 3], at);
    assert.deepEqual(await made.differences(at), []);
    await assertUnmarked(made);
    assert.deepEqual(await approve(made.review), ONE_APPROVED);
  }
  await made.analyse();
  assert.deepEqual([await made.total('Stroke'), await made.total('Bleeding')], ['0.50', '2.00']);
  assert.deepEqual([await made.findings(), await requests()], [[], []]);
  await assertUnmarked(made);
});

test('a successor who fills in the whole form with the same numbers is approved', async () => {
  const made = await Standing.of(daemon);
  const dee = await succeeded(made);
  await made.send(made.ada, 'complete', await made.addition(made.ada, 'Bleeding', [6, 3]));
  await made.send(dee, 'complete', flatten(trial(0, { Bleeding: [6, 3] })));
  await assertUnmarked(made);
  assert.deepEqual(await approve(made.review), ONE_APPROVED);
  await assertUnmarked(made);
});

test('a correction beside an addition is the only difference that a successor’s comparison has', async () => {
  const made = await Standing.of(daemon);
  const dee = await succeeded(made);
  const changes = [...(await made.addition(made.ada, 'Bleeding', [6, 3])), ...(await made.change(made.ada, 10, 15))];
  await made.send(made.ada, 'complete', changes);
  assert.deepEqual([await made.total(), await made.markedEffects()], [MARKED, ['First 2001 Death']]);

  await made.succeed(dee, 'Bleeding', [6, 3]);
  assert.equal(await made.total(), MARKED);
  assert.deepEqual(await made.differences(), [[10, 15]]);
  const { rows }: Schemas['ComparisonView'] = await body(made.review.admin.get(`${made.task()}/task`));
  assert.ok(rows.every(({ question, notAsked }) => question !== 'events' || notAsked?.length === 1));

  await made.settle(15);
  await made.analyse();
  assert.deepEqual([await made.total(), await made.total('Bleeding')], ['0.90', '2.00']);
  assert.equal(await made.markedEffects(), null);
  await verified(made.review);
});

test('a correction keeps the mark of a version that it did not compare', async () => {
  const made = await Standing.of(daemon);
  await succeeded(made);
  const changes = [...(await made.addition(made.ada, 'Bleeding', [6, 3])), ...(await made.change(made.ada, 10, 15))];
  await made.send(made.ada, 'complete', changes);
  const { bases } = await start(made.review.admin, made.task());
  const request = { ...bases, resolution: { answers: [] }, reason: 'Checked against the paper' };
  await body(made.review.admin.post(`${made.task()}/task/complete`, request));
  assert.equal(await made.total(), MARKED);
});

test('a successor’s additions keep no final answers standing', async () => {
  const made = await Standing.of(daemon);
  const dee = await succeeded(made);
  await made.send(made.ada, 'complete', await made.addition(made.ada, 'Bleeding', [6, 3]));
  await made.succeed(dee, 'Bleeding', [6, 3]);
  await approve(made.review);
  await made.withdraw(made.ada);
  assert.equal(await made.total(), '0.80');
  await operate(made.review, `members/${made.ben.id}/withdraw-work`, { reason: 'Second account' });
  assert.equal(await made.total(), '1.00');
  await verified(made.review);
});

test('an approved addition keeps a reconciler’s choice', async () => {
  const made = await Standing.of(daemon);
  await made.correct(made.ada, 10, 12);
  await made.settle(15);
  const dee = await succeeded(made);
  await made.send(made.ada, 'complete', await made.addition(made.ada, 'Bleeding', [6, 3]));
  await made.succeed(dee, 'Bleeding', [6, 3]);
  assert.equal(await made.total(), '0.90');
  assert.deepEqual(await approve(made.review), ONE_APPROVED);
  assert.equal(await made.total(), '0.90');
  await verified(made.review);
});

// Removed items.

for (const [removed, form] of [
  ['question', { outcomes: ['Death', 'Stroke'] }],
  ['outcome', { outcomes: ['Death'], more: [COUNTRY] }],
] as [string, Form][])
  test(`an answer under a removed ${removed} blocks no later addition, and final numbers stay`, async () => {
    const made = await Standing.of(daemon, { form: { more: [COUNTRY] }, more: { country: 'Peru' } });
    await made.publish(form, KEEP);
    await made.publish({ ...form, outcomes: [...form.outcomes!, 'Bleeding'] }, ASK);
    for (const person of [made.ada, made.ben])
      await made.send(person, 'complete', await made.addition(person, 'Bleeding', [6, 3]));
    await assertUnmarked(made);
    assert.deepEqual(await approve(made.review), ONE_APPROVED);
    assert.equal(await made.total('Stroke'), '0.50');
    await assertUnmarked(made);
  });

test('final numbers of a removed outcome stay when the reviewers delete its table', async () => {
  const made = await Standing.of(daemon);
  await made.publish({ outcomes: ['Death'] }, KEEP);
  await made.publish({ outcomes: ['Death', 'Bleeding'] }, ASK);
  for (const person of [made.ada, made.ben]) {
    const { answers } = await made.session(person);
    const stroke = answers.find(({ value }) => value === 'Stroke')!.path![0]!.element;
    const withdrawn = answers
      .filter(({ path }) => path?.[0]?.element === stroke)
      .map(({ question, path }) => ({ question, path: path! }));
    await made.send(person, 'complete', await made.addition(person, 'Bleeding', [6, 3]), 0, withdrawn);
  }
  await assertUnmarked(made);
  assert.deepEqual(await approve(made.review), ONE_APPROVED);
  assert.equal(await made.total('Stroke'), '0.50');
  await assertUnmarked(made);
});

// Withdrawal.

test('final answers end with the last extraction behind them, and completing it again does not bring them back', async () => {
  const made = await Standing.of(daemon);
  await made.withdraw(made.ada);
  assert.equal(await made.total(), '0.80');
  assert.deepEqual(await made.findings(), [
    'goldOutdated First: The study has lost a reviewer since it was finalised.',
  ]);
  const meanwhile = await made.now();

  await made.withdraw(made.ben);
  assert.equal(await made.total(), '1.00');
  assert.deepEqual(cells(await exported(made.review, 'left-out.csv'), 'study', 'reason'), ['First 2001|outdated']);
  assert.match((await made.findings()).join(), /^noGold First: Every extraction behind/);
  for (const person of [made.ada, made.ben]) await made.send(person, 'complete');
  assert.deepEqual([await made.total(), await made.total('Death', meanwhile)], ['1.00', '0.80']);
  await made.settle(10);
  await assertUnmarked(made);
});

test('a withdrawn correction marks nothing', async () => {
  const made = await Standing.of(daemon);
  await made.correct(made.ada, 10, 15);
  await made.withdraw(made.ada);
  await assertUnmarked(made);
});

test('final answers end once the work of both reviewers is withdrawn', async () => {
  const made = await Standing.of(daemon);
  await operate(made.review, `members/${made.ada.id}/withdraw-work`, { reason: 'Second account' });
  assert.equal(await made.total(), '0.80');
  await operate(made.review, `members/${made.ben.id}/withdraw-work`, { reason: 'Second account' });
  assert.equal(await made.total(), 'empty');
  await verified(made.review);
});

test('final answers end under the policy notCounted, and completing again does not bring them back', async () => {
  const made = await Standing.of(daemon);
  const earlier = await made.now();
  await made.publish({ funders: ['Charity', 'State', 'Industry'] }, { policy: { completed: 'notCounted' } });
  assert.equal(await made.total(), 'empty');
  for (const person of [made.ada, made.ben]) await made.send(person, 'complete');
  assert.deepEqual([await made.total(), await made.total('Death', earlier)], ['empty', '0.80']);
  await made.settle(10);
  assert.equal(await made.total(), '0.50');
  await verified(made.review);
});

test('members who leave withdraw nothing, even with unfinished changes', async () => {
  const made = await Standing.of(daemon);
  for (const person of [made.ada, made.ben]) {
    await made.send(person, 'save', await made.change(person, 10, 15));
    await operate(made.review, `members/${person.id}/release`);
  }
  await assertUnmarked(made);
  assert.equal(await savedTotal(made, await saveVersion(made)), '0.80');
});

// Blinding.

test('a blinded reviewer gets no mark from a colleague’s answers until she has handed in her own', async () => {
  const made = await Standing.of(daemon, { strict: true });
  const [cy, judge] = [await made.third('admin'), await made.review.member('reconciler')];
  await made.send(cy, 'save', flatten(trial(0)));
  const seenByCy = async () => [
    (await made.resultFor(cy)).forestSvg,
    await made.markedEffects('', cy),
    (await made.findings(cy)).filter((finding) => finding.includes('differs')),
  ];
  const unmarked = await seenByCy();

  await made.correct(made.ada, 10, 15);
  assert.equal(totalOf(await made.resultFor(judge)), MARKED);
  assert.deepEqual(await seenByCy(), unmarked);
  assert.equal(await made.total(), MARKED);
  assert.equal(await savedTotal(made, await saveVersion(made)), '0.80', 'she may read the lead’s version');

  await made.send(cy, 'complete');
  assert.equal(totalOf(await made.resultFor(cy)), MARKED);
  await verified(made.review);
});

test('a lead who owes additions sees a colleague’s dispute of an earlier answer', async () => {
  const made = await Standing.of(daemon, { strict: true });
  const cy = await made.third('admin');
  await made.send(cy, 'complete', flatten(trial(0)));
  await approve(made.review);
  await made.publish({ outcomes: ['Death', 'Stroke', 'Bleeding'] }, ASK);
  const changes = [...(await made.addition(made.ada, 'Bleeding', [6, 3])), ...(await made.change(made.ada, 10, 15))];
  await made.send(made.ada, 'complete', changes);
  assert.equal(totalOf(await made.resultFor(cy)), MARKED);
  assert.deepEqual(await made.markedEffects('', cy), ['First 2001 Death']);
});

test('a reviewer who sees no colleague’s answers gets marks from her own, and from queries', async () => {
  const made = await Standing.of(daemon, { strict: true });
  const cy = await made.third('admin');
  await made.send(cy, 'complete', flatten(trial(0, { Stroke: [5, 8] })));
  await made.send(cy, 'save');
  await made.correct(made.ada, 10, 15);
  assert.deepEqual(await made.markedEffects('', cy), ['First 2001 Stroke']);
  await made.query(10);
  assert.deepEqual(await made.markedEffects('', cy), ['First 2001 Death', 'First 2001 Stroke']);
});
