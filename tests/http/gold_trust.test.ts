// Gold when a review changes course.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import type { Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { approve, choose, reconcile, start, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { posted, read } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const none = { gone: 0, excluded: 0, waiting: 0, notRetrieved: 0, retracted: 0, split: 0 };
const asOf = async (made: Extraction) => `&asOf=${(await made.manifest()).cut!.asOf}`;
const listed = async (review: Review, what: string) =>
  (await read(review, `/forms/${review.form}/${what}`)).items.length;
const blockers = async (review: Review) =>
  (await posted(review.admin, `${review.path}/stages/${review.stage}/complete`, { dryRun: true })).result.blockers ??
  [];

function asAdmin(review: Review, ...words: string[]): void {
  const file = `${dataOf(daemon)}.token`;
  writeFileSync(file, review.admin.token, { mode: 0o600 });
  ctl([...words, '--form', review.form, '--project', review.project, '--server', daemon.api, '--token-file', file]);
  rmSync(file);
}

test('gold of a study that left the review is not exported, and returns with the study', async () => {
  const made = await Extraction.done(daemon, 5),
    { review } = made;
  await approve(review);
  const earlier = await asOf(made),
    bytes = await made.file('answers.csv', earlier);
  await made.vote(1, 'exclude');
  await made.vote(2, 'exclude', made.fullTexts);
  await made.markNotRetrieved(3);
  await posted(review.admin, `${review.path}/studies/${review.studies[4]}/remove`, { reason: 'Retracted' });
  assert.deepEqual(await made.states(), ['0 current']);
  assert.deepEqual((await made.manifest()).gold, {
    current: 1,
    outdated: 0,
    queried: 0,
    leftOut: { ...none, gone: 1, excluded: 2, notRetrieved: 1 },
  });
  const zip = await archive(review);
  assert.deepEqual(
    [zip.cells('gold.csv', 'study/id', 'gold/state'), zip.cells('gold-long.csv', 'gold/state')],
    [[`${review.studies[0]}|current`], ['current', 'current']],
  );
  assert.equal(
    zip.manifest.files.find((file: { name: string }) => file.name.endsWith('/gold.csv')).gold.leftOut.excluded,
    2,
  );
  assert.equal(await made.file('answers.csv', earlier), bytes);

  const meanwhile = await asOf(made);
  await made.vote(1, 'include');
  assert.deepEqual([await made.states(), await made.states(meanwhile)], [['0 current', '1 current'], ['0 current']]);
  const { version } = await read(review, `/stages/${review.stage}`);
  await posted(review.admin, `${review.path}/stages/${review.stage}/settings`, {
    baseVersion: version,
    formId: review.form,
    requiresInclude: made.abstracts.profile,
  });
  assert.deepEqual([await made.states(), await made.states(meanwhile)], [['0 current', '1 current'], ['0 current']]);
  await verified(review);
});

test('gold says whether it can be trusted, now and as of any earlier time', async () => {
  const made = await Extraction.done(daemon, 7, { 6: 'quasi' }),
    { review } = made,
    history = new Map<string, string>();
  const steps = [
    () => approve(review),
    () => made.change(1, { n: 10 }),
    () => made.change(2),
    () => made.query(3),
    () => made.query(4, true),
    () => made.query(5, false),
    () => made.mapOption(),
  ];
  for (const step of steps) {
    await step();
    history.set(await asOf(made), await made.file('answers.ndjson'));
  }
  const expected = ['current', 'outdated', 'outdated', 'queried', 'queried', 'current', 'outdated'];
  const states = expected.map((state, at) => `${at} ${state}`);
  assert.deepEqual(
    await made.states(),
    states.filter((_, at) => at !== 2), // withdrawn
  );
  assert.deepEqual(
    (await made.file('answers.ndjson'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .map((line) => `${line.title} ${line.goldState}`)
      .sort(),
    await made.states(),
  );
  for (const [at, wanted] of expected.entries()) {
    const { state, withdrawn } = await body(review.admin.get(`${made.task(at)}/gold`));
    assert.deepEqual([state, withdrawn], at === 2 ? [undefined, true] : [wanted, undefined]);
  }
  const listed = async (query: string) =>
    (await read(review, `/studies?details=true${query}`)).items
      .map(
        ({ title, stages }: Schemas['StudyView']) => `${title} ${stages!.flatMap(({ goldState }) => goldState ?? [])}`,
      )
      .sort();
  assert.deepEqual(await listed(''), states);
  assert.deepEqual(await listed(`&stage=${review.stage}&gold=queried`), ['3 queried', '4 queried']);
  assert.doesNotMatch(
    (await (await review.member('reviewer')).get(`${review.path}/studies?details=true`)).text,
    /goldState/,
  );
  assert.match(
    (await review.admin.get(`${review.path}/exports/methods.txt`)).text,
    /reviewers? \(6 studies\).*no final answers yet \(n = 1\)/s,
  );
  for (const name of ['answers.csv', 'answers-long.csv', 'series.csv'])
    assert.match(await made.file(name), /^[^\r]*,gold\/state,study\/retracted\r/);

  assert.deepEqual(
    (await read(review, `/forms/${review.form}/tasks`)).items.map((task: { title: string }) => task.title).sort(),
    ['1', '4', '6'],
  );
  for (const at of [1, 4, 6]) await reconcile(review.admin, made.task(at), choose({}));
  assert.deepEqual(
    parseRecords(await made.file('answers.csv'))
      .filter((row) => row['gold/state'] === 'current')
      .map((row) => `${row['study/title']} ${row['n']} ${row['design']}`)
      .sort(),
    ['0 100 rct', '1 10 rct', '4 100 rct', '5 100 rct', '6 100 cohort'],
  );
  await posted(review.admin, `${review.path}/forms/${review.form}/policy`, {
    publishedVersion: 2,
    baseGeneration: 1,
    policy: { completed: 'notCounted' },
  });
  assert.deepEqual([await made.states(), (await made.manifest()).gold!.leftOut.withdrawn], [[], 7]);
  for (const [time, bytes] of history) assert.equal(await made.file('answers.ndjson', time), bytes);
  await verified(review);
});

test('a mapped option is compared, counted and published as the option it became', async () => {
  const made = await Extraction.done(daemon, 2, { 0: 'quasi' }),
    { review } = made;
  await made.mapOption();
  const { view, bases } = await start(review.admin, made.task(0));
  assert.deepEqual([view.formVersion, view.rows[1]!.values.map(({ value }) => value)], [2, ['cohort', 'cohort']]);
  await review.admin.refused('ValidationFailed', 'POST', `${made.task(0)}/task/complete`, {
    body: { ...bases, resolution: choose({ design: 'quasi' }) },
  });
  const other = { ...(await start(review.admin, made.task(1))).bases, resolution: choose({ design: 'quasi' }) };
  assert.match(
    JSON.stringify(
      await review.admin.refused('ValidationFailed', 'POST', `${made.task(1)}/task/complete`, { body: other }),
    ),
    /optionRemoved/,
  );
  const agreement = JSON.stringify(await read(review, `/forms/${review.form}/agreement`));
  assert.deepEqual([/cohort/.test(agreement), /quasi/.test(agreement)], [true, false]);
  assert.equal(
    (await reconcile(review.admin, made.task(0), choose({}))).answers.find(({ question }) => question === 'design')!
      .value,
    'cohort',
  );
  await verified(review);
});

test('tasks and queries of a study that is out are dormant', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    { admin } = review,
    next = `${review.path}/forms/${review.form}/tasks/next`;
  await reconcile(admin, made.task(1), choose({}));
  const query = await made.query(1),
    { bases } = await start(admin, made.task(0));
  for (const at of [0, 1]) await made.vote(at, 'exclude');
  assert.deepEqual(
    [await listed(review, 'tasks'), await listed(review, 'queries'), (await read(review, '/tasks')).items],
    [0, 0, []],
  );
  assert.equal((await body(admin.ask('POST', next))).task, null);
  assert.deepEqual(await approve(review), { approved: 0, differing: 0, skipped: 0 });
  await admin.refused('StepLocked', 'POST', `${made.task(0)}/task/complete`, {
    body: { ...bases, resolution: choose({}) },
  });
  await admin.refused('StepLocked', 'POST', `${query}/claim`);
  await posted(admin, `${review.path}/studies/${review.studies[1]}/remove`, { reason: 'Retracted' });
  await posted(admin, `${review.path}/studies/${review.studies[1]}/restore`, { reason: 'Not retracted' });
  for (const at of [0, 1]) await made.vote(at, 'include');
  assert.deepEqual([await listed(review, 'tasks'), await listed(review, 'queries')], [1, 1]);
  assert.equal((await body(admin.ask('POST', next))).task.studyId, review.studies[0]);
  await body(admin.ask('POST', `${query}/claim`));
  await verified(review);
});

test('retracted gold leaves the export and keeps its history', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    { admin } = review,
    retract = `${made.task(0)}/gold/retract`;
  await approve(review);
  await reconcile(admin, made.task(1), choose({}));
  const earlier = await asOf(made),
    { goldId } = await body(admin.get(`${made.task(0)}/gold`));
  await made.query(0);
  await admin.refused('ValidationFailed', 'POST', retract, { body: { baseGold: goldId, reason: ' ' } });
  await admin.refused('StaleBase', 'POST', retract, { body: { baseGold: review.form, reason: 'Wrong paper' } });
  const { task } = await body(admin.post(retract, { baseGold: goldId, reason: 'Wrong paper' }));
  assert.deepEqual([task.state, task.goldId, task.openQueries], ['open', null, 0]);
  await admin.refused('NotFound', 'GET', `${made.task(0)}/gold`);
  await admin.refused('NotFound', 'POST', retract, { body: { baseGold: goldId, reason: 'Again' } });
  const retraction = await body(admin.get(`${made.task(0)}/gold?goldId=${task.retractionId}`));
  assert.deepEqual(
    [retraction.retractionReason, retraction.previousId, retraction.publishedBy],
    ['Wrong paper', goldId, admin.id],
  );
  assert.deepEqual(await approve(review), { approved: 0, differing: 0, skipped: 1 });
  await made.change(1);
  const retracting = ['task', 'retract', '--study', review.studies[1]!, '--reason', 'Both withdrew'];
  const seen: string = (await body(admin.get(`${taskPath(review, review.studies[1])}/gold`))).goldId;
  assert.throws(() => asAdmin(review, ...retracting), new RegExp(`Nothing was changed.*${seen}`));
  asAdmin(review, ...retracting, '--base', seen);
  assert.deepEqual([await made.states(), await made.states(earlier)], [[], ['0 current', '1 current']]);
  assert.deepEqual((await made.manifest()).gold!.leftOut, { ...none, retracted: 2 });
  await verified(review);
  assert.equal((await reconcile(admin, made.task(0), choose({ n: 90 }))).previousId, task.retractionId);
  assert.deepEqual([await made.states(), await blockers(review)], [['0 current'], []]);
  await verified(review);
});

test('two people reach gold by consensus, and agreement still sees that they differed', async () => {
  const review = await Review.ready(daemon),
    path = taskPath(review),
    form = `${review.path}/forms/${review.form}`;
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  const refusal = async () => (await ada.refused('Refused', 'POST', `${path}/task/start`))['reason'];
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: true }, { exposures: [] })));
  asAdmin(review, 'task', 'consensus', 'on');
  assert.equal(await refusal(), 'reviewedTheStudy');
  await body(ben.post(`${review.session()}/complete`, review.body({ randomised: false }, { exposures: [] })));
  await body(review.admin.post(`${form}/consensus`, { consensus: false }));
  assert.equal(await refusal(), 'reviewedTheStudy');
  await body(review.admin.post(`${form}/consensus`, { consensus: true }));
  const agreement = (await body(review.admin.get(`${form}/agreement`))).questions;
  assert.equal((await body(ada.ask('POST', `${form}/tasks/next`))).task.studyId, review.studies[0]);
  const gold = await reconcile(ada, path, choose({ randomised: false }));
  assert.deepEqual(
    [gold.consensus, gold.answers[0]!.origin, (await body(ada.get(form))).consensus],
    [true, 'reconciled', true],
  );
  assert.deepEqual((await body(review.admin.get(`${form}/agreement`))).questions, agreement);
  const { query } = await body(ben.post(`${path}/queries`, { revision: gold.answers[0]!.revision, message: 'Sure?' }));
  await body(ada.ask('POST', `${path}/queries/${query.id}/claim`));
  await body(ada.post(`${path}/queries/${query.id}/resolve`, { generation: 1, accept: false, reply: 'Yes.' }));
  assert.deepEqual(await blockers(review), []);
  await verified(review);
});

test('one person reaches gold by approval, and corrects it by consensus', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 }),
    solo = await review.member('admin', 'reviewer');
  await body(solo.post(`${review.session()}/complete`, review.body({ randomised: false })));
  assert.equal((await posted(solo, `${review.path}/forms/${review.form}/tasks/approve`)).result.approval.approved, 1);
  await body(solo.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  assert.equal((await reconcile(solo, taskPath(review), choose({ participants: 3 }))).answers.length, 2);
});

test('a reconciler approves only a form with consensus, and reads only her own approval', async () => {
  const review = await Review.ready(daemon, 2, { target: 2 });
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  const form = `${review.path}/forms/${review.form}`;
  const complete = (person: typeof ada, study: number, participants: number) =>
    body(
      person.post(
        `${review.session(review.studies[study])}/complete`,
        review.body({ randomised: false, participants }),
      ),
    );
  for (const study of [0, 1]) await complete(ada, study, 40);
  for (const study of [0, 1]) await complete(ben, study, 40 + study);
  assert.equal((await ada.post(`${form}/tasks/approve`, {})).json.reason, 'permission');
  await body(review.admin.post(`${form}/consensus`, { consensus: true }));
  assert.equal((await ben.post(`${form}/tasks/approve`, {})).json.reason, 'permission');
  const ofAdmin = await posted(review.admin, `${form}/tasks/approve`, { dryRun: true });
  assert.equal((await ada.get(`${review.path}/operations/${ofAdmin.id}`)).json.reason, 'permission');
  const { result } = await posted(ada, `${form}/tasks/approve`);
  assert.deepEqual(result.approval, { approved: 1, differing: 1, skipped: 0 });
  assert.equal((await body(ada.get(`${taskPath(review)}/gold`))).publishedBy, ada.id);
  await verified(review);
});

test('a reconciler’s approval skips her own study while a colleague is still extracting it', async () => {
  const review = await Review.ready(daemon, 1, { target: 2, cap: 3 });
  const ada = await review.member('reviewer', 'reconciler');
  const [ben, cleo] = [await review.member('reviewer'), await review.member('reviewer')];
  const form = `${review.path}/forms/${review.form}`;
  await body(review.admin.post(`${form}/consensus`, { consensus: true }));
  await body(cleo.post(`${review.session()}/save`, review.body({ randomised: false })));
  for (const person of [ada, ben])
    await body(person.post(`${review.session()}/complete`, review.body({ randomised: false })));
  const preview = async (person: typeof ada) =>
    (await posted(person, `${form}/tasks/approve`, { dryRun: true })).result.approval;
  assert.equal((await ada.post(`${taskPath(review)}/task/start`, {})).json.reason, 'reviewedTheStudy');
  assert.deepEqual(await preview(ada), { approved: 0, differing: 0, skipped: 1 });
  assert.deepEqual(await preview(await review.member('reconciler')), { approved: 1, differing: 0, skipped: 0 });
});

test('the notice of an assignment is resolved when the assignment ends', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    rita = await review.member('reconciler');
  const inbox = async () => body(rita.get(`${review.path}/inbox`));
  for (const at of [0, 1]) await body(review.admin.post(`${made.task(at)}/task/assign`, { assigneeId: rita.id }));
  assert.equal((await inbox()).unread, 2);
  await reconcile(rita, made.task(0), choose({}));
  const { unread, items } = await inbox();
  assert.deepEqual(
    [unread, items.find((item: Record<string, unknown>) => item['resolved']).studyId],
    [1, review.studies[0]],
  );
});

test('a reconciler’s approval does not count a study whose form would reveal a hidden vote', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const [ada, ben] = [await review.member('reviewer', 'reconciler'), await review.member('reviewer')];
  const form = `${review.path}/forms/${review.form}`;
  await body(review.admin.post(`${form}/consensus`, { consensus: true }));
  const both = await Screening.add(review, { agreement: { mode: 'dual' } }, { formId: review.form });
  await body(both.decide(ben, review.studies[0]!, 'include'));
  await body(ben.post(`${review.session()}/complete`, review.body({ randomised: false })));
  const preview = async () => (await posted(ada, `${form}/tasks/approve`, { dryRun: true })).result.approval;
  assert.deepEqual(await preview(), { approved: 0, differing: 0, skipped: 0 });
  await body(both.decide(ada, review.studies[0]!, 'include'));
  assert.deepEqual(await preview(), { approved: 1, differing: 0, skipped: 0 });
});
