// A backup must not give back access that was taken away after it.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { until } from './locks/cluster.js';
import { Browser, operatorLink } from './support/browser.js';
import { asOperator, type Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { confirmAccess, ctl, dataOf, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { refused, startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const embedded = { skip: onMongoDB && 'backups are of the embedded store' };
const control = (daemon: Daemon, ...words: string[]) => ctl([...words, '--control', daemon.control]);
const backUp = (daemon: Daemon) => control(daemon, 'backup', `${dataOf(daemon)}/backup`);
const recordRestore = (daemon: Daemon, ...flags: string[]) =>
  ctl(['store', 'restored', '--data', dataOf(daemon), ...flags], 0, { EVIDENCED_STORE: daemon.store });
const recordDrill = (daemon: Daemon) =>
  ctl(['store', 'restored', '--data', dataOf(daemon)], 0, {
    EVIDENCED_STORE: daemon.store,
    EVIDENCED_RESTORED_ACCESS: 'open',
  });
const HELD = /Only the operator is served until you confirm/,
  CONFIRMATION = '/v1/operator/access-confirmation',
  NIL = '00000000-0000-0000-0000-000000000000';

const metricsInclude = (daemon: Daemon, lines: string, patience = {}) =>
  until(lines, async () => (await (await fetch(`${daemon.admin}/metrics`)).text()).includes(lines), patience);
const unconfirmedIs = (daemon: Daemon, { held, open }) =>
  metricsInclude(
    daemon,
    `evidenced_restore_unconfirmed{access="held"} ${held}\nevidenced_restore_unconfirmed{access="open"} ${open}\n`,
  );

/** Puts another file in its place. */
function replace(path: string, content: string): void {
  writeFileSync(`${path}.new`, content);
  renameSync(`${path}.new`, path);
}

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

test('a password that was replaced after the backup does not work again', embedded, async (context) => {
  const { daemon, invite, signUp } = await startTeam(context);
  const password = 'correct horse battery';
  const signIn = (signInName: string) =>
    new Browser(daemon).ask('POST', '/v1/sign-in/password', { signInName, password });
  const join = async (signInName: string) => {
    const browser = new Browser(daemon);
    const { investigatorId } = await body(signUp(browser, await invite(), { name: signInName, signInName, password }));
    await body(browser.fetchToken());
    return { browser, signInName, id: investigatorId as string };
  };
  const [bob, eve] = [await join('bob'), await join('eve')];
  await join('kim');
  backUp(daemon);
  for (const { browser, signInName } of [bob, eve])
    await body(
      browser.ask('PUT', '/v1/me/sign-in/password', {
        signInName,
        password: `${password}!`,
        currentPassword: password,
      }),
    );
  control(daemon, 'person', 'disable', eve.id);
  await stop(daemon);

  assert.match(restore(daemon, 'backup'), /now disabled for that reason: 1\..*now cleared: 2\./s);
  await daemon.restart();
  await body(signIn('kim'));
  await refused(signIn('bob'), /password is wrong/);
  await Browser.signedIn(daemon, await operatorLink(daemon, { investigatorId: bob.id }));
  control(daemon, 'person', 'enable', eve.id);
  await refused(signIn('eve'), /password is wrong/);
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

for (const [situation, replaceLog] of [
  ['no access log', (log: string) => rmSync(log)],
  ['the empty log of a new installation', (log: string) => replace(log, '')],
] as const)
  test(`after a restore with ${situation}, nobody gets in until the operator confirms`, embedded, async (context) => {
    const { daemon, review, statuses } = await startReview(context);
    const [kept, gone] = [await review.member('reviewer'), await review.member('reviewer')];
    backUp(daemon);
    control(daemon, 'person', 'disable', gone.id);
    await stop(daemon);

    replaceLog(`${dataOf(daemon)}/access-losses`);
    assert.match(restore(daemon, 'backup'), HELD);
    await daemon.restart();
    await stop(daemon);
    await daemon.restart();
    assert.deepEqual(await statuses(review.admin, kept, gone), [503, 503, 503]);
    await unconfirmedIs(daemon, { held: 1, open: 0 });
    assert.match((await gone.get('/v1/projects')).problem.detail, /restored from a backup.*access confirm/);
    assert.equal((await review.admin.ask('POST', CONFIRMATION)).status, 404);

    control(daemon, 'person', 'disable', gone.id);
    assert.deepEqual(await body(asOperator(daemon, 'POST', CONFIRMATION)), { wasHeld: true, wasUnconfirmed: true });
    assert.deepEqual(await statuses(kept, gone), [200, 401]);
    await stop(daemon);
    await daemon.restart();
    assert.deepEqual(await statuses(kept, gone), [200, 401]);
  });

test('a drill with open access gets a warning, a serving daemon and a metric', async (context) => {
  const { daemon, review, statuses } = await startReview(context);
  const member = await review.member('reviewer');
  await unconfirmedIs(daemon, { held: 0, open: 0 });
  await stop(daemon);

  assert.match(recordDrill(daemon), /Warning: It is not known who else lost access.*access confirm/);
  await daemon.restart();
  await stop(daemon);
  await daemon.restart();
  assert.deepEqual(await statuses(member), [200]);
  await unconfirmedIs(daemon, { held: 0, open: 1 });

  assert.deepEqual(await body(asOperator(daemon, 'POST', CONFIRMATION)), { wasHeld: false, wasUnconfirmed: true });
  await unconfirmedIs(daemon, { held: 0, open: 0 });
  assert.deepEqual(await body(asOperator(daemon, 'POST', CONFIRMATION)), { wasHeld: false, wasUnconfirmed: false });
});

test('the metric does not wait for a round of integrity checks', async (context) => {
  const PROJECTS = 301; // four pages, so the next round is four minutes away
  const { daemon, review } = await startReview(context);
  for (let count = 1; count < PROJECTS; count++) await body(review.admin.post('/v1/projects', { name: 'P' }));
  await stop(daemon);
  recordRestore(daemon);
  await daemon.restart();
  await unconfirmedIs(daemon, { held: 1, open: 0 });
  // Only set-up. It takes as long as the machine needs, and frequent scrapes would slow it down.
  await metricsInclude(daemon, `evidenced_integrity_projects{state="passed"} ${PROJECTS}\n`, {
    limitMs: Infinity,
    everyMs: 1000,
  });

  await body(asOperator(daemon, 'POST', CONFIRMATION));
  await unconfirmedIs(daemon, { held: 0, open: 0 });
});

test('a later restore with open access does not end a hold', async (context) => {
  const { daemon, review, statuses } = await startReview(context);
  await stop(daemon);
  recordRestore(daemon, '--hold-access');

  assert.match(recordDrill(daemon), HELD);
  await daemon.restart();
  assert.deepEqual(await statuses(review.admin), [503]);
});

test('no daemon starts on an interrupted restore, so that it can be repeated', embedded, async (context) => {
  const { daemon, review, statuses } = await startReview(context);
  const data = dataOf(daemon);
  backUp(daemon);
  await stop(daemon);
  renameSync(`${data}/store`, `${data}/store.restoring`);

  await assert.rejects(daemon.restart(), /A restore into this data directory did not finish/);
  ctl(['restore', `${data}/backup`, '--data', data]);
  await daemon.restart();
  assert.deepEqual(await statuses(review.admin), [200]);
});

test('a hold stops passwords too, but not the operator from making a link', async (context) => {
  const { daemon, invite, signUp } = await startTeam(context);
  const login = { signInName: 'bob', password: 'correct horse battery' };
  const signIn = () => new Browser(daemon).ask('POST', '/v1/sign-in/password', login);
  await body(signUp(new Browser(daemon), await invite(), { name: 'Bob', ...login }));
  await stop(daemon);

  assert.match(recordRestore(daemon), HELD);
  await daemon.restart();
  assert.equal((await signIn()).status, 503);
  const link = await operatorLink(daemon);
  confirmAccess(daemon);
  await body(signIn());
  await Browser.signedIn(daemon, link);
});

test('a copy of the access log is applied, but may be out of date', embedded, async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [kept, removed] = [await review.member('reviewer'), await review.member('reviewer')];
  const log = `${dataOf(daemon)}/access-losses`;
  backUp(daemon);
  await setRoles(removed, []);
  await stop(daemon);

  replace(log, readFileSync(log, 'utf8'));
  assert.match(restore(daemon, 'backup'), /now disabled for that reason: 1\..*until you confirm/s);
  await daemon.restart();
  confirmAccess(daemon);
  assert.deepEqual(await statuses(kept, removed), [200, 401]);
});

test('a restore into another directory finds the log above its backup', embedded, async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [kept, removed] = [await review.member('reviewer'), await review.member('reviewer')];
  const data = `${dataOf(daemon)}/../copy`;
  backUp(daemon);
  await setRoles(removed, []);
  await stop(daemon);

  assert.doesNotMatch(ctl(['restore', `${dataOf(daemon)}/backup`, '--data', data]), /until you confirm/);
  await daemon.restart({}, { data });
  assert.deepEqual(await statuses(kept, removed), [200, 401]);
});

test('a start reads only the lines that the store has not been compared with', async (context) => {
  const { daemon, review, statuses } = await startReview(context);
  const [first, second] = [await review.member('reviewer'), await review.member('reviewer')];
  const log = `${dataOf(daemon)}/access-losses`;
  const loss = ({ id }: Caller) => `\n7fffffffffffffff disabled ${id} ${NIL} ${NIL}`;
  await stop(daemon);
  appendFileSync(log, '\n'.padEnd(loss(first).length));
  await daemon.restart();
  await stop(daemon);

  writeFileSync(log, loss(first) + loss(second)); // the first takes the place of what was read
  await daemon.restart();
  assert.deepEqual(await statuses(first, second), [200, 401]);
});

test('a store that has every change disables nobody', async (context) => {
  const { daemon, review, setRoles, statuses } = await startReview(context);
  const [demoted, enabled] = [await review.member('reconciler'), await review.member('reviewer')];
  await setRoles(demoted, ['reviewer']);
  control(daemon, 'person', 'disable', enabled.id);
  control(daemon, 'person', 'enable', enabled.id);
  await stop(daemon);

  assert.doesNotMatch(recordRestore(daemon), /now disabled/);
  await daemon.restart();
  confirmAccess(daemon);
  assert.deepEqual(await statuses(demoted, enabled), [200, 200]);
});
