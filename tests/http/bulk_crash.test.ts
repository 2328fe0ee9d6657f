// SIGKILL in every phase of a bulk update. Its steps: plan 1-2, verify 3, lock 4-5, apply 6-7, effects 8, release 9-10.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { contents, fileOf, summaryOf } from './support/bulk.js';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { stop, verified } from './support/upgrade.js';

const STUDIES = 110;
let daemon: Daemon, review: Review;
before(async () => {
  daemon = await Daemon.start();
  review = await Review.create(daemon);
  await review.addStudies(Array.from({ length: STUDIES }, (_, i) => ({ title: 'Twin', customId: `${i}` })));
});
after(() => daemon.done());

const afterStep = (step: number) => `step-answered:${step}`;
// Each crash point applies to one start of the daemon. Without `restored` the update must commit.
const crashes: { when: string; points: string[]; restored?: number }[] = [
  { when: 'in planning, before the first lock, and in locking', points: [1, 2, 1].map(afterStep) },
  { when: 'inside an apply transaction', points: ['derived:8'], restored: 100 }, // the upload is the first transaction
  {
    when: 'between apply batches, in the rollback, and in its release',
    points: [6, 2, 2].map(afterStep),
    restored: 100,
  },
  { when: 'after the commit, and in the release', points: [7, 2].map(afterStep) },
];

for (const { when, points, restored } of crashes)
  test(`killed ${when}`, async () => {
    const original = await contents(review);
    const wanted = original.map((study, i) => ({
      ...study,
      customId: original[(i + 1) % STUDIES]!.customId,
      pdfRelativePath: `${newKey()}.pdf`,
    }));
    const lines = wanted.map((study) => `${study.id},${study.customId},${study.pdfRelativePath}\n`.repeat(5));
    const request = { ...fileOf(`studyId,customId,pdfRelativePath\n${lines.join('')}`), key: newKey() };
    const send = () => review.admin.finish(`${review.path}/bulk-updates`, request);
    await stop(daemon);
    for (const [start, point] of points.entries()) {
      // Recovery may reach its crash point before the daemon listens.
      await daemon.restart({ EVIDENCED_CRASH_AT: point }).catch(() => assert.ok(start > 0));
      if (start === 0) await assert.rejects(send());
      assert.equal(await daemon.ended(), 'SIGKILL');
    }
    await daemon.restart();
    const update = await summaryOf(send());
    assert.deepEqual(
      [update.status, update.reason, update.restored],
      restored === undefined ? ['succeeded', undefined, 0] : ['refused', 'interrupted', restored],
    );
    assert.deepEqual(await contents(review), restored === undefined ? wanted : original);
    await verified(review);
  });
