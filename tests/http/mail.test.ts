// Notices and sign-in links by mail, through a real SMTP server (aiosmtpd).
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createPrivateKey, sign } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test, type TestContext } from 'node:test';
import { Browser, operatorLink, ORIGIN } from './support/browser.js';
import { asOperator } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { metric } from './support/locks.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { trustedBySystem, withoutNamespaces } from './support/trust.js';

const directory = mkdtempSync(join(tmpdir(), 'evidenced-mail-'));
const cert = join(directory, 'cert'),
  key = join(directory, 'key'),
  password = join(directory, 'password');
execFileSync(
  'openssl',
  [
    'req',
    '-x509',
    '-newkey',
    'ed25519',
    '-nodes',
    '-subj',
    '/CN=mail',
    '-addext',
    'subjectAltName=IP:127.0.0.1',
    '-out',
    cert,
    '-keyout',
    key,
  ],
  { stdio: 'ignore' },
);
writeFileSync(password, 'secret\n');
const server = spawn('/usr/bin/python3', ['tests/http/support/smtp.py', cert, key], {
  stdio: ['pipe', 'pipe', 'ignore'],
});
const lines = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
const received = async () =>
  JSON.parse((await lines.next()).value ?? assert.fail('no SMTP server: install python3-aiosmtpd'));

let smtp: Record<string, string>;
before(async () => {
  smtp = {
    'smtp-server': `127.0.0.1:${await received()}`,
    'smtp-from': 'reviews@example.org',
    'smtp-user': 'sender',
    'smtp-password-file': password,
  };
});
after(() => {
  server.kill();
  rmSync(directory, { recursive: true });
});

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
    assert.match((await prefer(claims)).problem.detail, /verified email address/);
  await body(prefer({ email: 'ada@example.org', email_verified: true }));
  const [logged, mail] = await Promise.all([daemon.logged('mail-sent'), received(), openBatch()]);
  assert.deepEqual(
    [mail.to, mail.headers.Bcc, mail.headers.Subject],
    [['ada@example.org'], undefined, 'The work available to you in a stage has changed'],
  );
  assert.ok(mail.text.includes(name));
  assert.match(mail.text, new RegExp(`^${ORIGIN}/app/#/projects/[0-9a-f-]{36}/inbox$`, 'm'));
  assert.equal(mail.ehlo, 'example.org');
  assert.doesNotMatch(JSON.stringify(logged), /@/);
  assert.equal(await metric([daemon], 'evidenced_mail_attempts_total{result="sent"}'), 1);
  await body(prefer({}, false));
  assert.deepEqual(await body(ada.get('/v1/me/mail')), { available: true, enabled: false, address: null });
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
  assert.equal(mail.headers.Subject, 'A lead of this review reminds you of your open work');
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
    assert.deepEqual([mail.to, mail.headers.Subject], [[to], 'Your sign-in address for evidenced has changed']);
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
