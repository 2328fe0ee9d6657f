// Built-in sign-in. Expiry is in tests/command/test_sign_in.c, and mail in mail.test.ts.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { Browser, operatorLink, ORIGIN, secretOf } from './support/browser.js';
import { asOperator, Caller } from './support/caller.js';
import { exampleOf, operations } from './support/contract.js';
import { Daemon } from './support/daemon.js';
import { confirmAccess, ctl, dataOf, restore } from './support/integrity.js';
import { body } from './support/screening.js';
import { refused, start, startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const anonymous = operations.filter(({ path, operation }) => path.startsWith('/v1/') && 'security' in operation);
const DEAD_LINK = /has been used, has expired or was revoked/;

test('on a host without a provider, the first link leads to a project, and it works once', async (context) => {
  const daemon = await start(context, { 'token-jwks': '', 'token-issuer': '', 'token-audience': '' });
  const printLink = () => ctl(['sign-in-link', '--control', daemon.control]).trim();
  const [replaced, link] = [printLink(), printLink()],
    ada = new Browser(daemon);
  assert.match(link, /^https:\/\/reviews\.test\/app\/#\/sign-in\/[0-9a-f-]{36}\.[0-9a-f]{32}$/);
  await refused(ada.useLink(secretOf(replaced)), DEAD_LINK);
  assert.equal((await ada.fetchToken()).status, 401);
  const preview = await body(ada.ask('POST', '/v1/sign-in/preview', { secret: secretOf(link) }));
  assert.match(
    (await ada.useLink(secretOf(link))).headers.get('set-cookie')!,
    /^__Host-evidenced-session=[^;]+; Path=\/; Max-Age=31536000; HttpOnly; SameSite=Strict; Secure$/,
  );
  assert.equal((await ada.ask('GET', '/v1/me')).status, 401, 'the cookie alone opens nothing');
  await body(ada.fetchToken());
  assert.equal(ada.id, preview.investigatorId);
  await body(ada.ask('POST', '/v1/projects', { name: 'Asthma' }));
  await refused(new Browser(daemon).useLink(secretOf(link)), DEAD_LINK);
  await refused(new Browser(daemon).useLink(ada.cookie.split('=')[1]!), DEAD_LINK);

  await stop(daemon);
  await daemon.restart();
  await body(ada.ask('GET', '/v1/me'));
  await body(ada.fetchToken());
  assert.equal((await Browser.signedIn(daemon, secretOf(printLink()))).id, ada.id);
  assert.notEqual((await Browser.signedIn(daemon, await operatorLink(daemon, { newAccount: true }))).id, ada.id);
});

test('an invitation creates an account, and its administrator cannot sign in to it', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context),
    secret = await invite(),
    bob = new Browser(daemon);
  await body(signUp(bob, secret));
  await body(bob.fetchToken());
  assert.deepEqual(
    (await body(bob.ask('GET', '/v1/projects'))).items.map((item: any) => item.roles),
    [['reviewer']],
  );
  assert.equal((await body(bob.ask('GET', '/v1/me'))).canCreateProjects, false);
  const members = await body(asOperator(daemon, 'GET', `${project}/members`));
  assert.deepEqual(members.items.map((item: any) => item.investigatorId).sort(), [ada.id, bob.id].sort());
  const audit = await ada.ask('GET', `${project}/audit-log`);
  assert.ok(
    audit.text.includes('SignUp') && !audit.text.includes(secret) && !audit.text.includes('Phone of Bob'),
    audit.text,
  );

  await refused(signUp(new Browser(daemon), secret), /already been used/);
  assert.equal((await ada.ask('POST', '/v1/operator/sign-in-links', { investigatorId: bob.id })).status, 404);
  await refused(new Browser(daemon).useLink((await ada.deviceLink()).replace(ada.id, bob.id)), DEAD_LINK);
  const [session] = (await body(bob.ask('GET', '/v1/me/sign-in'))).sessions;
  assert.equal((await ada.ask('DELETE', `/v1/me/sign-in/sessions/${session.id}`)).status, 404);
  const forged = new Browser(daemon);
  forged.cookie = ada.cookie.replace(ada.id, bob.id);
  assert.equal((await forged.fetchToken()).status, 401);
  forged.cookie = bob.cookie;
  assert.notEqual((await body(signUp(forged, await invite()))).investigatorId, bob.id);

  assert.equal(
    (await asOperator(daemon, 'POST', '/v1/operator/sign-in-links', { investigatorId: randomUUID() })).status,
    404,
  );
  const again = await Browser.signedIn(
    daemon,
    await operatorLink(daemon, { investigatorId: bob.id, canCreateProjects: true }),
  );
  assert.deepEqual([again.id, (await body(again.ask('GET', '/v1/me'))).canCreateProjects], [bob.id, true]);
});

test('people revoke their links and end their sessions, and erasure ends all', async (context) => {
  const { daemon, ada } = await startTeam(context),
    revoked = await ada.deviceLink();
  await body(ada.ask('DELETE', '/v1/me/sign-in/links'));
  await refused(new Browser(daemon).useLink(revoked), DEAD_LINK);

  const lost = await Browser.signedIn(daemon, await ada.deviceLink()),
    madeThere = await lost.deviceLink();
  const { sessions } = await body(ada.ask('GET', '/v1/me/sign-in'));
  assert.deepEqual(
    sessions.map((one: any) => [one.device, one.current]),
    [
      ['Firefox on Linux', true],
      ['Firefox on Linux', false],
    ],
  );
  await body(ada.ask('DELETE', `/v1/me/sign-in/sessions/${sessions[1].id}`));
  assert.equal((await lost.fetchToken()).status, 401);
  await refused(new Browser(daemon).useLink(madeThere), DEAD_LINK);
  await refused(lost.ask('POST', '/v1/me/sign-in/links'), /was signed out/); // with its last token
  await refused(lost.ask('DELETE', `/v1/me/sign-in/sessions/${sessions[0].id}`), /was signed out/);

  const open = await ada.deviceLink();
  await body(asOperator(daemon, 'DELETE', `/v1/people/${ada.id}`));
  assert.equal((await ada.fetchToken()).status, 401);
  await refused(new Browser(daemon).useLink(open), DEAD_LINK);
});

test('a request from another site is refused, and uses nothing up', async (context) => {
  const daemon = await start(context, { 'allowed-origins': 'https://partner.test' });
  const ada = await Browser.signedIn(daemon, await operatorLink(daemon)),
    secret = await ada.deviceLink();
  for (const Origin of ['https://other.test', 'https://partner.test', `${ORIGIN}.other.test`, 'null', null]) {
    await refused(ada.ask('POST', '/v1/sign-in', { secret }, { Origin }), /only at https:\/\/reviews.test\/app/);
    for (const { path, operation } of anonymous) {
      const { text } = exampleOf(operation);
      await refused(
        ada.ask('POST', path.replace('{project}', randomUUID()), text && JSON.parse(text), { Origin }),
        /only at/,
      );
    }
  }
  await Browser.signedIn(daemon, secret);
});

test('requests are limited per client, as the proxy names it', async (context) => {
  const browser = new Browser(await start(context));
  const guess = async (from: string) =>
    (await browser.ask('POST', '/v1/sign-in', { secret: 'x' }, { 'X-Forwarded-For': from })).status;
  let tries = 0;
  while ((await guess(`198.51.100.${tries % 250}, 192.0.2.1`)) === 409) assert.ok(++tries < 1000);
  assert.ok(tries >= 60);
  assert.equal(await guess('192.0.2.2'), 409);
});

test('a token of a provider works beside it, but cannot be turned into a session', async (context) => {
  const carol = new Caller(await start(context));
  assert.deepEqual((await body(carol.get('/v1/me/sign-in'))).sessions, []);
  await refused(carol.ask('POST', '/v1/me/sign-in/links'), /signed in by a link/);
});

test('it is off by default, and needs https', async (context) => {
  const daemon = await start(context, { 'sign-in-url': '' });
  assert.match(ctl(['sign-in-link', '--control', daemon.control], 4), /sign-in-url/);
  assert.equal((await new Browser(daemon).fetchToken()).status, 404);
  for (const url of ['http://reviews.test', `${ORIGIN}/app`])
    await assert.rejects(Daemon.start({ 'sign-in-url': url }), /expected loopback, or an origin/);
});

test('a restore ends tokens, sessions, links and open invitations', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context),
    secret = await invite(),
    link = await ada.deviceLink();
  if (!onMongoDB) {
    ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
    await body(signUp(new Browser(daemon), secret));
    await Browser.signedIn(daemon, link);
  }
  await stop(daemon);
  if (onMongoDB) ctl(['store', 'restored', '--data', dataOf(daemon)], 0, { EVIDENCED_STORE: daemon.store });
  else restore(daemon, 'backup');
  await daemon.restart();
  if (onMongoDB) confirmAccess(daemon);
  assert.equal((await ada.ask('GET', '/v1/me')).status, 401);
  assert.equal((await ada.fetchToken()).status, 401);
  await refused(new Browser(daemon).useLink(link), DEAD_LINK);
  await refused(signUp(new Browser(daemon), secret), /revoked/);
  const back = await Browser.signedIn(daemon, await operatorLink(daemon));
  assert.deepEqual(
    (await body(back.ask('GET', `${project}/invitations`))).items.map((item: any) => item.state),
    ['revoked'],
  );
  assert.equal((await body(back.ask('GET', '/v1/me/sign-in'))).sessions.length, 1);
});

test('of simultaneous uses of one link, one succeeds; on MongoDB across two daemons', async (context) => {
  const { daemon, ada, invite, signUp } = await startTeam(context),
    other = onMongoDB ? await daemon.beside() : daemon;
  context.after(() => other === daemon || other.done());
  for (let round = 0; round < 5; round++) {
    const link = await ada.deviceLink(),
      secret = await invite();
    for (const use of [(browser: Browser) => browser.useLink(link), (browser: Browser) => signUp(browser, secret)]) {
      const browsers = [daemon, other, daemon, other].map((at) => new Browser(at));
      assert.deepEqual((await Promise.all(browsers.map(use))).map(({ status }) => status).sort(), [200, 409, 409, 409]);
      const winner = browsers.find(({ cookie }) => cookie !== '')!;
      winner.daemon = other;
      await body(winner.fetchToken());
      winner.daemon = daemon;
      await body(winner.ask('GET', '/v1/me'));
    }
  }
});
