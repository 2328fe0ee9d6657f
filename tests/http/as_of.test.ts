// One review, exported as a zip, then changed in every way and exported again at the earlier time.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import { archive } from './support/archive.js';
import type { Caller } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { checked, ctl, dataOf, restore } from './support/integrity.js';
import { posted, republish } from './support/publishing.js';
import { questions, Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { onMongoDB, stop } from './support/upgrade.js';

let daemon: Daemon, review: Review, screening: Screening, ann: Caller, bob: Caller, files: string;
let included: string, excluded: string, settled: string, duplicate: string, primary: string;
let first: Awaited<ReturnType<typeof archive>>;

const table = async (path: string) => parseRecords((await review.admin.get(path)).text);

async function complete(
  person: Caller,
  study: string,
  answers: Parameters<Review['body']>[0],
  baseVersion: string | null = null,
) {
  return body(person.post(`${review.session(study)}/complete`, review.body(answers, { baseVersion })));
}

before(async () => {
  daemon = await Daemon.start();
  review = await Review.ready(daemon, 5);
  files = `${review.path}/forms/${review.form}/exports`;
  [included, excluded, settled, duplicate, primary] = review.studies as [string, string, string, string, string];
  [ann, bob] = [await review.member('reviewer'), await review.member('reviewer')];
  screening = await Screening.add(review, {
    agreement: { mode: 'dual' },
    exclusionReasons: [
      { id: 'age', label: '=Too young' },
      { id: 'design', label: 'Not a trial' },
    ],
  });
  for (const [person, study, reason] of [
    [ann, included],
    [bob, included],
    [ann, excluded, 'design'],
    [bob, excluded, 'age'],
    [ann, settled, 'age'],
    [bob, settled],
    [ann, duplicate],
  ] as const)
    await body(screening.decide(person, study, reason ? 'exclude' : 'include', { reason }));
  await body(screening.adjudicate(review.admin, (await screening.conflicts())[0]!, 'include'));
  await complete(ann, included, { randomised: true });
  await complete(bob, included, { randomised: false });
  await complete(ann, duplicate, { randomised: false, dose: '1.50' });
  await reconcile(review.admin, taskPath(review), choose({ randomised: true }));
  first = await archive(review);
});
after(() => daemon.done());

test('the zip holds screening, answers and gold, long and wide', async () => {
  assert.deepEqual(first.cells('outcomes.csv', 'result', 'resultOfVotes', 'reasons', 'reasonLabels'), [
    "Excluded|Excluded|age;design|'=Too young;Not a trial",
    'Included|Conflict||',
    'Included|Included||',
    'Pending|Pending||',
  ]);
  assert.deepEqual(first.cells('decisions.csv', 'kind', 'decision', 'reason'), [
    'adjudication|include|',
    'vote|exclude|age',
    'vote|exclude|age',
    'vote|exclude|design',
    ...Array(4).fill('vote|include|'),
  ]);
  assert.deepEqual(first.cells('screening.csv', `${screening.profile}/result`), [
    '',
    'Excluded',
    'Included',
    'Included',
    'Pending',
  ]);
  assert.deepEqual(first.cells('answers.csv', 'randomised', 'dose'), ['false|', 'false|1.50', 'true|']);
  assert.deepEqual(first.cells('answers-long.csv', 'answer/question', 'answer/value'), [
    'dose|1.50',
    'randomised|false',
    'randomised|false',
    'randomised|true',
  ]);
  assert.deepEqual(first.cells('gold-long.csv', 'answer/value', 'answer/origin'), ['true|reconciled']);
  assert.ok(first.cells('columns.csv', 'question', 'option', 'label').includes('setting|home|Home'));
  const wide = await table(`${review.path}/exports/screening.csv`);
  assert.equal(wide.find((row) => row['study/title'] === 'Study 1')!['Criteria/reasons'], 'age;design');
});

test('versioned files keep their bytes through Saves, a publication, a merge and a restart', async () => {
  const { asOf } = first.manifest.cut,
    single = await review.admin.get(`${files}/answers.ndjson`);
  assert.deepEqual([single.headers.get('as-of'), single.headers.get('read-consistency')], [asOf, 'cut']);
  const line = single.text
    .trim()
    .split('\n')
    .map((text) => JSON.parse(text))
    .find(({ reviewerId }) => reviewerId === bob.id);
  await complete(bob, included, { participants: 7 }, line.versionId);
  await reconcile(review.admin, taskPath(review), choose({ randomised: false, participants: 7 }));
  await complete(bob, primary, { randomised: true });
  await body(screening.decide(bob, primary, 'include'));
  await republish(review, [...questions, { id: 'funder', label: 'Funder', kind: 'text' }], {
    policy: { completed: 'keepCounted' },
  });
  assert.equal(
    (await posted(review.admin, `${review.path}/studies/${duplicate}/merge`, { into: primary })).status,
    'succeeded',
  );
  await posted(review.admin, `${review.path}/studies/${excluded}/remove`, { reason: 'Retracted' });
  await review.addStudies([{ title: 'Later' }]);
  await review.addForm();
  await Screening.add(review, { agreement: { mode: 'single' } });
  const merged = await archive(review);
  assert.deepEqual(merged.cells('studies.csv', 'status', 'mergedInto', 'reason').slice(3), [
    'active||',
    `merged|${primary}|`,
    'removed||Retracted',
  ]);
  assert.deepEqual(merged.cells('answers.csv', 'study/id'), [included, included, primary, primary].sort());
  assert.deepEqual(merged.cells('outcomes.csv', 'result'), ['Included', 'Included', 'Included']);
  assert.deepEqual(merged.cells('gold.csv', 'randomised', 'participants'), ['false|7']);
  assert.equal((await body(review.admin.get(`${files}/manifest.json`))).studies, 2);
  assert.deepEqual((await archive(review, '--as-of', asOf)).versioned, first.versioned);

  assert.equal((await posted(review.admin, `${review.path}/studies/${duplicate}/split`, {})).status, 'succeeded');
  await posted(review.admin, `${review.path}/studies/${excluded}/restore`, {});
  await stop(daemon);
  await daemon.restart();
  for (const earlier of [first, merged])
    assert.deepEqual((await archive(review, '--as-of', earlier.manifest.cut.asOf)).versioned, earlier.versioned);
  assert.equal((await review.admin.get(`${files}/answers.ndjson?asOf=${asOf}`)).text, single.text);
  assert.equal(
    (await review.admin.get(`${review.path}/exports/decisions.csv?asOf=${asOf}&idsOnly=true`)).text,
    first.versioned['decisions.csv'],
  );
});

test('names appear only on request, and an erasure changes nothing else', async () => {
  const flags = ['--as-of', first.manifest.cut.asOf, '--names'];
  await body(ann.ask('PUT', '/v1/me', { body: { name: 'Ann Müller' } }));
  for (const path of [`${files}/answers.csv`, `${files}/answers.ndjson`, `${review.path}/exports/decisions.csv`]) {
    assert.match((await review.admin.get(`${path}?names=true`)).text, /Ann Müller/);
    assert.doesNotMatch((await review.admin.get(path)).text, /Müller/);
  }
  assert.deepEqual((await archive(review)).cells('people.csv', 'reviewer/name'), ['', '', '']);
  assert.deepEqual((await archive(review, ...flags)).cells('people.csv', 'reviewer/name'), ['', '', 'Ann Müller']);
  const { erasedAt } = await body(ann.ask('DELETE', `/v1/people/${ann.id}`, { key: null })),
    erased = await archive(review, ...flags);
  assert.deepEqual(erased.manifest.erasures, [{ reviewerId: ann.id, erasedAt }]);
  assert.deepEqual(
    erased.cells('people.csv', 'alias', 'reviewer/name'),
    first.cells('people.csv', 'alias', 'reviewer/name'),
  );
  assert.deepEqual(erased.versioned, first.versioned);
});

test('a time that is too recent is refused with the latest allowed', async () => {
  const problem = await review.admin.refused('AsOfTooRecent', 'GET', `${files}/answers.csv?asOf=2999-01-01`);
  assert.deepEqual(
    await table(`${files}/answers.csv?asOf=${String(problem['latestAsOf'])}`),
    await table(`${files}/answers.csv`),
  );
  assert.equal(
    (await review.admin.refused('Malformed', 'GET', `${files}/answers.csv?asOf=yesterday`))['parameter'],
    'asOf',
  );
});

test('reads declare their consistency', async () => {
  assert.equal((await ann.get(review.session())).headers.get('read-consistency'), 'authoritative');
  assert.equal((await ann.get(`${screening.path}/progress`)).headers.get('read-consistency'), 'projection');
});

test('the manifest lists a restore, and flags a cut that lost work to it', { skip: onMongoDB }, async () => {
  ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
  const { stamp } = await complete(bob, settled, { randomised: false });
  await stop(daemon);
  restore(daemon, 'backup');
  await daemon.restart();
  const { discontinuities } = await checked(review),
    { manifest } = await archive(review, '--as-of', stamp);
  assert.deepEqual([manifest.restores, manifest.cutInLostPeriod], [discontinuities, true]);
  const earlier = await archive(review, '--as-of', first.manifest.cut.asOf);
  assert.deepEqual([earlier.versioned, earlier.manifest.cutInLostPeriod], [first.versioned, false]);
});

test('work from another tool is a coverage gap, and appears only in cuts after its adoption', async () => {
  const other = await Review.ready(daemon),
    person = await other.member('reviewer');
  const { stage } = await Screening.add(other, { agreement: { mode: 'single' } }, { source: 'external' }),
    external = new External(other, stage);
  await external.load(['studyId,Vote', `${other.studies[0]},Yes`], `column=Vote=decision@${person.id}`);
  const loaded = await archive(other);
  assert.deepEqual(
    [loaded.manifest.coverageGaps, loaded.cells('decisions.csv')],
    [[{ kind: 'notAdopted', stageId: stage }], []],
  );
  await external.adopt();
  assert.deepEqual((await archive(other)).cells('decisions.csv', 'decision', 'adopted'), ['include|true']);
  const earlier = await archive(other, '--as-of', loaded.manifest.cut.asOf);
  assert.deepEqual([earlier.manifest.coverageGaps[0].kind, earlier.versioned], ['beforeAdoption', loaded.versioned]);
});
