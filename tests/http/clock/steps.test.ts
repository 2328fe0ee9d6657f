// A real daemon whose wall clock libfaketime steps, while people work and a program follows the change feed.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import type { Caller } from '../support/caller.js';
import { Follower, type Change } from '../support/change_feed.js';
import { Daemon } from '../support/daemon.js';
import { republish } from '../support/publishing.js';
import { questions, Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, verified } from '../support/upgrade.js';

const HOUR_S = 3600;
const library = readdirSync('/usr/lib')
  .concat('.', '../lib64')
  .map((folder) => join('/usr/lib', folder, 'faketime/libfaketimeMT.so.1'))
  .find((path) => existsSync(path));

/** A daemon, and a function that sets its wall clock so many seconds from the real time. */
async function start(
  context: TestContext,
  offsetSeconds = 0,
): Promise<{ daemon: Daemon; setOffset: (seconds: number) => void }> {
  assert.ok(library !== undefined, 'libfaketime is missing; run `sh deploy/bootstrap check-full`');
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-clock-'));
  const file = join(directory, 'offset');
  const setOffset = (seconds: number) => {
    writeFileSync(`${file}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
    renameSync(`${file}.new`, file);
  };
  setOffset(offsetSeconds);
  const daemon = await Daemon.start(
    {},
    {
      LD_PRELOAD: library,
      FAKETIME_TIMESTAMP_FILE: file,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
      FAKETIME_FORCE_MONOTONIC_FIX: '0',
      NO_FAKE_STAT: '1',
    },
  );
  context.after(async () => {
    daemon.signal('SIGTERM'); // libfaketime removes its shared memory only at an orderly exit
    await daemon.ended();
    await daemon.done();
    rmSync(directory, { recursive: true });
  });
  return { daemon, setOffset };
}

function assertDatedNow(stamp: string, offsetSeconds = 0): void {
  const errorMs = Number(BigInt(stamp) >> 16n) - Date.now() - offsetSeconds * 1000;
  assert.ok(errorMs < 1000 && errorMs > -20_000, `a stamp is ${errorMs} ms off`);
}

async function metric(daemon: Daemon, name: string): Promise<number> {
  const text = await (await fetch(`${daemon.admin}/metrics`)).text();
  return Number(new RegExp(`^${name} (.*)$`, 'm').exec(text)![1]);
}

/** Adds a study, claims it and saves on it. Each request must succeed at the first try. */
async function work(review: Review, person: Caller, acknowledged: Change[]): Promise<void> {
  const { rows } = await body(person.post(`${review.path}/studies/batch`, { studies: [{ title: 'A study' }] }));
  const id: string = rows[0].studyId;
  await body(person.post(`${review.path}/stages/${review.stage}/studies/${id}/claim`, {}));
  const { stamp } = await body(person.post(`${review.session(id)}/save`, review.body({ participants: 1 })));
  assertDatedNow(stamp);
  acknowledged.push({ kind: 'study', id, stamp });
}

test('a clock that jumps for a second leaves no trace', async (context) => {
  const { daemon, setOffset } = await start(context);
  const review = await Review.readyBlinded(daemon, 1, { target: 1 });
  const other = await review.addForm();
  const [holder, rival] = [await review.member('reviewer'), await review.member('reviewer')];
  const writers = [await review.member('admin', 'reviewer'), await review.member('admin', 'reviewer')];
  const claim = `${review.path}/stages/${review.stage}/studies/${review.studies[0]}/claim`;
  await body(holder.post(claim, {}));
  const follower = new Follower(Review.of(daemon, await review.member('observer'), review.project));
  const acknowledged: Change[] = [];
  let isWorking = true;

  const repeat = async (action: () => Promise<unknown>) => {
    while (isWorking) await Promise.all([action(), setTimeout(20)]);
  };
  const follow = async () => {
    const earlier = [...acknowledged];
    for (const { stamp } of await follower.catchUp()) assertDatedNow(stamp);
    assert.deepEqual(
      earlier.filter((change) => !follower.has(change)),
      [],
    );
  };
  const jump = async (seconds: number) => {
    await setTimeout(500);
    const logged = Promise.all([daemon.logged('clock-stepped'), daemon.logged('clock-step-undone')]);
    setOffset(seconds);
    const changed = [...questions, { id: 'added', label: `Added at ${seconds}`, kind: 'text' as const }];
    const [, , [stepped]] = await Promise.all([
      republish(review, changed, { policy: { completed: 'keepCounted' } }, other.form),
      rival.refused('AtCapacity', 'POST', claim, { body: {} }),
      logged,
      setTimeout(1000).then(() => setOffset(0)),
    ]);
    assert.equal(Math.round(Number(stepped['step_ms']) / 1000), seconds);
  };
  const jumpAll = async () => {
    for (const seconds of [3 * HOUR_S, -2 * HOUR_S, 45]) await jump(seconds);
  };
  await Promise.all([
    ...writers.map((person) => repeat(() => work(review, person, acknowledged))),
    repeat(follow),
    jumpAll().finally(() => (isWorking = false)),
  ]);

  await follow();
  assert.ok(acknowledged.length >= 3 * writers.length);
  assert.deepEqual(await follower.missed(acknowledged.map(({ id }) => id)), []);
  await verified(review);
  assert.equal(await metric(daemon, 'evidenced_clock_steps_total'), 3);
  assert.equal(await metric(daemon, 'evidenced_clock_drift_total'), 0);
});

for (const [what, from, to] of [
  ['a small step', 0, 3],
  ['the correction of a slow clock', -40, 0],
] as const)
  test(`${what} needs no operator`, async (context) => {
    const { daemon, setOffset } = await start(context, from);
    const review = await Review.ready(daemon);
    const ada = await review.member('reviewer');
    const accepted = daemon.logged('clock-step-accepted');
    setOffset(to);
    const { stamp } = await body(ada.post(`${review.session()}/save`, review.body({ participants: 1 })));
    assertDatedNow(stamp, to);
    await accepted;
  });

test("a large step that lasts is accepted, unless MongoDB's clock contradicts it", async (context) => {
  const { daemon, setOffset } = await start(context);
  const review = await Review.ready(daemon);
  const ada = await review.member('reviewer');
  const save = () => ada.post(`${review.session()}/save`, review.body({ participants: 1 }));
  const judged = daemon.logged(onMongoDB ? 'clock-step-rejected' : 'clock-step-accepted');
  const unready = onMongoDB && daemon.logged('not-ready', ({ reason }) => reason === 'clock-step');
  setOffset(300); // less than the ten minutes that a heartbeat notices
  const reply = await save();
  await Promise.all([judged, unready]);
  if (!onMongoDB) return assertDatedNow(reply.json.stamp, 300);

  assert.equal(reply.problem.outcome, 'ClockDrift');
  assert.equal(Math.round(await metric(daemon, 'evidenced_clock_step_seconds')), 300);
  await body(ada.get(review.path));
  setOffset(0);
  assertDatedNow((await body(save())).stamp);
});
