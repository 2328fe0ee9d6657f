// The server page and personal tokens. Expiry is in tests/command/test_sign_in.c.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Browser, operatorLink, ORIGIN, secretOf } from './support/browser.js';
import { asOperator, Caller, type Reply } from './support/caller.js';
import { exampleOf, operations } from './support/contract.js';
import { Daemon } from './support/daemon.js';
import { blocksOf, deleteProject, dump } from './support/dump.js';
import { confirmAccess, ctl, dataOf, evidencectl, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { onMongoDB, stop } from './support/upgrade.js';

const commands = operations.filter(({ path, operation }) => path.startsWith('/v1/') && !('security' in operation));

/** Ada administers the server, and Bob a project. */
async function start(context: TestContext) {
  // Without a mail server, changing the address is refused before the token is looked at.
  const smtp = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(smtp, 'listening');
  context.after(() => void smtp.close());
  const mail = {
    'smtp-server': `127.0.0.1:${(smtp.address() as AddressInfo).port}`,
    'smtp-from': 'reviews@example.org',
  };
  const daemon = await Daemon.start({ 'sign-in-url': ORIGIN, ...mail });
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 5),
    script = new Caller(daemon);
  const newPerson = async () => Browser.signedIn(daemon, await operatorLink(daemon, { newAccount: true }));
  const control = (...words: string[]) => ctl([...words, '--control', daemon.control]);
  const setRoles = ({ id }: Browser, ...roles: string[]) =>
    body(review.admin.post(`${review.path}/members`, { investigatorId: id, roles }));
  const request = (changes: object = {}) => ({
    name: randomUUID(),
    projectId: review.project,
    readOnly: false,
    expiresInDays: 1,
    ...changes,
  });
  const ada = await newPerson(),
    bob = await newPerson();
  control('person', 'grant', ada.id, 'administrator');
  await setRoles(bob, 'admin', 'reviewer');
  const newToken = (changes: object = {}, owner = bob): Promise<{ id: string; token: string }> =>
    body(owner.ask('POST', '/v1/me/tokens', request(changes)));
  const statusWith = async ({ token }: { token: string }) => (await script.ask('GET', review.path, { token })).status;
  return { daemon, review, script, ada, bob, newPerson, control, setRoles, request, newToken, statusWith };
}

test('each kind of caller on each route', async (context) => {
  const { daemon, review, script, ada, bob, newPerson, control, setRoles, request, newToken } = await start(context);
  const ended = await newPerson(),
    demoted = await newPerson(),
    { id } = await newPerson(),
    granted = { granted: true };
  for (const person of [ended, demoted]) control('person', 'grant', person.id, 'administrator');
  control('person', 'sign-out', ended.id);
  control('person', 'revoke', demoted.id, 'administrator');
  await setRoles(ada, 'observer');
  const adas = await newToken({}, ada);
  const routes: [string, string, object?][] = [
    ['GET', '/v1/server'],
    ['GET', '/v1/server/people'],
    ['POST', `/v1/server/people/${id}/recovery-links`],
    ['DELETE', `/v1/server/people/${id}/sessions`],
    ['POST', `/v1/server/people/${id}/creator`, granted],
    ['POST', `/v1/operator/people/${id}/administrator`, granted],
    ['GET', '/v1/me/access'],
    ['POST', '/v1/me/tokens', request()],
    ['DELETE', `/v1/me/tokens/${adas.id}`],
    ['GET', '/v1/server/external-people'],
    ['POST', `/v1/server/people/${id}/disabled`, { disabled: false }],
  ];
  type Ask = (method: string, path: string, sent?: object) => Promise<Reply>;
  const using =
    (token: string | null): Ask =>
    (method, path, sent) =>
      script.ask(method, path, { token, ...(sent && { body: sent }) });
  const callers: [string, Ask, number[]][] = [
    ['nobody', using(null), [401, 401, 401, 401, 401, 401, 401, 401, 401, 401, 401]],
    ["a provider's user", using(review.admin.token), [404, 404, 404, 404, 404, 404, 200, 409, 404, 404, 404]],
    ["a project's administrator", using(bob.token), [404, 404, 404, 404, 404, 404, 200, 200, 404, 404, 404]],
    ['a former server administrator', using(demoted.token), [404, 404, 404, 404, 404, 404, 200, 404, 404, 404, 404]],
    ['an ended session', using(ended.token), [409, 409, 409, 409, 409, 409, 409, 409, 409, 401, 409]],
    ['a personal token', using(adas.token), [409, 409, 409, 409, 409, 409, 409, 409, 409, 409, 409]],
    [
      'the operator',
      (...route) => asOperator(daemon, ...route),
      [200, 200, 200, 200, 200, 200, 200, 409, 404, 200, 200],
    ],
    ['a server administrator', using(ada.token), [200, 200, 200, 200, 200, 404, 200, 200, 200, 200, 200]],
  ];
  for (const [name, ask, expected] of callers) {
    const statuses = [];
    for (const route of routes) statuses.push((await ask(...route)).status);
    assert.deepEqual(statuses, expected, name);
  }
});

test('a recovery link opens the same account, is logged and shown, and revokes its tokens', async (context) => {
  const { daemon, review, ada, bob, newToken, statusWith } = await start(context),
    token = await newToken();
  const recover = (id: string) => ada.ask('POST', `/v1/server/people/${id}/recovery-links`);
  await body(ada.ask('PUT', '/v1/me', { name: 'Ada' }));
  const logged = (command: string) =>
    daemon.logged('request-ended', (line) => line['command'] === command && line['person'] === bob.id);
  const lines = Promise.all([logged('CreateRecoveryLink'), logged('SignIn')]);
  assert.equal((await Browser.signedIn(daemon, secretOf((await body(recover(bob.id))).url))).id, bob.id);
  assert.equal((await lines)[0]['caller'], ada.id);
  assert.equal((await body(bob.ask('GET', '/v1/me/access'))).recoveryLinkByName, 'Ada');
  assert.equal(await statusWith(token), 401);
  assert.equal((await recover(ada.id)).status, 409);
  assert.equal((await recover(review.admin.id)).status, 404, 'a provider cannot be bypassed');
  assert.equal((await ada.ask('GET', review.path)).status, 404);
});

test('people are listed in pages, lose the right to create projects, and are signed out', async (context) => {
  const { daemon, ada, bob, control, newToken, statusWith } = await start(context),
    token = await newToken(),
    link = await bob.deviceLink();
  const first = await body(ada.ask('GET', '/v1/server/people?limit=1')),
    second = await body(ada.ask('GET', `/v1/server/people?limit=1&cursor=${first.next}`));
  assert.deepEqual([first.items[0].id, second.items[0].id, second.next], [...[ada.id, bob.id].sort(), null]);
  assert.match(control('person', 'list'), new RegExp(`${bob.id} +\\w+ +\\w+ +1 +1`));
  for (const path of ['/v1/server', '/v1/server/people', '/v1/server/external-people'])
    assert.equal(
      (await new Caller(daemon).ask('GET', path, { token: ada.token, headers: { 'If-None-Match': '*' } })).status,
      304,
    );
  control('person', 'revoke', bob.id, 'creator');
  await body(bob.fetchToken());
  assert.equal((await bob.ask('POST', '/v1/projects', { name: 'No' })).status, 409);
  control('person', 'sign-out', bob.id);
  assert.deepEqual(
    [await statusWith(bob), (await bob.fetchToken()).status, await statusWith(token), (await bob.useLink(link)).status],
    [401, 401, 401, 409],
  );
});

test("a read-only, a revoked and another project's token against every operation", async (context) => {
  const { review, script, bob, newToken } = await start(context),
    { ids } = await review.worked(await review.member('reviewer'));
  const projectId = (await body(bob.ask('POST', '/v1/projects', { name: 'Other' }))).id;
  const readOnly = await newToken({ readOnly: true }),
    revoked = await newToken(),
    foreign = await newToken({ projectId });
  await body(bob.ask('DELETE', `/v1/me/tokens/${revoked.id}`));
  for (const { method, path, operation } of commands) {
    const ask = ({ token }: { token: string }) =>
      script.ask(method.toUpperCase(), review.filled(path, ids), { ...exampleOf(operation), token });
    const name = operation.operationId;
    if (path.startsWith('/v1/operator/')) {
      assert.ok([404, 409].includes((await ask(readOnly)).status), name);
      continue;
    }
    assert.equal((await ask(revoked)).status, 401, name);
    const isForEveryToken = ['getMe', 'listFormTemplates'].includes(name);
    if (!isForEveryToken) assert.match((await ask(foreign)).text, /only in the project/, name);
    const isReadable = isForEveryToken || (method === 'get' && path.includes('{project}'));
    if (isReadable) assert.equal((await ask(readOnly)).status, (await ask(bob)).status, name);
    else assert.match((await ask(readOnly)).text, /is read-only|only in the project/, name);
  }
});

test("a disabled person's access tokens against every operation", async (context) => {
  const { review, script, bob, control } = await start(context),
    { ids } = await review.worked(await review.member('reviewer'));
  for (const { id, token } of [bob, review.admin]) {
    control('person', 'disable', id);
    for (const { method, path, operation } of commands) {
      const { status } = await script.ask(method.toUpperCase(), review.filled(path, ids), {
        ...exampleOf(operation),
        token,
      });
      assert.ok(
        status === 401 || (status === 404 && path.startsWith('/v1/operator/')),
        `${operation.operationId}: ${status}`,
      );
    }
  }
});

test('a token writes and uploads as its owner, but changes neither the account nor the team', async (context) => {
  const { review, script, bob, newToken, statusWith } = await start(context),
    { token } = await newToken();
  await body(script.ask('POST', `${review.session()}/save`, { token, body: review.body({}) }));
  await body(bob.ask('GET', review.session()));
  const upload = { token, text: 'x'.repeat(3 << 20), headers: { 'Content-Type': 'text/plain' } };
  await body(script.ask('POST', `${review.path}/studies/${review.studies[0]}/files?name=notes.txt`, upload));
  for (const { method, path, operation } of commands.filter(
    (one) =>
      one.method !== 'get' && /^\/v1\/(me|people|projects$)|{project}$|members|invitations|join|tickets/.test(one.path),
  )) {
    const at = review.filled(path, { investigator: bob.id, session: randomUUID() });
    assert.match(
      (await script.ask(method.toUpperCase(), at, { ...exampleOf(operation), token })).text,
      /A personal token/,
      path,
    );
  }
  for (const damaged of ['evd_', token.slice(0, -1), token.slice(4), token.replace(bob.id, review.admin.id)])
    assert.equal(await statusWith({ token: damaged }), 401);
});

test('tokens have distinct names and a limit, and end with removal and erasure', async (context) => {
  const { bob, control, setRoles, request, newToken, statusWith } = await start(context),
    token = await newToken({ name: 'R' });
  const outcomeOf = async (name: string) => (await bob.ask('POST', '/v1/me/tokens', request({ name }))).problem.outcome;
  assert.deepEqual([await outcomeOf(' R '), await outcomeOf(' ')], ['Refused', 'ValidationFailed']);
  for (let i = 1; i < 20; i++) await newToken();
  assert.equal(await outcomeOf('21st'), 'SizeLimitExceeded');
  assert.equal(await statusWith(token), 200);
  await setRoles(bob);
  assert.equal(await statusWith(token), 404);
  control('person', 'erase', bob.id);
  assert.equal(await statusWith(token), 401);
});

test('revoking a token ends its event stream', async (context) => {
  const { daemon, review, bob, newToken } = await start(context),
    { id, token } = await newToken();
  const stream = await fetch(`${daemon.api}${review.path}/events`, { headers: { Authorization: `Bearer ${token}` } });
  assert.equal(stream.status, 200);
  await body(bob.ask('DELETE', `/v1/me/tokens/${id}`));
  await Promise.allSettled([stream.text()]);
});

test('a token and the time of the last backup survive a restart, and a restore revokes the token', async (context) => {
  const { daemon, ada, control, newToken, statusWith } = await start(context),
    token = await newToken();
  assert.equal((await body(ada.ask('GET', '/v1/server'))).lastBackupAt, undefined);
  if (!onMongoDB) control('backup', `${dataOf(daemon)}/backup`);
  await stop(daemon);
  await daemon.restart();
  const server = await body(ada.ask('GET', '/v1/server'));
  assert.deepEqual(
    [server.embeddedStore, 'lastBackupAt' in server, server.diskBytes > server.freeBytes],
    Array(3).fill(!onMongoDB),
  );
  assert.equal(await statusWith(token), 200);
  await stop(daemon);
  if (onMongoDB) ctl(['store', 'restored', '--data', dataOf(daemon)], 0, { EVIDENCED_STORE: daemon.store });
  else restore(daemon, 'backup');
  await daemon.restart();
  if (onMongoDB) confirmAccess(daemon);
  assert.equal(await statusWith(token), 401);
  assert.match(
    (await new Caller(daemon).ask('GET', '/v1/me', { token: token.token })).problem.detail,
    /from before a restore/,
  );
  assert.doesNotMatch(control('person', 'list', '--json'), /"tokens": ?1/);
});

test('the documented examples run', async (context) => {
  const { daemon, review, bob, newToken } = await start(context),
    file = `${dataOf(daemon)}/token`;
  writeFileSync(file, (await newToken({ readOnly: true })).token);
  const { title } = await body(bob.ask('GET', `${review.path}/studies/${review.studies[0]}`));
  const env = {
    PATH: `${dirname(evidencectl)}:${process.env['PATH']}`,
    EVIDENCED_TOKEN_FILE: file,
    SERVER: daemon.api,
    PROJECT: review.project,
  };
  assert.match(
    ctl(['stage', 'create', 'New', '--server', daemon.api, '--token-file', file, '--project', review.project], 3),
    /is read-only\.\n$/,
  );
  const examples = [...readFileSync('docs/api/README.md', 'utf8').matchAll(/```(sh|r)\n([^`]+)```/g)];
  assert.equal(examples.length, 3);
  for (const [, language, code] of examples) {
    const [program, flag] = language === 'r' ? (['Rscript', '-e'] as const) : (['sh', '-c'] as const);
    const skip = language === 'r' && spawnSync(program, ['--version']).error !== undefined && 'needs R';
    await context.test(program, { skip }, () =>
      assert.ok(execFileSync(program, [flag, code!], { env, encoding: 'utf8', stdio: 'pipe' }).includes(title)),
    );
  }
});

test('the last server administrator cannot erase herself, and of two only one can', async (context) => {
  const { daemon, ada, bob, newPerson, control } = await start(context);
  const erase = (person: Browser) => person.ask('DELETE', `/v1/people/${person.id}`);
  const disabled = await newPerson();
  control('person', 'grant', disabled.id, 'administrator');
  control('person', 'disable', disabled.id);
  assert.match((await erase(ada)).problem.detail, /last administrator/);

  control('person', 'grant', bob.id, 'administrator');
  const replies = await Promise.all([erase(ada), erase(bob)]);
  assert.deepEqual(replies.map(({ status }) => status).sort(), [200, 409]);
  const last = replies[0].status === 200 ? bob : ada;
  await body(asOperator(daemon, 'DELETE', `/v1/people/${last.id}`));
});

test('a server administrator previews and loads a dump, and nobody else does', async (context) => {
  const { review, script, ada, bob, newPerson, newToken } = await start(context);
  const personal = await newToken();
  await body(bob.ask('PUT', '/v1/me', { name: 'Bob' }));
  const bytes = readFileSync(dump(review));
  const blocks = blocksOf(bytes);
  const send = ({ token }: { token: string }, block: Buffer, query = '') =>
    script.ask('POST', `/v1/operator/projects/${review.project}/dump-blocks${query}`, {
      token,
      text: block,
      headers: { 'Content-Type': 'application/octet-stream' },
    });
  const preview = (who: { token: string }) => send(who, blocks.at(-1)!, '?dryRun=true');
  assert.match((await preview(ada)).problem.detail, /already exists/);
  const asReferences = { text: bytes, headers: { 'Content-Type': 'text/csv' } };
  assert.match(
    (await review.admin.ask('POST', `${review.path}/imports?dryRun=true`, asReferences)).text,
    /Server page/,
  );
  deleteProject(review);
  for (const stranger of [bob, script]) {
    assert.equal((await preview(stranger)).status, 404);
    assert.equal((await send(stranger, blocks[0]!)).status, 404);
  }
  assert.equal((await send(personal, blocks[0]!)).problem.cause, 'tokenScope');

  const { members } = (await body(preview(ada))).preview;
  assert.deepEqual(
    members.find(({ id }: { id: string }) => id === bob.id),
    { id: bob.id, name: 'Bob', roles: ['admin', 'reviewer'], accountId: bob.id },
  );
  assert.equal((await bob.ask('GET', review.path)).status, 404);
  const lead = await newPerson();
  for (const block of blocks) await body(send(ada, block, `?keepMembers=true&member=${review.admin.id}=${lead.id}`));
  assert.equal((await body(lead.ask('GET', `${review.path}/studies`))).items.length, 5);
  await body(bob.ask('GET', review.path));
  assert.equal((await ada.ask('GET', review.path)).status, 404);
  const { items } = await body(lead.ask('GET', `${review.path}/audit-log`));
  assert.match(JSON.stringify(items[0]), new RegExp(ada.id));
});
