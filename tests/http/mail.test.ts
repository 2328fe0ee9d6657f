// Notices by mail, through a real SMTP server (aiosmtpd).
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createPrivateKey, sign } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test, type TestContext } from 'node:test';
import { Daemon } from './support/daemon.js';
import { metric } from './support/locks.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { trustedBySystem, withoutNamespaces } from './support/trust.js';

const directory = mkdtempSync(join(tmpdir(), 'evidenced-mail-'));
const cert = join(directory, 'cert'), key = join(directory, 'key'), password = join(directory, 'password');
execFileSync('openssl', ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-subj', '/CN=mail', '-addext', 'subjectAltName=IP:127.0.0.1', '-out', cert, '-keyout', key], { stdio: 'ignore' });
writeFileSync(password, 'secret\n');
const server = spawn('/usr/bin/python3', ['tests/http/support/smtp.py', cert, key], { stdio: ['pipe', 'pipe', 'ignore'] });
const lines = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
const received = async () => JSON.parse((await lines.next()).value ?? assert.fail('no SMTP server: install python3-aiosmtpd'));

let smtp: Record<string, string>;
before(async () => { smtp = { 'smtp-server': `127.0.0.1:${await received()}`, 'smtp-from': 'reviews@example.org', 'smtp-user': 'sender', 'smtp-password-file': password }; });
after(() => {
  server.kill();
  rmSync(directory, { recursive: true });
});

function withClaims(daemon: Daemon, token: string, claims: object): string {
  const [header, payload] = token.split('.'), jwk = JSON.parse(readFileSync(join(daemon.control, '../../key.json'), 'utf8'));
  const signed = `${header}.${Buffer.from(JSON.stringify({ ...JSON.parse(Buffer.from(payload!, 'base64url').toString()), ...claims })).toString('base64url')}`;
  return `${signed}.${sign(null, Buffer.from(signed), { key: createPrivateKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

async function setUp(context: TestContext, options: Record<string, string>, name?: string, programs?: string) {
  const daemon = await Daemon.start(options, {}, programs);
  context.after(() => daemon.done());
  const review = await Review.create(daemon, name), ada = await review.member('reviewer'), { stage } = await review.addForm();
  await review.addStudies([{ title: 'A study' }]);
  return {
    daemon, ada,
    prefer: (claims: object, enabled = true) => ada.ask('PUT', '/v1/me/mail', { body: { enabled }, token: withClaims(daemon, ada.token, claims) }),
    openBatch: () => body(review.admin.post(`${review.path}/stages/${stage}/batches`, { planVersion: 0, count: 1 })),
  };
}

test('mail goes to the address in the token, and user text stays in the body', async context => {
  const name = 'Übersicht\r\nBcc: eve@example.org\r\n.\r\nQUIT';
  const { daemon, ada, prefer, openBatch } = await setUp(context, { ...smtp, 'smtp-ca-file': cert }, name);
  for (const claims of [{}, { email: 'a@example.org\r\nBcc: eve' }, { email: 'a@example.org,b@example.org' }, { email: 'a@example.org', email_verified: false }])
    assert.match((await prefer(claims)).problem.detail, /`email` claim/);
  await body(prefer({ email: 'ada@example.org', email_verified: true }));
  const [logged, mail] = await Promise.all([daemon.logged('mail-sent'), received(), openBatch()]);
  assert.deepEqual([mail.to, mail.headers.Bcc, mail.headers.Subject], [['ada@example.org'], undefined, 'The work available to you in a stage has changed']);
  assert.ok(mail.text.includes(name));
  assert.doesNotMatch(JSON.stringify(logged), /@/);
  assert.equal(await metric([daemon], 'evidenced_mail_attempts_total{result="sent"}'), 1);
  await body(prefer({}, false));
  assert.deepEqual(await body(ada.get('/v1/me/mail')), { available: true, enabled: false, address: null });
  await body(prefer({ email: 'ada@example.org' }));
  await body(ada.ask('DELETE', `/v1/people/${ada.id}`));
  assert.equal((await body(ada.get('/v1/me/mail'))).address, null);
  daemon.signal('SIGTERM');
  assert.equal(await daemon.ended(), 0);
});

test('nothing is sent to a server whose certificate is not trusted', async context => {
  const { daemon, prefer, openBatch } = await setUp(context, smtp);
  await body(prefer({ email: 'ada@example.org' }));
  const [logged] = await Promise.all([daemon.logged('mail-failed'), openBatch()]);
  assert.match(JSON.stringify(logged), /certificate/);
});

test('a permanent refusal is not retried; a temporary one and a refused login are', async context => {
  const trusted = { ...smtp, 'smtp-ca-file': cert };
  const { daemon, prefer, openBatch } = await setUp(context, trusted);
  await body(prefer({ email: '550@example.org' }));
  const [abandoned] = await Promise.all([daemon.logged('mail-abandoned'), openBatch()]);
  assert.deepEqual([abandoned['attempt'], abandoned['smtp_status']], [1, 550]);
  for (const [email, user, status] of [['450@example.org', 'sender', 450], ['ada@example.org', 'stranger', 535]] as const) {
    const other = await setUp(context, { ...trusted, 'smtp-user': user });
    await body(other.prefer({ email }));
    assert.equal((await Promise.all([other.daemon.logged('mail-failed'), other.openBatch()]))[0]['smtp_status'], status);
  }
});

test("smtp-ca-file replaces the system's certificates", { skip: withoutNamespaces }, async context => {
  const { programs, otherAuthority } = trustedBySystem(context, cert);
  for (const [options, event] of [[{}, 'mail-sent'], [{ 'smtp-ca-file': otherAuthority }, 'mail-failed']] as const) {
    const { daemon, prefer, openBatch } = await setUp(context, { ...smtp, ...options }, undefined, programs);
    await body(prefer({ email: 'ada@example.org' }));
    const [logged] = await Promise.all([daemon.logged(event), openBatch()]);
    if (event === 'mail-sent') assert.deepEqual((await received()).to, ['ada@example.org']);
    else assert.match(String(logged['error']), /certificate/);
  }
});

test('mail is off unless configured, and unusable options stop the daemon', async context => {
  const { prefer } = await setUp(context, {});
  assert.match((await prefer({ email: 'ada@example.org' })).problem.detail, /not configured/);
  await assert.rejects(Daemon.start({ ...smtp, 'smtp-tls': 'none' }), /smtp-user needs TLS/);
  await assert.rejects(Daemon.start({ ...smtp, 'smtp-from': '' }), /smtp-from must be/);
});
