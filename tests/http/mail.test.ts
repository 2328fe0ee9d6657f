// Notices and sign-in links by mail, through a real SMTP server (aiosmtpd).
import assert from 'node:assert/strict';
import { createPrivateKey, randomUUID, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test, type TestContext } from 'node:test';
import { Browser, operatorLink, ORIGIN } from './support/browser.js';
import { asOperator, Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { metric } from './support/locks.js';
import { startMailServer, type MailServer } from './support/mail_server.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { trustedBySystem, withoutNamespaces } from './support/trust.js';

let server: MailServer, smtp: Record<string, string>, cert: string;
const received = () => server.received();
before(async () => {
  server = await startMailServer();
  ({ untrusted: smtp, cert } = server);
});
after(() => server.stop());

function withClaims(daemon: Daemon, token: string, claims: object): string {
  const [header, payload] = token.split('.'),
    jwk = JSON.parse(readFileSync(join(daemon.control, '../../key.json'), 'utf8'));
  const signed = `${header}.${Buffer.from(JSON.stringify({ ...JSON.parse(Buffer.from(payload!, 'base64url').toString()), ...claims })).toString('base64url')}`;
  return `${signed}.${sign(null, Buffer.from(signed), { key: createPrivateKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

async function setUp(context: TestContext, options: Record<string, string>, name?: string, programs?: string) {
  const daemon = await Daemon.start(options, {}, programs);
  context.after(() => daemon.done());
  const review = await Review.create(daemon, name),
    ada = await review.member('reviewer'),
    { stage } = await review.addForm();
  await review.addStudies([{ title: 'A study' }]);
  return {
    daemon,
    review,
    ada,
    prefer: (claims: object, enabled = true) =>
      ada.ask('PUT', '/v1/me/mail', { body: { enabled }, token: withClaims(daemon, ada.token, claims) }),
    openBatch: () => body(review.admin.post(`${review.path}/stages/${stage}/batches`, { planVersion: 0, count: 1 })),
  };
}

test('mail goes to the address in the token, and user text stays in the body', async (context) => {
  const name = 'Übersicht\r\nBcc: eve@example.org\r\n.\r\nQUIT';
  const { daemon, ada, prefer, openBatch } = await setUp(
    context,
    { ...smtp, 'smtp-ca-file': cert, 'sign-in-url': ORIGIN },
    name,
  );
  for (const claims of [
    {},
    { email: 'a@example.org\r\nBcc: eve' },
    { email: 'a@example.org,b@example.org' },
    { email: 'a@example.org', email_verified: false },
  ])
    assert.match((await prefer(claims)).problem.detail, /verified address/);
  await body(prefer({ email: 'ada@example.org', email_verified: true }));
  const [logged, mail] = await Promise.all([daemon.logged('mail-sent'), received(), openBatch()]);
  assert.deepEqual(
    [mail.to, mail.headers['Bcc'], mail.headers['Subject']],
    [['ada@example.org'], undefined, 'The work available to you in a stage has changed'],
  );
  assert.ok(mail.text.includes(name));
  assert.match(mail.text, new RegExp(`^${ORIGIN}/app/#/projects/[0-9a-f-]{36}/inbox$`, 'm'));
  assert.equal(mail.ehlo, 'example.org');
  assert.doesNotMatch(JSON.stringify(logged), /@/);
  assert.equal(await metric([daemon], 'evidenced_mail_attempts_total{result="sent"}'), 1);
  await body(prefer({}, false));
  assert.deepEqual(await body(ada.get('/v1/me/mail')), {
    available: true,
    enabled: false,
    address: null,
    sendsInvitations: true,
  });
  await body(prefer({ email: 'ada@example.org' }));
  for (const disabled of [true, false])
    await body(asOperator(daemon, 'POST', `/v1/server/people/${ada.id}/disabled`, { disabled }));
  assert.equal((await body(ada.get('/v1/me/mail'))).enabled, false);
  await body(prefer({ email: 'ada@example.org' }));
  await body(ada.ask('DELETE', `/v1/people/${ada.id}`));
  assert.equal((await body(ada.get('/v1/me/mail'))).address, null);
  daemon.signal('SIGTERM');
  assert.equal(await daemon.ended(), 0);
});

test('a reminder reaches the inbox and the mail once', async (context) => {
  const { review, ada, prefer } = await setUp(context, { ...smtp, 'smtp-ca-file': cert });
  await body(prefer({ email: 'ada@example.org' }));
  const remind = () => review.admin.post(`${review.path}/reminders`, { investigatorId: ada.id });
  const [mail, ...replies] = await Promise.all([received(), remind(), remind()]);
  assert.equal(mail.headers['Subject'], 'A lead of this review reminds you of your open work');
  assert.ok(replies.some(({ status }) => status === 200));
  assert.match((await remind()).problem.detail, /last 24 hours/);
  const { items } = await body(ada.get(`${review.path}/inbox`));
  assert.equal(items.filter(({ reminder }: { reminder?: boolean }) => reminder).length, 1);
});

test('the operator can set the link and the name in EHLO', async (context) => {
  const { prefer, openBatch } = await setUp(context, {
    ...smtp,
    'smtp-ca-file': cert,
    'console-url': 'https://example.org/r/',
    'smtp-client-name': 'r.example.org',
  });
  await body(prefer({ email: 'ada@example.org' }));
  const [mail] = await Promise.all([received(), openBatch()]);
  assert.ok(mail.text.includes('https://example.org/r/#/projects/'));
  assert.equal(mail.ehlo, 'r.example.org');
});

test('nothing is sent to a server whose certificate is not trusted', async (context) => {
  const { daemon, prefer, openBatch } = await setUp(context, smtp);
  await body(prefer({ email: 'ada@example.org' }));
  const [logged] = await Promise.all([daemon.logged('mail-failed'), openBatch()]);
  assert.match(JSON.stringify(logged), /certificate/);
});

test('a permanent refusal is not retried; a temporary one and a refused login are', async (context) => {
  const trusted = { ...smtp, 'smtp-ca-file': cert };
  const { daemon, prefer, openBatch } = await setUp(context, trusted);
  await body(prefer({ email: '550@example.org' }));
  const [abandoned] = await Promise.all([daemon.logged('mail-abandoned'), openBatch()]);
  assert.deepEqual([abandoned['attempt'], abandoned['smtp_status']], [1, 550]);
  for (const [email, user, status] of [
    ['450@example.org', 'sender', 450],
    ['ada@example.org', 'stranger', 535],
  ] as const) {
    const other = await setUp(context, { ...trusted, 'smtp-user': user });
    await body(other.prefer({ email }));
    assert.equal(
      (await Promise.all([other.daemon.logged('mail-failed'), other.openBatch()]))[0]['smtp_status'],
      status,
    );
  }
});

test("smtp-ca-file replaces the system's certificates", { skip: withoutNamespaces }, async (context) => {
  const { programs, otherAuthority } = trustedBySystem(context, cert);
  for (const [options, event] of [
    [{}, 'mail-sent'],
    [{ 'smtp-ca-file': otherAuthority }, 'mail-failed'],
  ] as const) {
    const { daemon, prefer, openBatch } = await setUp(context, { ...smtp, ...options }, undefined, programs);
    await body(prefer({ email: 'ada@example.org' }));
    const [logged] = await Promise.all([daemon.logged(event), openBatch()]);
    if (event === 'mail-sent') assert.deepEqual((await received()).to, ['ada@example.org']);
    else assert.match(String(logged['error']), /certificate/);
  }
});

test('mail is off unless configured, and unusable options stop the daemon', async (context) => {
  const { prefer } = await setUp(context, {});
  assert.match((await prefer({ email: 'ada@example.org' })).problem.detail, /not configured/);
  await assert.rejects(Daemon.start({ ...smtp, 'smtp-tls': 'none' }), /smtp-user needs TLS/);
  await assert.rejects(Daemon.start({ ...smtp, 'smtp-from': '' }), /smtp-from must be/);
  await assert.rejects(Daemon.start({ ...smtp, 'smtp-client-name': 'a b' }), /smtp-client-name must be/);
  await assert.rejects(Daemon.start({ ...smtp, 'console-url': 'example.org' }), /console-url must be/);
});

test('sign-in links go only to a confirmed address, three at a time, and the response does not show who is known', async (context) => {
  const daemon = await Daemon.start({ ...smtp, 'smtp-ca-file': cert, 'sign-in-url': ORIGIN });
  context.after(() => daemon.done());
  const ada = await Browser.signedIn(daemon, await operatorLink(daemon)),
    bob = await Browser.signedIn(daemon, await operatorLink(daemon, { newAccount: true }));
  const request = async (address: string) =>
    (await new Browser(daemon).ask('POST', '/v1/sign-in/mail', { address })).text;
  const confirm = (who: Browser, secret: string) => who.ask('POST', '/v1/me/sign-in/address/confirm', { secret });
  async function mailed(page: string, to = 'Ada@example.org'): Promise<string> {
    const mail = await received();
    assert.deepEqual(mail.to, [to]);
    return new RegExp(`${ORIGIN}/app/#/${page}/(\\S+)`).exec(mail.text)![1]!;
  }
  async function toldOfChange(to: string): Promise<void> {
    const mail = await received();
    assert.deepEqual([mail.to, mail.headers['Subject']], [[to], 'Your sign-in address for evidenced has changed']);
  }
  const setAddress = (who: Browser, address: string) =>
    body(who.ask('PUT', '/v1/me/sign-in/address', { address })).then(() => mailed('confirm-address', address));

  const mistyped = await setAddress(ada, 'eve@example.org'),
    secret = await setAddress(ada, 'Ada@example.org');
  assert.equal((await confirm(ada, mistyped)).status, 409);
  assert.equal((await confirm(bob, secret)).status, 409);
  assert.equal((await new Browser(daemon).useLink(secret)).status, 409);
  const unknown = await request('ada@example.org'),
    bobs = await setAddress(bob, 'ada@example.org'); // the queue is in order
  assert.equal((await body(confirm(ada, secret))).address, 'Ada@example.org');
  assert.match((await confirm(bob, bobs)).problem.detail, /belongs to another account/);

  for (let i = 0; i < 4; i++) assert.equal(await request('ADA@example.org'), unknown);
  const links = [await mailed('sign-in'), await mailed('sign-in'), await mailed('sign-in')];
  await setAddress(bob, 'bob@example.org'); // and no fourth link before it
  const phone = await Browser.signedIn(daemon, links[0]!);
  assert.equal(phone.id, ada.id);
  assert.equal((await body(phone.ask('PUT', '/v1/me/mail', { enabled: true }))).address, 'Ada@example.org');
  await body(ada.ask('DELETE', '/v1/me/sign-in/address'));
  await toldOfChange('Ada@example.org');
  assert.equal((await new Browser(daemon).useLink(links[1]!)).status, 409);
  assert.equal((await body(ada.ask('GET', '/v1/me/mail'))).address, null);

  await body(confirm(bob, await setAddress(bob, 'ada@example.org')));
  await body(bob.ask('DELETE', `/v1/people/${bob.id}`));
  await body(confirm(ada, await setAddress(ada, 'ada@example.org')));

  const cy = await Browser.signedIn(daemon, await operatorLink(daemon, { newAccount: true }));
  await body(confirm(cy, await setAddress(cy, 'cy@example.org')));
  const [deferred, retried] = await Promise.all([
    daemon.logged('link-mail-deferred'),
    setAddress(cy, 'grey@example.org'),
  ]);
  assert.equal(deferred['smtp_status'], 451);
  await body(confirm(cy, retried));
  await toldOfChange('cy@example.org');
});

test('mail goes out over implicit TLS, and only with the right login', async (context) => {
  const options = { ...server.options, ...server.implicitTls };
  const { prefer, openBatch } = await setUp(context, options);
  await body(prefer({ email: 'ada@example.org' }));
  const [mail] = await Promise.all([received(), openBatch()]);
  assert.deepEqual(mail.to, ['ada@example.org']);

  const stranger = await setUp(context, { ...options, 'smtp-user': 'stranger' });
  await body(stranger.prefer({ email: 'ada@example.org' }));
  const [logged] = await Promise.all([stranger.daemon.logged('mail-failed'), stranger.openBatch()]);
  assert.equal(logged['explanation'], '5.7.8 Authentication credentials invalid');
});

const invite = (review: Review, terms: object, key: string = randomUUID()) =>
  review.admin.ask('POST', `${review.path}/invitations`, {
    key,
    body: { secret: randomUUID(), roles: ['reviewer'], ...terms },
  });

test('the log has a mail server’s explanation, without the recipient', async (context) => {
  const address = 'unknown.lovelace@example.org';
  const { daemon, review, prefer, openBatch } = await setUp(context, { ...server.options, 'sign-in-url': ORIGIN });
  await body(prefer({ email: address }));
  const [ofNotice] = await Promise.all([daemon.logged('mail-abandoned'), openBatch()]);
  const [ofLink] = await Promise.all([daemon.logged('link-mail-failed'), body(invite(review, { address }))]);
  for (const line of [ofNotice, ofLink]) {
    assert.equal(line['explanation'], '5.1.1 [hidden] no mailbox 5.1.1 for [hidden]');
    assert.doesNotMatch(JSON.stringify(line), /lovelace/i);
  }
});

test('an invitation is mailed once, and its address is kept only while it is open', async (context) => {
  const { daemon, review } = await setUp(
    context,
    { ...server.options, 'console-url': 'https://example.org/r/' },
    'Asthma',
  );
  const addresses = async () =>
    (await body(review.admin.get(`${review.path}/invitations`))).items.map(
      ({ address }: { address?: string }) => address,
    );
  await body(review.admin.ask('PUT', '/v1/me', { body: { name: 'Lea' } }));
  const secret = randomUUID();
  const key = randomUUID();
  await body(invite(review, { secret, address: 'ben@example.org' }, key));
  await body(invite(review, { secret, address: 'ben@example.org' }, key));
  const mail = await received();
  assert.deepEqual(mail.to, ['ben@example.org']);
  assert.match(mail.text, /^Lea invites you to the review "Asthma"/);
  assert.ok(mail.text.includes(`https://example.org/r/#/join/${review.project}/${secret}`));
  assert.deepEqual(await addresses(), ['ben@example.org']);

  await body(new Caller(daemon).post(`${review.path}/join`, { secret }));
  const { id } = await body(invite(review, { address: 'cy@example.org' }));
  assert.deepEqual((await received()).to, ['cy@example.org']); // the queue is in order
  await body(review.admin.ask('POST', `${review.path}/invitations/${id}/revoke`));
  assert.deepEqual(await addresses(), [undefined, undefined]);
  assert.doesNotMatch((await review.admin.get(`${review.path}/audit-log`)).text, /example\.org/);
});

test('an erasure clears her address from the open invitations of every project, and they still work', async (context) => {
  const { daemon, review, ada, prefer } = await setUp(context, {
    ...server.options,
    'console-url': 'https://example.org/',
  });
  const other = await Review.create(daemon);
  const secret = randomUUID();
  async function mail(from: Review, request: object) {
    await body(invite(from, request));
    await received();
  }
  const addresses = async ({ admin, path }: Review) =>
    (await body(admin.get(`${path}/invitations`))).items.flatMap(({ address }: { address?: string }) => address ?? []);
  await mail(review, { address: 'ada@example.org' });
  await mail(review, { address: 'ben@example.org' });
  await mail(other, { address: 'Ada@Example.org', secret });
  await mail(other, { address: 'cy@example.org' });

  await body(prefer({ email: 'ada@example.org' }));
  await body(asOperator(daemon, 'DELETE', `/v1/people/${ada.id}`));
  assert.deepEqual([await addresses(review), await addresses(other)], [['ben@example.org'], ['cy@example.org']]);
  await body(new Caller(daemon).post(`${other.path}/join`, { secret }));

  const ben = new Caller(daemon);
  const token = withClaims(daemon, ben.token, { email: 'ben@example.org' });
  assert.equal((await ben.ask('DELETE', `/v1/people/${ada.id}`, { token })).status, 404);
  assert.deepEqual(await addresses(review), ['ben@example.org']);
  await body(ben.ask('DELETE', `/v1/people/${ben.id}`, { token }));
  assert.deepEqual([await addresses(review), await addresses(other)], [[], ['cy@example.org']]);
});

test('an invitation is not mailed to a bad address, without the console’s URL, or in bulk', async (context) => {
  const address = 'ben@example.org';
  const unaware = await setUp(context, server.options);
  assert.match((await invite(unaware.review, { address })).problem.detail, /console-url/);
  assert.equal((await body(unaware.ada.get('/v1/me/mail'))).sendsInvitations, undefined);

  const { review } = await setUp(context, { ...server.options, 'sign-in-url': ORIGIN });
  for (const bad of ['', 'ben', `${address}\r\nBcc: eve@example.org`])
    assert.match((await invite(review, { address: bad })).problem.detail, /one plain ASCII address/);
  for (let i = 0; i < 49; i++) await body(invite(review, {}));
  await body(invite(review, { address }));
  assert.ok((await received()).text.includes(`${ORIGIN}/app/#/join/`));
  assert.match((await invite(review, { address })).problem.detail, /50 invitations in the last 24 hours/);
  await body(invite(review, {}));
});

test('a newcomer is asked to confirm her address, which recovery then uses', async (context) => {
  const { daemon, review } = await setUp(context, { ...server.options, 'sign-in-url': ORIGIN });
  async function signUp(details: object) {
    const browser = new Browser(daemon);
    const secret = randomUUID();
    await body(invite(review, { secret }));
    await body(browser.ask('POST', `${review.path}/sign-up`, { secret, ...details }));
    await body(browser.fetchToken());
    return browser;
  }
  const password = 'engine notes on bernoulli';
  await signUp({ signInName: 'cy', password });
  const ben = await signUp({ signInName: 'Ben@example.org', password });
  const confirmation = await received(); // and none for Cy before it
  assert.deepEqual(confirmation.to, ['Ben@example.org']);
  const secret = /confirm-address\/(\S+)/.exec(confirmation.text)![1];
  await body(ben.ask('POST', '/v1/me/sign-in/address/confirm', { secret }));
  await body(new Browser(daemon).ask('POST', '/v1/sign-in/mail', { address: 'ben@example.org' }));
  assert.equal((await received()).headers['Subject'], 'Your sign-in link for evidenced');

  // Nothing shows that the address is taken.
  const other = await signUp({ address: 'ben@example.org' });
  assert.equal((await received()).headers['Subject'], 'Confirm your address for evidenced');
  assert.equal((await body(other.ask('GET', '/v1/me/sign-in'))).pendingAddress, 'ben@example.org');
});

test('a member whose roles change gets one notice, also by mail', async (context) => {
  const { review, ada, prefer } = await setUp(context, server.options);
  const setRoles = (...roles: string[]) =>
    body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles }));
  await body(prefer({ email: 'ada@example.org' }));
  await setRoles('reviewer');
  await setRoles('reviewer', 'reconciler');
  await setRoles('reconciler', 'reviewer');
  assert.equal((await received()).headers['Subject'], 'Your roles in this review have changed');
  const { items } = await body(ada.get(`${review.path}/inbox`));
  assert.deepEqual(
    items.flatMap(({ roles }: { roles?: string[] }) => roles ?? []),
    ['reviewer', 'reconciler'],
  );
});
