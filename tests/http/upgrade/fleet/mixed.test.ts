// This build and a release on one MongoDB database.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { Review } from '../../support/review.js';
import { body as accepted } from '../../support/screening.js';
import {
  buildIndexes,
  incompatible,
  compatible,
  floor,
  levelOf,
  stop,
  testUpgrade,
  verified,
} from '../../support/upgrade.js';

function mongodb(database: string, command: object): any {
  const tool = join(process.env['EVIDENCED_BIN']!, 'tests/support/mongodb');
  return JSON.parse(execFileSync(tool, ['run', database, JSON.stringify(command)], { encoding: 'utf8' }));
}

const change = (review: Review, value: number, { versionId, answers }: any) =>
  review.body(
    {},
    { baseVersion: versionId, answers: [{ question: 'participants', value, baseRevision: answers[0].revision }] },
  );

testUpgrade('a Study that the release replaces keeps the fields it does not know', {}, async ({ daemon, database }) => {
  const review = await Review.ready(daemon);
  const reviewer = await review.member('reviewer');
  const study = () => mongodb(database, { find: 'study' }).cursor.firstBatch[0];
  const newer = { text: 'Åse', list: [1, { nested: true }] };
  mongodb(database, { update: 'study', updates: [{ q: {}, u: { $set: { newer } } }], writeConcern: { w: 'majority' } });
  const { version } = study();
  assert.equal((await reviewer.post(`${review.session()}/save`, review.body({ participants: 1 }))).status, 200);
  assert.equal(study().version, version + 1);
  assert.deepEqual(study().newer, newer);
});

testUpgrade(
  'a rolling upgrade keeps every Save and respects the writer floor',
  { from: incompatible },
  async ({ daemon: released, release, context }) => {
    const review = await Review.ready(released);
    const ada = await review.member('reviewer'),
      ben = await review.member('reviewer');
    buildIndexes(released);
    const current = await released.beside();
    context.after(() => current.done());
    const path = `${review.session()}/save`,
      body = review.body({ participants: 1 });

    const saved = await ada.post(path, body);
    assert.equal(saved.status, 200, saved.text);
    for (const caller of [ada, ben, review.admin]) caller.moveTo(current);
    assert.equal((await ada.get(review.session())).json.versionId, saved.json.versionId);

    const { status, headers, json } = await ben.post(path, body);
    assert.deepEqual([status, json.outcome, json.reason, json.retryable], [409, 'Refused', 'writerFloor', true]);
    assert.equal(headers.get('retry-after'), '5');
    await Promise.all([current.logged('instance-serving'), stop(released)]);
    await Promise.all([released.restart(), released.logged('instance-too-old')]);
    assert.equal((await fetch(`${released.admin}/readyz`)).status, 503);
    assert.equal((await ben.post(path, body)).status, 200);
    assert.equal((await verified(review))['versions'], 2);

    if (levelOf(release) >= 6) return; // it reads the heads of this build
    // The release, no longer ready, still serves the requests that reach it. It must not show a head that has moved on.
    const changed = await ada.post(path, change(review, 2, saved.json));
    assert.equal(changed.status, 200, changed.text);
    ada.moveTo(released);
    await ada.refused('StoreCorrupt', 'GET', review.session());
    assert.ok((await ada.post(path, change(review, 3, changed.json))).status >= 400);
    assert.equal((await verified(review))['versions'], 3);

    if (levelOf(release) >= 3) return;
    // This release knows no revision packs either, and must not show less.
    const baseVersion = (await ben.get(review.session())).json.versionId;
    const { versionId } = (
      await ben.post(`${review.session()}/complete`, review.body({ randomised: false }, { baseVersion }))
    ).json;
    for (const caller of [ben, review.admin]) caller.moveTo(released);
    for (const read of ['', `/versions/${versionId}`, `/versions/${versionId}/changes`]) {
      await ben.refused('StoreCorrupt', 'GET', review.session() + read);
    }
    const exported = await review.admin
      .get(`${review.path}/forms/${review.form}/exports/answers.csv`)
      .catch(() => null);
    assert.notEqual(exported?.status, 200); // null: the download was broken off
  },
);

testUpgrade(
  'the last release writes beside this build, and alone afterwards',
  { from: compatible },
  async ({ daemon: released, release, context }) => {
    assert.ok(levelOf(release) >= floor);
    const review = await Review.ready(released);
    const ada = await review.member('reviewer');
    const path = `${review.session()}/save`;
    let saved = await accepted(ada.post(path, review.body({ participants: 1 })));
    buildIndexes(released);
    const current = await released.beside();
    context.after(() => current.done());

    for (const [writer, other] of [
      [current, released],
      [released, current],
      [current, released],
    ] as const) {
      const request = change(review, saved.versionSeq + 1, saved);
      ada.moveTo(writer);
      saved = await accepted(ada.post(path, request));
      ada.moveTo(other);
      assert.equal((await ada.get(review.session())).json.versionId, saved.versionId);
      await ada.refused('StaleBase', 'POST', path, { body: request });
      assert.equal((await fetch(`${other.admin}/readyz`)).status, 200);
    }

    await stop(current);
    await stop(released);
    await released.restart();
    await accepted(ada.post(path, change(review, 5, saved)));
    assert.equal((await verified(review))['versions'], 5);
  },
);
