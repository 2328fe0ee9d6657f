// Passwords, and joining only once. What depends on time is in tests/command/test_sign_in.c.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { until } from './locks/cluster.js';
import { Browser, operatorLink } from './support/browser.js';
import { asOperator, Caller, type Reply } from './support/caller.js';
import type { Daemon } from './support/daemon.js';
import { confirmAccess, ctl, dataOf, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { refused, start, startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const PASSWORD = 'crème brûlée for two',
  OTHER = 'another long password',
  SET = '/v1/me/sign-in/password';
const WRONG = /name or the password is wrong/,
  ADA = { signInName: 'ada', password: PASSWORD };
const BOB = { name: 'Bob Müller', signInName: 'bob@example.org', password: PASSWORD };

/** `from` is only the address in the proxy's header. */
const signIn = (at: Daemon | Browser, signInName: string, password: string, from = '192.0.2.1') =>
  (at instanceof Browser ? at : new Browser(at)).ask(
    'POST',
    '/v1/sign-in/password',
    { signInName, password },
    { 'X-Forwarded-For': from },
  );
const errorOf = async (asked: Promise<Reply>) => (await asked).json.errors?.[0].code;

test('joining sets a password, which opens the same account elsewhere and is not in the audit log', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context),
    secret = await invite(),
    bob = new Browser(daemon);
  const state = async () => (await body(bob.ask('POST', `${project}/sign-up/preview`, { secret }))).state;
  await body(ada.ask('PUT', SET, ADA));
  const invalid = {
    shortPassword: { password: 'é'.repeat(14) },
    passwordIsName: { password: BOB.signInName },
    blank: { signInName: ' \u200b' },
    signInNameTaken: { signInName: 'ADA ' },
    weakSecret: { retrySecret: secret },
  };
  for (const [code, change] of Object.entries(invalid))
    assert.equal(await errorOf(signUp(bob, secret, { ...BOB, ...change })), code);
  assert.equal(await state(), 'pending');
  const receipt = await body(signUp(bob, secret, BOB));
  assert.equal(await state(), 'accepted');
  assert.deepEqual(await body(signIn(daemon, ' Bob@Example.org', PASSWORD.normalize('NFD'))), receipt);
  for (const wrong of [`${PASSWORD} `, '']) await refused(signIn(daemon, BOB.signInName, wrong), WRONG);
  assert.doesNotMatch(JSON.stringify(await body(ada.ask('GET', `${project}/audit-log`))), /for two|bob@|Müller/);

  await body(asOperator(daemon, 'DELETE', `/v1/people/${receipt.investigatorId}`));
  await refused(signIn(daemon, BOB.signInName, PASSWORD), WRONG);
  await body(signUp(new Browser(daemon), await invite(), BOB));
});

test('a repeated sign-up gives the same account, but only to its own browser', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context);
  for (const details of [BOB, { name: 'Cleo' }]) {
    const secret = await invite(),
      request = { ...details, retrySecret: randomUUID(), refuseNamesake: true },
      browser = new Browser(daemon);
    const [first, second] = await Promise.all([1, 2].map(() => body(signUp(new Browser(daemon), secret, request))));
    assert.deepEqual([second, await body(signUp(browser, secret, request))], [first, first]);
    for (const retrySecret of [randomUUID(), undefined])
      await refused(signUp(new Browser(daemon), secret, { ...request, retrySecret }), /sign in to that account/);
    await body(browser.fetchToken());
    const { sessions } = await body(browser.ask('GET', '/v1/me/sign-in'));
    assert.equal(sessions.length, 1);
    await body(browser.ask('DELETE', `/v1/me/sign-in/sessions/${sessions[0].id}`));
    await refused(signUp(browser, secret, request), /already been used/);
  }
  assert.equal((await body(ada.ask('GET', `${project}/members`))).items.length, 3);
});

test('a link whose response was lost works again, with the same rights, but only for its own browser', async (context) => {
  const { daemon, ada } = await startTeam(context),
    browser = new Browser(daemon),
    retrySecret = randomUUID();
  await body(ada.ask('PUT', SET, ADA));
  const links = [
    [() => ada.deviceLink(), true],
    [() => operatorLink(daemon), false],
  ] as const;
  for (const [newLink, needsCurrent] of links) {
    const secret = await newLink();
    const use = (by: Browser, change = {}) => by.ask('POST', '/v1/sign-in', { secret, retrySecret, ...change }),
      lost = new Browser(daemon);
    assert.deepEqual(await body(use(lost)), await body(use(browser)));
    assert.equal((await lost.fetchToken()).status, 401);
    for (const change of [
      { retrySecret: randomUUID() },
      { retrySecret: undefined },
      { secret: `${ada.id}.${'0'.repeat(32)}` },
    ])
      await refused(use(new Browser(daemon), change), /has been used/);
    await body(browser.fetchToken());
    const { sessions, needsCurrentPassword } = await body(browser.ask('GET', '/v1/me/sign-in'));
    assert.deepEqual([sessions.length, needsCurrentPassword ?? false], [2, needsCurrent]);
    await body(browser.ask('DELETE', `/v1/me/sign-in/sessions/${sessions.find((session: any) => session.current).id}`));
    await refused(use(browser), /has been used/);
  }
});

test('joining under a member’s name warns the person and the lead', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context),
    carol = new Caller(daemon),
    name = 'bob  muller';
  await body(signUp(new Browser(daemon), await invite(), { name: BOB.name }));
  const secret = await invite();
  await body(carol.ask('PUT', '/v1/me', { body: { name } }));
  assert.equal(await errorOf(carol.post(`${project}/join`, { secret })), 'namesake');
  assert.equal(await errorOf(signUp(new Browser(daemon), secret, { name })), 'namesake');
  const { investigatorId } = await body(signUp(new Browser(daemon), secret, { name, refuseNamesake: false }));
  await body(carol.post(`${project}/join`, { secret: await invite(), refuseNamesake: false }));
  const warned = async () =>
    (await body(ada.ask('GET', `${project}/inbox`))).items
      .filter((item: any) => item.namesake)
      .map((item: any) => item.subjectId);
  await until('both notices', async () => (await warned()).length >= 2);
  assert.deepEqual((await warned()).sort(), [investigatorId, carol.id].sort());
  ctl(['verify', '--project', project.split('/').at(-1)!, '--control', daemon.control]); // a finding blocks writes after a restore
});

test('a change needs the old password or a recovery link, and ends the other sessions', async (context) => {
  const { daemon, ada, project } = await startTeam(context),
    phone = await Browser.signedIn(daemon, await ada.deviceLink());
  await body(ada.ask('PUT', SET, ADA));
  const link = await ada.deviceLink(),
    change = { signInName: 'lovelace', password: OTHER, retrySecret: randomUUID() };
  for (const browser of [ada, phone]) await refused(browser.ask('PUT', SET, change), /current password is wrong/);
  for (let sent = 0; sent < 2; sent++) await body(phone.ask('PUT', SET, { ...change, currentPassword: PASSWORD }));
  assert.equal((await ada.fetchToken()).status, 401);
  await refused(new Browser(daemon).useLink(link), /revoked/);
  await refused(signIn(daemon, 'ada', OTHER), WRONG);
  await refused(signIn(daemon, 'lovelace', PASSWORD), WRONG);
  await body(signIn(daemon, 'lovelace', OTHER));

  const script = new Browser(daemon);
  script.token = (
    await body(
      phone.ask('POST', '/v1/me/tokens', {
        name: 'R',
        projectId: project.split('/').at(-1),
        expiresInDays: 1,
        readOnly: false,
      }),
    )
  ).token;
  await refused(script.ask('PUT', SET, { ...ADA, currentPassword: OTHER }), /personal token/);
  await body((await Browser.signedIn(daemon, await operatorLink(daemon))).ask('PUT', SET, ADA));
  assert.equal((await script.ask('GET', '/v1/me')).status, 401);
  assert.equal((await phone.fetchToken()).status, 401);
  await body(signIn(daemon, 'ada', PASSWORD));
});

test('only a live session sets a password, administers or changes its owner', async (context) => {
  const { daemon, ada, project } = await startTeam(context),
    lost = await Browser.signedIn(daemon, await ada.deviceLink());
  await body(ada.ask('DELETE', `/v1/me/sign-in/sessions/${(await body(lost.fetchToken())).sessionId}`));
  assert.equal((await new Browser(daemon).ask('PUT', SET, ADA)).status, 401);
  await refused(new Caller(daemon).ask('PUT', SET, { body: ADA }), /needs a browser/);
  assert.equal((await asOperator(daemon, 'PUT', SET, ADA)).status, 409);
  const requests: [string, string, object?][] = [
    ['PUT', SET, ADA],
    ['DELETE', `/v1/people/${ada.id}`],
    ['PUT', '/v1/me', { name: 'Eve' }],
    ['PUT', '/v1/me/mail', { enabled: true }],
    ['POST', `${project}/invitations`, { secret: randomUUID(), roles: ['admin'] }],
    ['POST', '/v1/projects', { name: 'Another' }],
    ['POST', `${project}/members`, { investigatorId: randomUUID(), roles: ['admin'] }],
  ];
  for (const request of requests) await refused(lost.ask(...request), /was signed out/);
  await body(ada.ask('DELETE', `/v1/people/${ada.id}`));
  for (const request of requests) await refused(ada.ask(...request), /was signed out/);
});

test('guesses are limited alike for known and unknown names, and lock nobody out; on MongoDB across two daemons', async (context) => {
  const { daemon, ada } = await startTeam(context),
    other = onMongoDB ? await daemon.beside() : daemon;
  context.after(() => other === daemon || other.done());
  await body(ada.ask('PUT', SET, ADA));
  for (const name of ['ada', 'nobody']) {
    const replies: Reply[] = [];
    for (let round = 0; round < 4; round++)
      replies.push(...(await Promise.all([daemon, other, daemon].map((at) => signIn(at, name, OTHER)))));
    assert.equal(replies.filter(({ problem }) => WRONG.test(problem.detail)).length, 10);
    await refused(signIn(other, name, PASSWORD), /Too many wrong passwords. Try again in \d minutes/);
  }
  await body(signIn(other, 'ada', PASSWORD, '192.0.2.2'));
  await body(ada.ask('DELETE', `/v1/me/sign-in/sessions/${(await body(ada.fetchToken())).sessionId}`));
  await body(signIn(ada, 'ada', PASSWORD)); // her own browser, at the stranger's address
});

// The hasher's queue is longer than there are workers, so it fills only if waiting sign-ins hold none.
test('a flood of sign-ins is shed, and Saves go on beside it', { timeout: 120_000 }, async (context) => {
  const daemon = await start(context, { workers: '8' }),
    review = await Review.ready(daemon, 10),
    reviewer = await review.member('reviewer');
  let sent = 0,
    isShed = false,
    isOver = false;
  const flood = Array.from({ length: 20 }, async () => {
    while (!isOver) {
      const { problem } = await signIn(daemon, `name ${++sent}`, OTHER, `2001:db8:${sent % 10_000}::1`);
      isShed ||= /Many people are signing in/.test(problem.detail);
    }
  });
  try {
    await until('a full queue', async () => isShed);
    for (const study of review.studies)
      await body(reviewer.post(`${review.session(study)}/save`, review.body({ participants: 1 })));
  } finally {
    isOver = true;
    await Promise.all(flood);
  }
});

test('a restore says that it keeps passwords and can clear them, and the operator can turn them off', async (context) => {
  const { daemon, ada, invite, signUp } = await startTeam(context),
    secret = await invite();
  const record = (...flags: string[]) =>
    ctl(['store', 'restored', '--data', dataOf(daemon), ...flags], 0, { EVIDENCED_STORE: daemon.store });
  await body(ada.ask('PUT', SET, ADA));
  await stop(daemon);
  await daemon.restart({}, { passwords: 'off' });
  for (const asked of [
    signIn(daemon, 'ada', PASSWORD),
    ada.ask('PUT', SET, ADA),
    signUp(new Browser(daemon), secret, BOB),
  ])
    await refused(asked, /passwords off/);
  await body(signUp(new Browser(daemon), secret));

  if (!onMongoDB) ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
  await stop(daemon);
  assert.match(onMongoDB ? record() : restore(daemon, 'backup'), /backup's passwords work again/);
  await daemon.restart();
  if (onMongoDB) confirmAccess(daemon);
  await body(signIn(daemon, 'ada', PASSWORD));
  await stop(daemon);
  assert.match(record('--clear-passwords'), /passwords were cleared/);
  record();
  await daemon.restart();
  confirmAccess(daemon);
  await refused(signIn(daemon, 'ada', PASSWORD), WRONG);
  await body((await Browser.signedIn(daemon, await operatorLink(daemon))).ask('PUT', SET, { ...ADA, password: OTHER }));
  await body(signIn(daemon, 'ada', OTHER));
});
