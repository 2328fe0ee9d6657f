// A backup must not give back access that was taken away after it.
import assert from 'node:assert/strict';
import { appendFileSync, renameSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { Browser } from './support/browser.js';
import type { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { refused, startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const embedded = { skip: onMongoDB && 'backups are of the embedded store' };
const control = (daemon: Daemon, ...words: string[]) => ctl([...words, '--control', daemon.control]);
const backUp = (daemon: Daemon) => control(daemon, 'backup', `${dataOf(daemon)}/backup`);

async function startReview(context: TestContext) {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.create(daemon);
  const setRoles = (member: Caller, roles: ('reviewer' | 'reconciler')[]) =>
    body(review.admin.post(`${review.path}/members`, { investigatorId: member.id, roles }));
  const statuses = (...members: Caller[]) =>
    Promise.all(members.map(async (member) => (await member.get(review.path)).status));
  return { daemon, review, setRoles, statuses };
}

test('a person who was disabled after the backup cannot sign in with the password in it', embedded, async (context) => {
  const { daemon, invite, signUp } = await startTeam(context);
  const login = { signInName: 'bob', password: 'correct horse battery' };
  const signIn = () => new Browser(daemon).ask('POST', '/v1/sign-in/password', login);
  const { investigatorId: bob } = await body(signUp(new Browser(daemon), await invite(), { name: 'Bob', ...login }));
  backUp(daemon);
  control(daemon, 'person', 'disable', bob);
  await stop(daemon);

  const said = restore(daemon, 'backup');
  assert.match(said, new RegExp(`The backup lacks this change of \\d{4}-\\S+: person ${bob} disabled\\n`));
  assert.match(said, /now disabled for that reason: 1\./);
  await daemon.restart();
  await refused(signIn(), /is disabled/);

  control(daemon, 'person', 'enable', bob);
  await stop(daemon);
  await daemon.restart();
  await body(signIn());
});

test('a restore names every loss after the backup, and disables nobody else', embedded, async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [early, removed, demoted, promoted, erased] = [
    await review.member('reconciler'),
    await review.member('reviewer'),
    await review.member('reconciler'),
    await review.member('reviewer'),
    await review.member('reviewer'),
  ];
  await body(erased.ask('PUT', '/v1/me', { body: { name: 'Eve' } }));
  await setRoles(early, ['reviewer']);
  backUp(daemon);
  await setRoles(removed, []);
  control(daemon, 'person', 'disable', removed.id, '--force');
  appendFileSync(`${dataOf(daemon)}/access-losses`, '\n0123 remov'); // cut by a full disk
  await setRoles(demoted, ['reviewer']);
  await setRoles(promoted, ['reviewer', 'reconciler']);
  control(daemon, 'person', 'erase', erased.id);
  await stop(daemon);

  const said = restore(daemon, 'backup');
  assert.deepEqual(said.match(/(?<=: person ).*/g), [
    `${removed.id} removed in project ${review.project}`,
    `${removed.id} disabled`,
    `${demoted.id} role-revoked in project ${review.project}`,
    `${erased.id} erased`,
  ]);
  assert.match(said, /now disabled for that reason: 3\./);
  await daemon.restart();
  assert.deepEqual(await statuses(early, removed, demoted, promoted, erased), [200, 401, 401, 200, 401]);
});

test('a restore without the access log says so, and the daemon that has it applies it', embedded, async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [kept, removed] = [await review.member('reviewer'), await review.member('reviewer')];
  const log = `${dataOf(daemon)}/access-losses`;
  backUp(daemon);
  await setRoles(removed, []);
  await stop(daemon);

  renameSync(log, `${log}.aside`);
  assert.match(restore(daemon, 'backup'), /it is not known who lost access after the backup/);
  renameSync(`${log}.aside`, log);
  await daemon.restart();
  assert.deepEqual(await statuses(kept, removed), [200, 401]);
});

test('a store that has every change disables nobody', async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [demoted, enabled] = [await review.member('reconciler'), await review.member('reviewer')];
  await setRoles(demoted, ['reviewer']);
  control(daemon, 'person', 'disable', enabled.id);
  control(daemon, 'person', 'enable', enabled.id);
  await stop(daemon);

  const said = ctl(['store', 'restored', '--data', dataOf(daemon)], 0, { EVIDENCED_STORE: daemon.store });
  assert.match(said, /The store has every loss of access/);
  await daemon.restart();
  assert.deepEqual(await statuses(demoted, enabled), [200, 200]);
});
