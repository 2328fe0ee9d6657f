// Many at once, and then a count: nothing lost, nothing doubled.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { recount, retries, work } from './support/workload.js';

const daemons: Daemon[] = [];
after(() => Promise.all(daemons.map(daemon => daemon.done())));

async function start(options: Record<string, string> = {}, environment: Record<string, string> = {}): Promise<Daemon> {
  const daemon = await Daemon.start(options, environment);
  daemons.push(daemon);
  return daemon;
}

const reviewers = 8;

const people = (review: Review, count = reviewers) => Promise.all(Array.from({ length: count }, () => review.member('reviewer')));
const never = async () => { throw new Error('the connection broke'); };

test('eight reviewers at once on the same forty studies lose nothing and double nothing', async () => {
  const review = await Review.ready(await start(), 40, { target: reviewers });
  const all = await people(review);
  await recount(review, all, await Promise.all(all.map((person, at) => work(review, person, review.studies, at + 1, never))));
});

test('of eight who come at once to a study for three, three get in', async () => {
  const review = await Review.ready(await start({ workers: '128' }), 10, { target: 3 }); // nobody is told Busy, on a slow machine either
  const all = await people(review);
  for (const study of review.studies) {
    const replies = await Promise.all(all.map(person => person.post(`${review.session(study)}/save`, review.body({ randomised: true }))));
    const outcomes = replies.map(reply => reply.problem.outcome ?? 'in').sort();
    assert.deepEqual(outcomes, [...Array(5).fill('AtCapacity'), ...Array(3).fill('in')]);
    assert.equal((await review.admin.get(`${review.path}/studies/${study}`)).json.forms[0].places, 3);
  }
});

test('kill -9 in the middle of it, restart, retry with the same keys: still nothing lost, nothing doubled', async () => {
  const daemon = await start();
  const review = await Review.ready(daemon, 25, { target: reviewers });
  const all = await people(review);
  let receipts = 0, restarting: Promise<void> | undefined, kills = 0;
  const restart = async () => {
    kills++;
    await daemon.kill();
    await daemon.restart();
    restarting = undefined;
  };
  const onReceipt = () => {
    if (++receipts % 100 === 0 && kills < 3) restarting ??= restart();
  };
  const whenGone = async () => { await restarting; };
  const done = await Promise.all(all.map((person, at) => work(review, person, review.studies, at + 1, whenGone, onReceipt)));
  assert.equal(kills, 3);
  await recount(review, all, done);
});

const onMongodb = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';

test('ten reviewers at three daemons, one killed and one told to stop in the middle, lose nothing and double nothing',
  { skip: !onMongodb && 'the embedded store has one daemon' }, async test => {
    const stays = await start(), dies = await stays.beside(), stops = await stays.beside();
    daemons.push(dies, stops);
    const review = await Review.ready(stays, 20, { target: 10 });
    const all = await people(review, 10);
    let receipts = 0;
    retries.conflicts = 0;
    const onReceipt = () => {
      receipts++;
      if (receipts === 60) void dies.kill();
      if (receipts === 120) stops.signal('SIGTERM');
    };
    const done = await Promise.all(all.map((person, at) => {
      person.moveTo([stays, dies, stops][at % 3]!);
      const studies = at % 2 === 0 ? review.studies : [...review.studies].reverse(); // on one study, and on many
      return work(review, person, studies, at + 1, async () => person.moveTo(stays), onReceipt);
    }));
    assert.equal(await stops.ended(), 0);
    for (const person of all) person.moveTo(stays);
    await recount(review, all, done);
    test.diagnostic(`${retries.conflicts} answers RetryableConflict`);
  });

/** Two of the points lie in the embedded store. */
const notReached = (point: string) => onMongodb && ['commit-before', 'commit-after'].includes(point);

for (const point of ['attempt-registered', 'snapshot-read', 'derived', 'commit-before', 'commit-after', 'commit-known', 'answer-before'])
  test(`a Save cut off at ${point} takes effect once when it is sent again`, { skip: notReached(point) }, async () => {
    const daemon = await start();
    const review = await Review.ready(daemon, 1);
    const ada = await review.member('reviewer');
    await daemon.kill();
    await daemon.restart({ EVIDENCED_CRASH_AT: point });
    const key = newKey(), body = review.body({ participants: 9 });
    await assert.rejects(ada.post(`${review.session()}/save`, body, key), TypeError);
    await daemon.ended();
    await daemon.restart();
    const reply = await ada.post(`${review.session()}/save`, body, key);
    assert.equal(reply.status, 200, reply.text);
    const landed = ['commit-after', 'commit-known', 'answer-before'].includes(point);
    assert.equal(reply.headers.get('idempotency-replayed'), landed ? 'true' : null, 'replayed exactly when it had landed');
    assert.equal((await ada.get(`${review.session()}/versions`)).json.items.length, 1);
  });

test('told to stop, it finishes what it has, is not ready meanwhile, and has everything afterwards', async () => {
  const daemon = await start({ 'drain-seconds': '15' });
  const review = await Review.ready(daemon, 1);
  const ada = await review.member('reviewer');
  const draining = daemon.logged('draining');
  daemon.signal('SIGTERM');
  await draining;
  const ready = await ada.refused('Draining', 'GET', '/readyz', { token: null });
  assert.equal(ready.status, 503);
  assert.equal((await ada.get('/livez')).status, 200);
  const saved = await ada.post(`${review.session()}/save`, review.body({ participants: 4 }));
  assert.equal(saved.status, 200, 'it still serves');
  assert.equal(await daemon.ended(), 0);
  await daemon.restart();
  assert.equal((await ada.get(review.session())).json.versionId, saved.json.versionId);
});

test('who calls too often is told Busy with Retry-After; another is not', async () => {
  const daemon = await start({ 'subject-rate': '1', 'subject-burst': '20' });
  const review = await Review.create(daemon);
  const other = await review.member('observer');
  const replies = await Promise.all(Array.from({ length: 60 }, () => review.admin.get(review.path)));
  const busy = replies.filter(reply => reply.status === 429);
  assert.ok(busy.length >= 30, `${busy.length} were refused`);
  for (const { problem, headers } of busy) assert.deepEqual([problem.outcome, headers.get('retry-after')], ['Busy', '1']);
  assert.equal((await other.get(review.path)).status, 200);
});
