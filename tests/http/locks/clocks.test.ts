// The limit on clock skew between real daemons.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from '../support/daemon.js';
import { Review } from '../support/review.js';
import { stop } from '../support/upgrade.js';
import { until } from './cluster.js';

test('a daemon whose clock is off by seconds refuses writes only beside one with a better clock', async () => {
  const ahead = await Daemon.start({}, { EVIDENCED_CLOCK_OFFSET_MS: '20000' }),
    { admin, path, form } = await Review.ready(ahead);
  const readiness = async () => (await fetch(`${ahead.admin}/readyz`)).text();
  const write = async (daemon: Daemon) => {
    admin.moveTo(daemon);
    return (await admin.post(`${path}/stages`, { name: daemon.api, formId: form })).json.outcome ?? 'OK';
  };
  const right = await ahead.beside();
  await until('the skew to be noticed', async () => (await readiness()).includes('ClockDrift'));
  assert.equal(await write(ahead), 'ClockDrift');
  assert.equal((await admin.get(path)).status, 200);
  await until('the other daemon to write', async () => (await write(right)) === 'OK');
  right.signal('SIGTERM');
  await right.ended();
  await until('writes to resume', async () => (await write(ahead)) === 'OK');
  await right.done();
  await ahead.done();
});

test('a lone daemon that starts far ahead of the database writes nothing that would freeze a project', async () => {
  const daemon = await Daemon.start(),
    { admin, path, form } = await Review.ready(daemon);
  const write = async (name: string) =>
    (await admin.post(`${path}/stages`, { name, formId: form })).json.outcome ?? 'OK';
  await stop(daemon);
  await daemon.restart({ EVIDENCED_CLOCK_OFFSET_MS: `${30 * 60_000}` }); // the token lasts an hour
  assert.equal(await write('Ahead'), 'ClockDrift');
  await stop(daemon);
  await daemon.restart();
  assert.equal(await write('Right'), 'OK');
  await daemon.done();
});
