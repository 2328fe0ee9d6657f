// Going back to a release, with one daemon at a time. The activation ends that.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { activate } from '../support/activation.js';
import type { Daemon } from '../support/daemon.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { checked, confirmAccess, ctl, dataOf } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import {
  buildIndexes,
  compatible,
  floor,
  level,
  levelOf,
  onMongoDB,
  replace,
  since,
  stop,
  testUpgrade,
  unusedDatabase,
  upgrade,
  upgradeOf,
  verified,
} from '../support/upgrade.js';

async function assertShutOut(daemon: Daemon, released: string): Promise<void> {
  await stop(daemon);
  daemon.released = released;
  if (!onMongoDB) return assert.rejects(daemon.restart(), /written by a newer version/);
  await Promise.all([daemon.restart(), daemon.logged('instance-too-old')]);
}

async function save(review: Review): Promise<void> {
  const reviewer = await review.member('reviewer');
  await body(reviewer.post(`${review.session()}/save`, review.body({ participants: 1 })));
}

const run = (released: string, ...flags: string[]) =>
  execFileSync(join(released, 'evidenced'), flags, { encoding: 'utf8', env: {}, stdio: 'pipe' });

testUpgrade(
  'a held store goes back and forth, until it is activated',
  { from: compatible },
  async ({ daemon, release }) => {
    const released = daemon.released!;
    const review = await Review.ready(daemon, 20);
    await upgrade(daemon);
    assert.equal((await upgradeOf(daemon)).storeLevel, levelOf(release));
    ctl(['upgrade', 'hold', '--control', daemon.control]);
    const held = await upgradeOf(daemon);
    await save(review);

    await replace(daemon, released);
    await review.addStudies([{ title: 'Added after going back' }]);
    assert.equal((await verified(review))['studies'], 21);

    await replace(daemon, null, { activation: 'automatic', 'activation-delay-seconds': '0' });
    assert.deepEqual(await upgradeOf(daemon), held);
    assert.equal((await verified(review))['versions'], 1);
    ctl(['upgrade', 'activate', '--control', daemon.control]);
    assert.equal((await verified(review))['studies'], 21);
    await assertShutOut(daemon, released);
  },
);

testUpgrade('without a hold, the store is activated after the delay', {}, async ({ daemon, isReplay }) => {
  const released = daemon.released!;
  const review = await Review.ready(daemon, 3);
  await upgrade(daemon);
  assert.equal((await upgradeOf(daemon)).activated, false);
  await replace(daemon, null, { 'activation-delay-seconds': '0' });
  assert.equal((await upgradeOf(daemon)).storeLevel, level);
  assert.equal((await verified(review))['studies'], 3);
  if (!isReplay) await assertShutOut(daemon, released);
});

testUpgrade(
  'the release loads a dump that was made before the activation',
  { from: compatible },
  async ({ daemon }) => {
    const released = daemon.released!;
    const review = await Review.ready(daemon, 3);
    await upgrade(daemon);
    await save(review);
    const file = dump(review);
    await replace(daemon, released);
    deleteProject(review);
    load(daemon, file, 0, '--keep-members');
    assert.equal((await verified(review))['studies'], 3);
  },
);

testUpgrade(
  'the release restores a backup that was made before the activation, and no later one',
  { from: compatible, skip: onMongoDB },
  async ({ daemon }) => {
    const released = daemon.released!;
    const data = dataOf(daemon);
    const review = await Review.ready(daemon, 3);
    await upgrade(daemon);
    await save(review);
    ctl(['backup', `${data}/pending`, '--control', daemon.control]);
    ctl(['upgrade', 'activate', '--control', daemon.control]);
    ctl(['backup', `${data}/active`, '--control', daemon.control]);
    await stop(daemon);
    rmSync(`${data}/store`, { recursive: true });

    assert.throws(() => run(released, '--restore', `${data}/active`, '--data', data), /newer version/);
    assert.equal(run(released, '--check-backup', `${data}/pending`), 'The backup is whole.\n');
    run(released, '--restore', `${data}/pending`, '--data', data);
    daemon.released = released;
    await daemon.restart();
    confirmAccess(daemon);
    assert.equal((await checked(review)).findings, 0);
  },
);

testUpgrade(
  'a store that was never activated rises to the floor, and keeps its hold',
  { from: since('0.7.0'), held: true },
  async ({ daemon, release }) => {
    const released = daemon.released!;
    const review = await Review.ready(daemon, 3);
    const { heldAt } = await upgradeOf(daemon);
    await stop(daemon);
    if (onMongoDB) buildIndexes(daemon);
    daemon.released = null;
    await daemon.restart({}, { activation: 'automatic', 'activation-delay-seconds': '0' });
    const held = { activated: false, storeLevel: floor, supportedLevel: level, heldAt, olderDaemons: [] };
    assert.deepEqual(await upgradeOf(daemon), held);
    await save(review);

    if (!compatible.includes(release)) return;
    await replace(daemon, released);
    assert.equal((await upgradeOf(daemon)).storeLevel, floor);
    assert.equal((await verified(review))['versions'], 1);
  },
);

testUpgrade('responses give the level of the store', { from: compatible }, async ({ daemon, release }) => {
  const { admin, path } = await Review.create(daemon);
  const stated = async () => Number((await admin.get(path)).headers.get('store-level'));
  await upgrade(daemon);
  assert.equal(await stated(), levelOf(release));
  await activate(daemon);
  assert.equal(await stated(), level);
});

// It refuses a store with any collection that it does not know.
testUpgrade(
  'the release moves an embedded store that was not activated',
  { from: compatible, skip: !onMongoDB },
  async ({ daemon }) => {
    const released = daemon.released!;
    const { store } = unusedDatabase();
    await replace(daemon, null, { store: 'embedded', activation: 'hold' });
    const review = await Review.ready(daemon, 3);
    await save(review);
    await stop(daemon);
    assert.match(run(released, '--move-store', '--store', store, '--data', dataOf(daemon)), /The store was moved/);
    daemon.released = released;
    await daemon.restart({}, { store });
    assert.equal((await verified(review))['studies'], 3);
  },
);
