// Disabling a person. On MongoDB, the person calls one daemon and the operator another.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { Browser, operatorLink } from './support/browser.js';
import { asOperator, Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Stream } from './support/events.js';
import { ctl } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { refused, startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const BOB = { signInName: 'bob', password: 'correct horse battery' };
const person = (daemon: Daemon, ...words: string[]) => ctl(['person', ...words, '--control', daemon.control]);

test('every way in stops at once, the name stays, and only the password returns', async (context) => {
  const { daemon, ada, project, invite, signUp } = await startTeam(context),
    other = onMongoDB ? await daemon.beside() : daemon;
  context.after(() => other === daemon || other.done());
  const bob = new Browser(other),
    script = new Caller(other),
    secret = randomUUID();
  await body(signUp(bob, await invite(), { name: 'Bob', ...BOB }));
  await body(bob.fetchToken());
  await body(ada.ask('POST', `${project}/members`, { investigatorId: bob.id, roles: ['admin'] }));
  await body(bob.ask('POST', `${project}/invitations`, { secret, roles: ['admin'] }));
  const links = [await bob.deviceLink(), await operatorLink(daemon, { investigatorId: bob.id })];
  const { token } = await body(
    bob.ask('POST', '/v1/me/tokens', {
      name: 'R',
      projectId: project.split('/').at(-1),
      readOnly: true,
      expiresInDays: 1,
    }),
  );
  const events = `${other.api}${project}/events`,
    byTicket = `${events}?ticket=${(await body(bob.ask('POST', `${project}/events/tickets`))).ticket}`;
  const streams = [await Stream.open(events, bob.token), await Stream.open(events, token), await Stream.open(byTicket)];
  const signIn = (password = BOB.password) =>
    new Browser(other).ask('POST', '/v1/sign-in/password', { ...BOB, password, device: 'Phone' });
  async function assertRevoked() {
    const replies = [
      await bob.ask('GET', project),
      await bob.fetchToken(),
      await script.ask('GET', project, { token }),
    ];
    assert.deepEqual(
      replies.map(({ status }) => status),
      [401, 401, 401],
    );
    for (const link of links) await refused(new Browser(other).useLink(link), /was revoked/);
  }

  person(daemon, 'disable', bob.id);
  await assertRevoked();
  assert.match(person(daemon, 'list'), /DISABLED[^]*Bob +\d{4}-/);
  await Promise.all(streams.map(({ ended }) => ended));
  assert.equal((await fetch(byTicket)).status, 401);
  await refused(signIn(), /is disabled/);
  await refused(signIn('not the password at all'), /is wrong/);
  await refused(
    asOperator(daemon, 'POST', '/v1/operator/sign-in-links', { investigatorId: bob.id }),
    /Enable them first/,
  );
  await refused(asOperator(daemon, 'POST', `/v1/server/people/${bob.id}/recovery-links`), /Enable them first/);
  const member = (await body(ada.ask('GET', `${project}/members`))).items.find(
    (one: { investigatorId: string }) => one.investigatorId === bob.id,
  );
  assert.deepEqual([member.name, member.roles], ['Bob', ['admin']]);
  await refused(signUp(new Browser(other), secret), /revoked/);

  person(daemon, 'enable', bob.id);
  await assertRevoked();
  await body(signIn());
});

test("without built-in sign-in, a provider's token stops, also after an erasure and a restart", async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 5),
    bob = await review.member('reviewer'),
    key = randomUUID(),
    sent = review.body({});
  const save = () => bob.post(`${review.session()}/save`, sent, key),
    receipt = await body(save());
  const stream = await Stream.open(`${daemon.api}${review.path}/events`, bob.token);
  assert.match(
    ctl(['person', 'disable', randomUUID(), '--control', daemon.control], 4),
    /Nobody signs in with this id/,
  );
  assert.equal(person(daemon, 'disable', bob.id, '--json'), person(daemon, 'disable', bob.id, '--json'));
  const nameless = new Caller(daemon);
  person(daemon, 'disable', nameless.id, '--force');
  assert.equal((await nameless.get('/v1/me')).status, 401);
  await stream.ended;
  assert.match(person(daemon, 'external'), new RegExp(`${bob.id} +\\d{4}-`));
  person(daemon, 'erase', bob.id);
  await stop(daemon);
  await daemon.restart();
  const { status, problem, headers } = await save();
  assert.deepEqual([status, headers.get('www-authenticate')], [401, 'Bearer realm="evidenced"']);
  assert.match(problem.detail, /is disabled/);
  person(daemon, 'enable', bob.id);
  assert.deepEqual(await body(save()), receipt);
});

test('a server administrator can neither disable herself nor get around a provider by disabling', async (context) => {
  const { daemon, ada } = await startTeam(context),
    bob = new Caller(daemon);
  const setDisabled = (id: string, disabled: boolean) =>
    ada.ask('POST', `/v1/server/people/${id}/disabled`, { disabled });
  const listed = async (list: string) =>
    (await body(ada.ask('GET', `/v1/server/${list}`))).items.map(({ id }: { id: string }) => id);
  person(daemon, 'grant', ada.id, 'administrator');
  await refused(setDisabled(ada.id, true), /your own account/);
  await body(bob.ask('PUT', '/v1/me', { body: { name: 'Bob' } }));
  for (const disabled of [false, true, false]) {
    assert.equal('disabledAt' in (await body(setDisabled(bob.id, disabled))), disabled);
    assert.equal((await ada.ask('POST', `/v1/server/people/${bob.id}/recovery-links`)).status, 404);
    assert.deepEqual([await listed('people'), await listed('external-people')], [[ada.id], [bob.id]]);
  }
  await operatorLink(daemon, { investigatorId: bob.id });
  assert.deepEqual(await listed('external-people'), []);
});
