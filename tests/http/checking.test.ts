// One extracts, another checks. A check says that somebody who did not extract the study confirmed exactly these values.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { askForChecks, check, checkAll, namesOf, openItems } from './support/checking.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { approve, start, taskPath } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { operate } from './support/merging.js';
import { exported, flatten } from './support/results.js';
import { estimatesOf, importFile, revManFile } from './support/revman.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { KEEP, Standing, trial } from './support/standing.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const ALL = ['Death', 'Stroke', 'arm', 'arm.n', 'control', 'funding', 'outcome'];
const UNCHECKED = 'Somebody who did not extract the study has yet to check its final answers.';

/** Two trials are extracted twice and approved. Then the form asks for checks, and Ada alone extracts a third. */
async function withThirdTrial() {
  const made = await Standing.of(daemon);
  const { review } = made;
  const before = await made.now();
  await askForChecks(review);
  await review.addStudies([{ title: 'Third', authors: 'Third', year: 2003 }]);
  await made.send(made.ada, 'complete', flatten(trial(0)), 2);
  return { made, review, before, path: made.task(2), cleo: await review.member('reviewer', 'reconciler') };
}

const gold = ({ admin }: Review, path: string): Promise<Schemas['GoldView']> => body(admin.get(`${path}/gold`));
const collection = async (review: Review) => textOf(await manuscriptOf(review), 'collection');

async function comparisonsOf(made: Standing, person: Caller): Promise<number> {
  const { todo }: Schemas['Overview'] = await made.get('overview?complete=true', person);
  return todo.find(({ kind }) => kind === 'comparisons')?.count ?? 0;
}

const replacing = (from: number, value: number) => (view: Schemas['ComparisonView']) => {
  const { question, path } = view.rows.find(({ values }) => values[0]!.value === from)!;
  return { answers: [{ question, path: path!, value, baseRevision: null }] };
};

test('final answers are refused until another person has confirmed each item with its final values', async () => {
  const { made, review, path, cleo } = await withThirdTrial();
  assert.deepEqual(await approve(review), { approved: 0, differing: 0, skipped: 3 });
  const { view, bases } = await start(cleo, path);
  assert.deepEqual(namesOf(openItems(view)), ALL);
  const refusedItems = async (request: object) => {
    const { errors } = await cleo.refused('ValidationFailed', 'POST', `${path}/task/complete`, { body: request });
    return (errors as any[]).map(({ code, question, found }) => `${code} ${found ?? question}`).sort();
  };
  assert.deepEqual(
    await refusedItems({ ...bases, resolution: { answers: [] } }),
    ALL.map((name) => `unchecked ${name}`),
  );
  const checked = openItems(view).map(({ digest }) => digest);
  assert.deepEqual(await refusedItems({ ...bases, resolution: replacing(10, 12)(view), checked }), ['unchecked Death']);

  assert.deepEqual(await check(cleo, path, replacing(10, 12)), ALL);
  const final = await gold(review, path);
  assert.deepEqual([final.checkedBy, namesOf(final.checks!)], [[cleo.id], ALL]);

  const { revision } = (await made.session(made.ada, 2)).answers.find(({ question }) => question === 'funding')!;
  await made.send(made.ada, 'complete', [{ question: 'funding', value: 'State', baseRevision: revision }], 2);
  assert.deepEqual(await check(review.admin, path), ['funding']);
  assert.deepEqual((await gold(review, path)).checkedBy, [cleo.id, review.admin.id].sort());
  await verified(review);

  await operate(review, `members/${cleo.id}/withdraw-work`, { reason: 'She confirmed without reading' });
  assert.equal((await review.admin.get(`${path}/gold`)).status, 404);
  assert.deepEqual(namesOf(openItems((await start(review.admin, path)).view)), ALL);
  await verified(review);
});

test('a draft keeps its confirmations to itself, and an extractor can send none', async () => {
  const { made, review, path, cleo } = await withThirdTrial();
  const { request } = await checkAll(cleo, path);
  const { generation, draftEtag, baseVersion, resolution, checked } = request;
  const draft = { generation, draftEtag, baseVersion, resolution, checked };
  const saved = await body(cleo.ask('PUT', `${path}/task/draft`, { body: draft }));
  await cleo.refused('StaleBase', 'PUT', `${path}/task/draft`, { body: { ...draft, checked: checked.slice(1) } });
  const last = { ...request, draftEtag: saved.draftEtag };
  await body(cleo.post(`${path}/task/save`, last));
  await body(cleo.post(`${path}/task/release`, { generation }));
  assert.deepEqual((await body(cleo.get(`${path}/task`))).draftChecked, checked);
  const theirs = await body(review.admin.get(`${path}/task`));
  assert.deepEqual([theirs.draftChecked, namesOf(openItems(theirs))], [undefined, ALL]);

  await made.post(`forms/${review.form}/consensus`, { consensus: true });
  await review.addStudies([{ title: 'Fourth' }]);
  await made.send(cleo, 'complete', flatten(trial(1)), 3);
  const own = (await checkAll(cleo, made.task(3))).request;
  const refusal = await cleo.refused('Refused', 'POST', `${made.task(3)}/task/complete`, { body: own });
  assert.equal(refusal['reason'], 'reviewedTheStudy');
  assert.equal(await comparisonsOf(made, cleo), 4);
  await body(cleo.post(`${made.task(3)}/task/complete`, { ...own, checked: [], leaveUnchecked: true }));
  assert.deepEqual([await comparisonsOf(made, cleo), await comparisonsOf(made, review.admin)], [3, 4]);
});

test('turning it on late lists the finalised studies, and moves no total, state or earlier export', async () => {
  const { made, review, before, path, cleo } = await withThirdTrial();
  await check(cleo, path);
  const rows = async (query = '') => parseRecords(await exported(review, `answers.csv?gold=true${query}`));
  const checkers = async () =>
    [...new Set((await rows()).map((row) => `${row['gold/state']} ${row['gold/checkedBy']}`))].sort();
  assert.deepEqual(await checkers(), ['current ', `current ${cleo.id}`]);
  assert.ok(!('gold/checkedBy' in (await rows(before.replace('?', '&')))[0]!));
  const records = (await exported(review, 'answers.ndjson?gold=true')).trim().split('\n');
  assert.deepEqual(
    records.flatMap((line) => JSON.parse(line).checkedBy ?? []),
    [cleo.id],
  );

  const { items }: Schemas['TaskPage'] = await made.get(`forms/${review.form}/tasks`);
  assert.deepEqual(
    items.map(({ state, needsCheck }) => [state, needsCheck]),
    Array(2).fill(['reconciled', true]),
  );
  assert.equal((await made.get(`stages/${review.stage}/readiness`)).ready, true);
  assert.deepEqual(await made.findings(), [`goldUnchecked First,Second: ${UNCHECKED}`]);
  assert.match(await collection(review), /nobody has checked yet \(n = 2\)/);
  const total = await made.total();

  const { task } = await body(cleo.post(`${review.path}/forms/${review.form}/tasks/next`, undefined));
  await check(cleo, made.task(review.studies.indexOf(task.studyId)));
  assert.match(
    await collection(review),
    /Among the other studies, a further person checked every final answer \(1 study\)/,
  );
  const { settingsVersion: baseVersion } = await made.get(`stages/${review.stage}`);
  await operate(review, `stages/${review.stage}/settings`, { baseVersion, sessionTimeoutMinutes: 30 });
  assert.equal(await comparisonsOf(made, cleo), 1);
  await operate(review, `stages/${review.stage}/settings`, { baseVersion: baseVersion + 1, checking: false });
  assert.deepEqual([await comparisonsOf(made, cleo), await made.findings(), await made.total()], [0, [], total]);
  const text = await collection(review);
  assert.match(
    text,
    /One reviewer extracted the data, and another checked every answer and corrected any errors \(1 study\)\. For other studies, data were extracted by two reviewers \(2 studies\)\. In all, 3 reviewers took part\. The reviewers worked independently \(2 studies\)/,
  );
  assert.doesNotMatch(text, /nobody has checked/);
  await verified(review);
});

test('a checker who then extracts the study is no checker of it, and not independent', async () => {
  const { made, review, path, cleo } = await withThirdTrial();
  await check(cleo, path);
  await askForChecks(review, { reviewers: 2 });
  await made.send(cleo, 'complete', flatten(trial(0)), 2);
  const { view, bases } = await start(review.admin, path);
  assert.deepEqual(namesOf(openItems(view)), ALL);
  await body(
    review.admin.post(`${path}/task/complete`, { ...bases, resolution: { answers: [] }, leaveUnchecked: true }),
  );
  assert.equal((await gold(review, path)).checks, undefined);
  assert.match(await collection(review), /by two reviewers \(3 studies\).*worked independently \(2 studies\)/);
});

test('an imported study joins the list, and is checked without a change of its total', async () => {
  const { review, results } = await importFile(daemon, revManFile([{ drug: 'Aspirin', rows: { Abbott: [10, 20] } }]));
  const before = estimatesOf(await results());
  await askForChecks(review);
  const cleo = await review.member('reconciler');
  const { items }: Schemas['TaskPage'] = await body(cleo.get(`${review.path}/forms/${review.form}/tasks`));
  assert.equal(items.length, 1);
  await check(cleo, taskPath(review, items[0]!.studyId));
  assert.deepEqual(estimatesOf(await results()), before);
  const text = await collection(review);
  assert.match(text, /A person who had not extracted the study checked every final answer \(1 study\)/);
  assert.doesNotMatch(text, /One reviewer extracted|We revised/);
  await verified(review);
});

test('checks need a form that asks for them, and that needs the activated level', async (context) => {
  const made = await Standing.of(daemon);
  const { view, bases } = await start(made.review.admin, made.task());
  assert.equal(view.itemsToCheck, undefined);
  const request = { ...bases, resolution: { answers: [] }, checked: [view.inputEtag] };
  const refusal = await made.review.admin.refused('Refused', 'POST', `${made.task()}/task/complete`, { body: request });
  assert.match(refusal.detail!, /does not ask for checks/);

  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const { admin, path, stage } = await Review.ready(held);
  for (const [route, more] of [
    ['team-size', { stages: [stage], reviewers: 1, consensus: false }],
    [`stages/${stage}/settings`, { baseVersion: 1 }],
  ] as const) {
    const problem = await admin.refused('Refused', 'POST', `${path}/${route}`, { body: { ...more, checking: true } });
    assert.equal(problem['reason'], 'notActivated');
  }
});

test('an outcome that was removed before the check makes its study unchecked while it is listed again', async () => {
  const { made, review, path, cleo } = await withThirdTrial();
  const standing = async (query = '') => {
    const rows = parseRecords(await exported(review, `answers.csv?gold=true${query}`));
    return {
      checkedBy: (await gold(review, path)).checkedBy,
      isExportedAsChecked: rows.some((row) => row['gold/checkedBy']),
      todo: await comparisonsOf(made, cleo),
      findings: await made.findings(),
      methods: /nobody has checked yet \(n = (\d)\)/.exec(await collection(review))![1],
    };
  };
  const checked = {
    checkedBy: [cleo.id],
    isExportedAsChecked: true,
    todo: 2,
    findings: [`goldUnchecked First,Second: ${UNCHECKED}`],
    methods: '2',
  };
  const unchecked = {
    checkedBy: undefined,
    isExportedAsChecked: false,
    todo: 3,
    findings: [`goldUnchecked First,Second,Third: ${UNCHECKED}`],
    methods: '3',
  };
  await made.publish({ outcomes: ['Death'] }, KEEP);
  assert.ok(!(await check(cleo, path)).includes('Stroke'));
  assert.deepEqual(await standing(), checked);
  await made.publish({ outcomes: ['Death', 'Falls'] }, KEEP);
  assert.deepEqual(await standing(), checked);
  const earlier = (await made.now()).replace('?', '&');

  await made.publish({ outcomes: ['Death', 'Stroke'] }, KEEP);
  assert.deepEqual(await standing(), unchecked);
  assert.ok((await standing(earlier)).isExportedAsChecked);
  await verified(review);
  await made.publish({ outcomes: ['Death'] }, KEEP);
  assert.deepEqual(await standing(), checked);
  await made.publish({ outcomes: ['Death', 'Stroke'] }, KEEP);
  assert.deepEqual(await check(cleo, path), ['Stroke']);
  assert.deepEqual(await standing(), checked);
  await verified(review);
});

test('the methods say that an extractor revised what her checker had settled', async () => {
  const { made, review, cleo } = await withThirdTrial();
  await made.post(`forms/${review.form}/consensus`, { consensus: true });
  await review.addStudies([{ title: 'Fourth' }]);
  await made.send(cleo, 'complete', flatten(trial(1)), 3);
  await check(review.admin, made.task(3));
  const { view, bases } = await start(cleo, made.task(3));
  await body(
    cleo.post(`${made.task(3)}/task/complete`, { ...bases, resolution: replacing(3, 5)(view), leaveUnchecked: true }),
  );
  assert.match(await collection(review), /who had not extracted the study, or revised by a reviewer who had\./);
});

test('a query stays on the to-do list while its study waits for a check', async () => {
  const { made } = await withThirdTrial();
  await made.query(10);
  const { todo, steps }: Schemas['Overview'] = await made.get('overview?complete=true');
  assert.deepEqual(
    todo
      .filter(({ step }) => step === 'comparison')
      .map(({ kind, count }) => `${count} ${kind}`)
      .sort(),
    ['1 queries', '2 comparisons'],
  );
  assert.equal(steps.find(({ kind }) => kind === 'comparison')!.checking, true);
});

test('a checker is told who extracted only if no second extraction is due', async () => {
  const { made, review, path } = await withThirdTrial();
  const cleo = await review.member('reconciler');
  await body(made.ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  assert.equal((await body(cleo.get(`${path}/task`))).names[0].name, 'Ada');
  await askForChecks(review, { reviewers: 2 });
  assert.equal((await body(cleo.get(`${path}/task`))).names, undefined);
});
