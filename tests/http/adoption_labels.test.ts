// Rayyan's labels become tags, and a load names what it does not take.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { External, idle } from './support/adoption.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** The notes of Study 0, Study 1 and so on. */
const rayyan = (...notes: string[]) => [
  'title,notes',
  ...notes.map((note, n) => `Study ${n},"${note.replaceAll('"', '""')}"`),
];
const INCLUDED = 'RAYYAN-INCLUSION: {"Ada"=>true}';

async function setUp(studies: number) {
  const review = await Review.ready(daemon, studies);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }, { source: 'external' });
  const ada = await review.member('reviewer'),
    external = new External(review, screening.stage);
  await idle(review);
  const load = (file: string[], ...more: string[]) =>
    external.load(file, `reviewer=${ada.id}`, `member=Ada=${ada.id}`, ...more);
  const tagsOf = async (n: number, caller = review.admin) => {
    const { tags = [] }: Schemas['TagList'] = await body(
      caller.get(`${review.path}/studies/${review.studies[n]}/tags`),
    );
    return tags.map(({ name }) => name);
  };
  return { review, screening, external, ada, load, tagsOf };
}

test('labels become shared tags at the cutover, and stay blinded', async () => {
  const { review, screening, external, ada, load, tagsOf } = await setUp(3),
    { admin, path, studies } = review;
  const file = rayyan(
    `${INCLUDED} | RAYYAN-LABELS: RCT,Québec, a|b,, | USER-NOTES: {"Ada"=>["Ask"]}`,
    'RAYYAN-INCLUSION: {"Ada"=>false} | RAYYAN-LABELS: rct | RAYYAN-EXCLUSION-REASONS: rats',
    'RAYYAN-LABELS: RCT',
  );
  await body(admin.post(`${path}/studies/${studies[0]}/tags`, { name: 'RCT' }));
  const { labels, omissions, reviewers } = await load(file);
  assert.deepEqual([labels, omissions, reviewers], [5, undefined, [{ reviewerId: ada.id, includes: 1, excludes: 1 }]]);
  assert.equal((await load(file)).unchanged, 3);
  assert.deepEqual([(await external.adopt('?dryRun=true')).tags?.length, await tagsOf(1)], [3, []]);
  await external.adopt();
  assert.equal((await body(admin.get(`${path}/studies?query=&tag=RCT`))).total, 3);
  assert.deepEqual((await body(admin.get(`${path}/external-ids`))).items, []);
  const ben = await review.member('reviewer');
  assert.deepEqual(await tagsOf(0, ben), []);
  await body(screening.decide(ben, studies[0]!, 'include'));
  assert.deepEqual(await tagsOf(0, ben), ['a|b', 'Québec', 'RCT']);
  await verified(review);
});

test('the dry run names the labels that exceed the limit, over several batches', async () => {
  const { review, external, load } = await setUp(6);
  const labels = (from: number) => Array.from({ length: 480 }, (_, n) => `label ${from + n}`).join();
  await load(rayyan(...review.studies.map((_, n) => `${INCLUDED} | RAYYAN-LABELS: ${labels(10 * n)}`)));
  const planned = await external.adopt('?dryRun=true'),
    done = await external.adopt();
  assert.deepEqual(
    [done.status, done.skippedLabels?.length, done.skippedLabels],
    ['succeeded', 30, planned.skippedLabels],
  );
  const { tags = [] }: Schemas['TagList'] = await body(review.admin.get(`${review.path}/tags`));
  assert.deepEqual(tags.map(({ name }) => name).sort(), planned.tags?.sort());
  await verified(review);
});

test("a long reason becomes the vote's notes", async () => {
  const { review, screening, external, ada, load } = await setUp(1),
    reason = 'Not randomised.'.repeat(100);
  assert.equal((await load(['Title,Decision,Reason', `Study 0,no,${reason}`])).omissions, undefined);
  assert.equal((await external.adopt()).unmatchedReasons, 1);
  assert.equal((await screening.read(ada, review.studies[0]!)).own?.notes, reason);
});

test('the report names what is left out or shortened', async () => {
  const { load } = await setUp(2);
  const ris = (note: string) => ['TY  - JOUR', 'TI  - Study 0', 'C1  - yes', `N1  - ${note}`, 'ER  - '];
  const cases: [expected: RegExp, file: string[], ...parameters: string[]][] = [
    [/^1 from 2: Labels shortened/, rayyan(`${INCLUDED} | RAYYAN-LABELS: x${'é'.repeat(60)}`)],
    [/^1 from 2: Reasons shortened/, ['Title,Decision,Reason', `Study 0,no,x${'é'.repeat(4000)}`]],
    [
      /^2 from 2: Reasons left out/,
      rayyan(`${INCLUDED} | RAYYAN-EXCLUSION-REASONS: rats`, 'RAYYAN-EXCLUSION-REASONS: mice'),
    ],
    [/^1 from 3: Reasons left out/, ['Title,Decision,Reason', 'Study 0,no,rats', 'Study 1,,mice']],
    [/^1 from 2: .* earlier Rayyan review/, rayyan(`${INCLUDED} | RAYYAN-LABELS: old ${INCLUDED}`)],
    [/^1 from 2: Rayyan entries/, rayyan(`${INCLUDED} | RAYYAN-RATING: 4`)],
    [/^1 from 2: Votes in the notes/, rayyan(INCLUDED), 'decision=exclude'],
    [
      /^1 from 1: Votes in the notes.*1 from 1: Lists of labels/,
      ris(`${INCLUDED} | RAYYAN-LABELS: RCT`),
      'column=C1=decision',
    ],
  ];
  for (const [expected, file, ...parameters] of cases) {
    const { refused, omissions = [] } = await load(file, 'dryRun=true', ...parameters);
    assert.equal(refused, 0);
    assert.match(omissions.map(({ what, count, firstRow }) => `${count} from ${firstRow}: ${what}`).join(), expected);
  }
});

test('a row with only labels and no study is named, and the rest loads', async () => {
  const { load } = await setUp(1),
    file = rayyan(`${INCLUDED} | RAYYAN-LABELS: RCT`, 'RAYYAN-LABELS: a,b', 'RAYYAN-LABELS: c');
  const { status, changed, labels, omissions } = await load(file);
  assert.deepEqual([status, changed, labels], ['succeeded', 1, 1]);
  assert.deepEqual(omissions, [
    { what: 'Rows with only labels left out, because their study is missing or uncertain', count: 2, firstRow: 3 },
  ]);
  assert.equal((await load(rayyan(INCLUDED, `${INCLUDED} | RAYYAN-LABELS: a`))).status, 'refused');
});
