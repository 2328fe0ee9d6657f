// Token keys from an identity provider: a small one on loopback, whose keys and failures the tests control.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { constants, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as http from 'node:http';
import * as https from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { until } from './locks/cluster.js';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { metric } from './support/locks.js';
import { trustedBySystem, withoutNamespaces } from './support/trust.js';

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const jwks = (...keys: object[]) =>
  JSON.stringify({ keys: keys.map((key) => ({ ...publicKey.export({ format: 'jwk' }), ...key })) });

async function startProvider(context: TestContext, tls?: https.ServerOptions) {
  const server = (tls === undefined ? http.createServer() : https.createServer(tls)).listen(0, '127.0.0.1');
  context.after(() => {
    server.close();
  });
  await once(server, 'listening');
  const issuer = `http${tls === undefined ? '' : 's'}://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const provider = { issuer, status: 200, fetches: 0, keys: jwks({ kid: 'a' }), keysUrl: `${issuer}keys`, start };
  server.on('request', (request: http.IncomingMessage, response: http.ServerResponse) => {
    const discovers = request.url === '/.well-known/openid-configuration';
    if (!discovers) provider.fetches++;
    response
      .writeHead(provider.status, { 'Content-Type': 'application/json' })
      .end(discovers ? JSON.stringify({ issuer, jwks_uri: provider.keysUrl }) : provider.keys);
  });
  async function start(options: Record<string, string> = {}, programs?: string) {
    const daemon = await Daemon.start({ 'token-jwks': 'discover', 'token-issuer': issuer, ...options }, {}, programs),
      caller = new Caller(daemon);
    context.after(() => daemon.done());
    function me(kid: string, claims: object = {}, alg = 'RS256', signedAs = alg) {
      const signed = [
        { alg, kid },
        { iss: issuer, aud: 'evidenced-test', sub: 'ada', exp: 2 ** 33, ...claims },
      ]
        .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
        .join('.');
      const padding = signedAs === 'PS256' ? constants.RSA_PKCS1_PSS_PADDING : constants.RSA_PKCS1_PADDING;
      const token = `${signed}.${sign('sha256', Buffer.from(signed), { key: privateKey, padding, saltLength: 32 }).toString('base64url')}`;
      return until('the refresh', async () => {
        const reply = await caller.ask('GET', '/v1/me', { token });
        return reply.status === 429 ? null : reply;
      });
    }
    return { daemon, me };
  }
  return provider;
}

test('a new key works at once, a withdrawn one does not, and unknown keys do not flood the provider', async (context) => {
  const provider = await startProvider(context),
    { daemon, me } = await provider.start(),
    began = Date.now();
  assert.equal((await me('a')).status, 200);
  provider.keys = jwks({ kid: 'b' });
  for (const reply of await Promise.all([me('b'), me('b'), me('b')])) assert.equal(reply.status, 200);
  for (const kid of 'acdef') assert.equal((await me(kid)).status, 401);
  assert.ok(provider.fetches <= 2 + (Date.now() - began) / 5000);
  assert.equal(await metric([daemon], 'evidenced_tokens_rejected_total{reason="key_unknown"}'), 5);
  await until(
    'the logged reason',
    async () =>
      (await Promise.all([daemon.logged('request-ended'), me('b', { exp: 1 })]))[0]['reason'] ===
      'the token has expired',
  );
});

test('keys are refreshed periodically, and the last good ones survive bad responses and a restart', async (context) => {
  const provider = await startProvider(context),
    { daemon, me } = await provider.start({ 'token-jwks': provider.keysUrl, 'token-refresh-seconds': '1' });
  provider.keys = jwks({ kid: 'b' });
  await daemon.logged('keys-loaded');
  provider.keys = jwks();
  daemon.signal('SIGHUP');
  assert.match(String((await daemon.logged('keys-refresh-failed'))['message']), /has no key/);
  assert.equal((await me('b')).status, 200);
  provider.status = 503;
  await daemon.kill();
  await daemon.restart();
  assert.deepEqual([(await me('b')).status, (await me('a')).status], [200, 401]);
  assert.ok((await metric([daemon], 'evidenced_key_refresh_failures_total')) > 0);
});

test('unusable keys are skipped and counted, and one kid can have two algorithms', async (context) => {
  const provider = await startProvider(context),
    weak = {
      kid: 'weak',
      n: generateKeyPairSync('rsa', { modulusLength: 1024 }).publicKey.export({ format: 'jwk' }).n,
    };
  provider.keys = jwks(weak, { kid: 'a' });
  const { daemon, me } = await provider.start();
  assert.equal((await me('a')).status, 200);
  provider.keys = jwks({ kid: 'b', alg: 'RS256' }, weak, { kid: 'b', alg: 'PS256' }, { kid: 'b', alg: 'RS512' });
  const [logged, reply] = await Promise.all([daemon.logged('keys-loaded'), me('b')]);
  assert.deepEqual(
    [reply.status, (await me('b', {}, 'PS256')).status, (await me('a')).status, (await me('weak')).status],
    [200, 200, 401, 401],
  );
  assert.deepEqual(
    [logged['keys'], logged['skipped'], logged['message']],
    [2, 2, 'Key 2 of the key set is an RSA key of fewer than 2048 bits.'],
  );
});

async function startSecureProvider(context: TestContext) {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-provider-')),
    pem = join(directory, 'cert'),
    key = join(directory, 'key');
  context.after(() => rmSync(directory, { recursive: true }));
  execFileSync(
    'openssl',
    [
      'req',
      '-x509',
      '-newkey',
      'ed25519',
      '-nodes',
      '-subj',
      '/CN=login',
      '-addext',
      'subjectAltName=IP:127.0.0.1',
      '-out',
      pem,
      '-keyout',
      key,
    ],
    { stdio: 'ignore' },
  );
  return { pem, provider: await startProvider(context, { cert: readFileSync(pem), key: readFileSync(key) }) };
}

test("token-ca-file and --ca-file replace the system's certificates", { skip: withoutNamespaces }, async (context) => {
  const { pem, provider } = await startSecureProvider(context),
    { programs, otherAuthority } = trustedBySystem(context, pem);
  assert.equal((await (await provider.start({ store: 'embedded' }, programs)).me('a')).status, 200);
  await assert.rejects(provider.start({ store: 'embedded', 'token-ca-file': otherAuthority }, programs), /certificate/);

  writeFileSync(`${pem}.token`, 'a.b.c', { mode: 0o600 });
  const list = (...flags: string[]) =>
    promisify(execFile)(join(programs, 'evidencectl'), [
      'project',
      'list',
      '--server',
      provider.issuer,
      '--token-file',
      `${pem}.token`,
      ...flags,
    ]);
  provider.keys = '{"items":[]}';
  await list();
  await assert.rejects(list('--ca-file', otherAuthority), /cannot be trusted/);
});

test('a first start names what is wrong with the provider', async (context) => {
  const { pem, provider } = await startSecureProvider(context),
    trusted = { 'token-ca-file': pem, store: 'embedded' };
  assert.equal((await (await provider.start(trusted)).me('a')).status, 200);
  await assert.rejects(provider.start({ store: 'embedded' }), /certificate/);
  await assert.rejects(
    provider.start({ ...trusted, 'token-issuer': provider.issuer.slice(0, -1) }),
    /token-issuer must equal/,
  );
  provider.keys += ' '.repeat(256 * 1024);
  await assert.rejects(provider.start(trusted), /larger than 256 KiB/);
  provider.keysUrl = provider.keysUrl.replace('https', 'http');
  await assert.rejects(provider.start(trusted), /must use https/);
});

test('PS256, large tokens, the name claim and a role that grants project creation', async (context) => {
  const provider = await startProvider(context);
  provider.keys = jwks({ kid: 'a' }, { kid: 'ps', alg: 'PS256' }, { kid: 'rs', alg: 'RS256' });
  const { me } = await provider.start({ 'token-creator-claim': 'realm_access.roles', 'token-creator-value': 'lead' });
  for (const [kid, alg, status] of [
    ['a', 'PS256', 200],
    ['ps', 'PS256', 200],
    ['ps', 'RS256', 401],
    ['rs', 'PS256', 401],
  ] as const)
    assert.equal((await me(kid, {}, alg)).status, status, `${kid} ${alg}`);
  assert.equal((await me('a', {}, 'PS256', 'RS256')).status, 401);
  assert.equal(
    (await me('a', { name: 'Åda', email: 'a@b.test', groups: Array(300).fill('g'.repeat(36)) })).json.suggestedName,
    'Åda',
  );
  for (const [roles, grants] of [
    [['x', 'lead'], true],
    ['lead', true],
    ['not lead', false],
    [['leader'], false],
    [7, false],
  ] as const)
    for (const claims of [{ realm_access: { roles } }, { 'realm_access.roles': roles }])
      assert.equal((await me('a', claims)).json.canCreateProjects, grants, JSON.stringify(claims));
});

/** The claims that each provider's documentation describes, and the manual's settings for it. */
const RECIPES: Record<string, { options: Record<string, string>; user: object; creator: object }> = {
  Keycloak: {
    options: { 'token-creator-claim': 'realm_access.roles' },
    user: { sub: randomUUID(), aud: ['evidenced-test', 'account'], scope: 'openid profile' },
    creator: { realm_access: { roles: ['offline_access', 'evidenced:create-project'] } },
  },
  'Entra ID': {
    options: { 'token-creator-claim': 'roles', 'token-investigator-claim': 'oid' },
    user: { oid: randomUUID(), scp: 'access' },
    creator: { sub: 'in another application', roles: ['evidenced:create-project'] },
  },
  Auth0: {
    options: { 'token-creator-claim': 'permissions' },
    user: { sub: 'auth0|65a1', aud: ['evidenced-test', 'https://tenant.test/userinfo'], permissions: [] },
    creator: { permissions: ['evidenced:create-project'] },
  },
  Okta: {
    options: { 'token-creator-claim': 'groups', 'token-creator-value': 'Leads', 'token-investigator-claim': 'uid' },
    user: { sub: 'ada@example.org', uid: '00u1ada', scp: ['openid'], groups: ['Everyone'] },
    creator: { sub: 'renamed@example.org', groups: ['Everyone', 'Leads'] },
  },
  OpenIddict: {
    options: { 'token-creator-claim': 'role' },
    user: { sub: randomUUID(), scope: 'openid offline_access' },
    creator: { role: 'evidenced:create-project' },
  },
};

for (const [name, { options, user, creator }] of Object.entries(RECIPES))
  test(`the manual's settings for ${name} identify a user, and tell who may create projects`, async (context) => {
    const manual = readFileSync('docs/operating/people.md', 'utf8');
    assert.match(manual, new RegExp(`^\\| ${name} \\|.*\\| \`${options['token-creator-claim']}\` \\|$`, 'm'));
    const { me } = await (await startProvider(context)).start(options);
    const before = (await me('a', user)).json;
    const after = (await me('a', { ...user, ...creator })).json;
    assert.deepEqual([before.canCreateProjects, after.canCreateProjects, after.id], [false, true, before.id]);
  });

test('only a UUID subject keeps its id under a new issuer', async (context) => {
  const first = await (await startProvider(context)).start();
  const second = await (await startProvider(context)).start();
  const idAt = async ({ me }: typeof first, sub: string): Promise<string> => (await me('a', { sub })).json.id;
  const uuid = randomUUID();
  assert.deepEqual([await idAt(first, uuid), await idAt(second, uuid)], [uuid, uuid]);
  const hashed = await idAt(first, 'ada');
  assert.notEqual(await idAt(second, 'ada'), hashed);
  assert.notEqual(await idAt(second, hashed), hashed);
});
