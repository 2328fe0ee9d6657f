// The backup that the embedded store makes before it raises an old format.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, statSync, utimesSync } from 'node:fs';
import type { Daemon } from '../support/daemon.js';
import { assertPurged, deleteProject, erasePerson, reviewWithSecrets } from '../support/erasure.js';
import { assertHolds, pdf, upload } from '../support/full_texts.js';
import { confirmAccess, ctl, dataOf, restore } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { compatible, onMongoDB, stop, testUpgrade, upgrade, upgradeOf, verified, floor } from '../support/upgrade.js';

const CHECKPOINT = 'upgrade-checkpoint';
const WEEK_MS = 7 * 24 * 3600 * 1000;
const checkpointOf = (daemon: Daemon) => `${dataOf(daemon)}/${CHECKPOINT}`;
const checkpointsOf = (daemon: Daemon) => readdirSync(dataOf(daemon)).filter((name) => name.startsWith(CHECKPOINT));
const isWhole = (daemon: Daemon) => ctl(['store', 'check', checkpointOf(daemon)]).includes('The backup is whole');

async function killAt(daemon: Daemon, point: string): Promise<void> {
  await assert.rejects(daemon.restart({ EVIDENCED_CRASH_AT: point }), point);
  assert.equal(await daemon.ended(), 'SIGKILL');
}

testUpgrade(
  'a store opens through a kill at each step, and its checkpoint restores',
  { from: ['0.3.0'], skip: onMongoDB, timeout: 120_000 },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 3);
    const ada = await review.member('reviewer');
    const files = [pdf(200_000), pdf(10)];
    for (const bytes of files) await body(upload(review, review.admin, review.studies[0]!, bytes));
    await body(ada.post(`${review.session()}/save`, review.body({ participants: 1 })));
    await daemon.kill();
    daemon.released = null;
    async function assertOldWork(): Promise<void> {
      await assertHolds(review, review.studies[0]!, ...files);
      const { studies, versions } = await verified(review);
      assert.deepEqual([studies, versions], [3, 1]);
    }

    await killAt(daemon, 'checkpoint-copied');
    assert.deepEqual(checkpointsOf(daemon), [`${CHECKPOINT}.tmp`]);
    await killAt(daemon, 'checkpoint-made');
    assert.deepEqual(checkpointsOf(daemon), [CHECKPOINT]);
    await killAt(daemon, 'checkpoint-retired'); // the format is still old, so this start replaces it
    assert.deepEqual(checkpointsOf(daemon), [`${CHECKPOINT}.tmp`]);
    await killAt(daemon, 'format-raised');
    const made = statSync(`${checkpointOf(daemon)}/CURRENT`).ino;
    for (const point of ['commit-before', 'commit-after', 'commit-after', 'index-written']) await killAt(daemon, point);

    const [, { directory }] = await Promise.all([daemon.restart(), daemon.logged('checkpoint-kept')]);
    assert.equal(directory, checkpointOf(daemon));
    assert.equal(statSync(`${checkpointOf(daemon)}/CURRENT`).ino, made, 'later starts keep it');
    assert.equal((await upgradeOf(daemon)).storeLevel, floor);
    await assertOldWork();
    await review.addStudies([{ title: 'Added after the upgrade' }]);
    await stop(daemon);

    assert.ok(isWhole(daemon));
    restore(daemon, CHECKPOINT);
    await daemon.restart();
    confirmAccess(daemon);
    await assertOldWork();
  },
);

testUpgrade(
  'the checkpoint outlasts a backup, and is deleted after seven days',
  { from: ['0.8.0'], skip: onMongoDB },
  async ({ daemon }) => {
    await Review.ready(daemon, 1);
    await upgrade(daemon);
    ctl(['backup', `${dataOf(daemon)}/nightly`, '--control', daemon.control]);
    await stop(daemon);
    assert.ok(isWhole(daemon));

    const dated = `${checkpointOf(daemon)}/CURRENT`;
    const [, kept] = await Promise.all([daemon.restart(), daemon.logged('checkpoint-kept')]);
    const madeAt = statSync(dated).mtimeMs;
    assert.ok(Math.abs(Date.parse(kept['delete_at'] as string) - madeAt - WEEK_MS) < 1000);
    await stop(daemon);

    utimesSync(dated, new Date(madeAt - WEEK_MS), new Date(madeAt - WEEK_MS));
    await Promise.all([daemon.restart(), daemon.logged('checkpoint-deleted')]);
    assert.deepEqual(checkpointsOf(daemon), []);
  },
);

testUpgrade('an erasure deletes the checkpoint', { from: ['0.8.0'], skip: onMongoDB }, async ({ daemon }) => {
  const review = await reviewWithSecrets(daemon);
  await upgrade(daemon);
  await Promise.all([daemon.logged('checkpoint-deleted'), erasePerson(review)]);
  assert.deepEqual(checkpointsOf(daemon), []);

  deleteProject(review);
  ctl(['store', 'purge', '--control', daemon.control]);
  assertPurged(daemon);
});

testUpgrade('a store that keeps its format gets none', { from: compatible, skip: onMongoDB }, async ({ daemon }) => {
  await Review.ready(daemon, 1);
  await upgrade(daemon);
  assert.ok(!existsSync(checkpointOf(daemon)));
});
