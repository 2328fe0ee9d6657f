// Holding and activating an upgrade. The tests with a real release are in upgrade/.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { asOperator } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { dump, load } from './support/dump.js';
import { ctl, dataOf, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { floor, level, onMongoDB, stop, unusedDatabase, upgradeOf } from './support/upgrade.js';

const active = { activated: true, storeLevel: level, supportedLevel: level, heldAt: null, olderDaemons: [] };

async function start(context: TestContext, options: Record<string, string> = {}): Promise<Daemon> {
  const daemon = await Daemon.start(options);
  context.after(() => daemon.done());
  return daemon;
}

async function metric({ admin }: Daemon, name: string): Promise<number> {
  const text = await (await fetch(`${admin}/metrics`)).text();
  return Number(new RegExp(`^evidenced_${name} (.*)$`, 'm').exec(text)![1]);
}

test('a new store is activated, and cannot be held any more', async (context) => {
  const daemon = await start(context);
  assert.deepEqual(await upgradeOf(daemon), active);
  assert.equal((await asOperator(daemon, 'POST', '/v1/operator/upgrade/hold')).json.outcome, 'AlreadyDecided');
  assert.equal(await metric(daemon, 'store_level'), level);
  assert.equal(await metric(daemon, 'activation_held_timestamp_seconds'), 0);
});

test('a hold outlasts a start without the option, and only the operator ends it', async (context) => {
  const daemon = await start(context, { activation: 'hold' });
  const held = await upgradeOf(daemon);
  assert.deepEqual(held, { ...active, activated: false, storeLevel: floor, heldAt: held.heldAt });
  await stop(daemon);
  await daemon.restart({}, { activation: 'automatic', 'activation-delay-seconds': '0' });
  assert.deepEqual(await body(asOperator(daemon, 'POST', '/v1/operator/upgrade/hold')), held);
  assert.equal(await metric(daemon, 'store_level'), floor);
  assert.equal(await metric(daemon, 'supported_level'), level);
  assert.ok(
    Math.abs((await metric(daemon, 'activation_held_timestamp_seconds')) - Date.parse(held.heldAt!) / 1000) < 1,
  );

  const { admin } = await Review.create(daemon);
  await admin.refused('NotFound', 'GET', '/v1/server/upgrade');
  await admin.refused('NotFound', 'POST', '/v1/operator/upgrade/activation');
  const logged = daemon.logged('upgrade-activated');
  assert.deepEqual(await body(asOperator(daemon, 'POST', '/v1/operator/upgrade/activation')), active);
  await logged;
  assert.equal(await metric(daemon, 'activation_held_timestamp_seconds'), 0);

  await daemon.kill();
  await daemon.restart();
  assert.deepEqual(await upgradeOf(daemon), active);
});

test('a dump of an activated server is loaded only after the activation', async (context) => {
  const file = dump(await Review.ready(await start(context)));
  const daemon = await start(context, { activation: 'hold' });
  assert.match(load(daemon, file, 3), /upgrade is activated/);
  await Promise.all([daemon.logged('upgrade-activated'), ctl(['upgrade', 'activate', '--control', daemon.control])]);
  load(daemon, file);
});

test('a restore brings back the level and the hold of its backup', { skip: onMongoDB }, async (context) => {
  const daemon = await start(context, { activation: 'hold' });
  const held = await upgradeOf(daemon);
  ctl(['backup', `${dataOf(daemon)}/held`, '--control', daemon.control]);
  ctl(['upgrade', 'activate', '--control', daemon.control]);
  ctl(['backup', `${dataOf(daemon)}/active`, '--control', daemon.control]);
  for (const [backup, expected] of Object.entries({ held, active })) {
    await stop(daemon);
    rmSync(`${dataOf(daemon)}/before`, { recursive: true, force: true });
    restore(daemon, backup);
    await daemon.restart({}, { activation: 'automatic' });
    assert.deepEqual(await upgradeOf(daemon), expected);
  }
});

for (const activation of ['hold', 'automatic']) {
  test(`a move to MongoDB keeps the level (${activation})`, { skip: !onMongoDB }, async (context) => {
    const daemon = await start(context, { store: 'embedded', activation });
    const before = await upgradeOf(daemon);
    const store = unusedDatabase().store;
    await stop(daemon);
    ctl(['store', 'move', store, '--data', dataOf(daemon)]);
    await daemon.restart({}, { store, activation: 'automatic' });
    assert.deepEqual(await upgradeOf(daemon), before);
  });
}
