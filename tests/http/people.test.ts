import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Caller, newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl } from './support/locks.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon, review: Review;
before(async () => {
  daemon = await Daemon.start();
  review = await Review.ready(daemon);
});
after(() => daemon.done());

const member = async ({ id }: Caller) =>
  (await body(review.admin.get(`${review.path}/members`))).items.find(
    (one: { investigatorId: string }) => one.investigatorId === id,
  );
const setRoles = ({ id }: Caller, roles: string[], version?: number) =>
  review.admin.post(`${review.path}/members`, {
    investigatorId: id,
    roles,
    base: version === undefined ? null : { version },
  });
const join = (caller: Caller, secret: string) => caller.post(`${review.path}/join`, { secret });
const revoke = (id: string) => review.admin.post(`${review.path}/invitations/${id}/revoke`, undefined);

async function invite(role: string, by = review.admin) {
  const secret = newKey();
  return { secret, ...(await body(by.post(`${review.path}/invitations`, { secret, roles: [role] }))) };
}

test('erasure removes the name and leaves roles and work as they were', async () => {
  const ada = await review.member('reviewer'),
    path = `/v1/people/${ada.id}`;
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  const visible = () => Promise.all([body(ada.get('/v1/me')), member(ada), body(ada.get(review.session()))]),
    unnamed = await visible();
  assert.deepEqual(unnamed[0], { id: ada.id, name: null, suggestedName: null, canCreateProjects: false });
  await ada.refused('ValidationFailed', 'PUT', '/v1/me', { body: { name: ' ' } });
  await body(ada.ask('PUT', '/v1/me', { body: { name: ' <b>Åda ' } }));
  await body(ada.ask('PUT', '/v1/me/mail', { body: { enabled: false } }));
  await review.admin.refused('NotFound', 'DELETE', path);
  assert.equal((await member(ada)).name, '<b>Åda');
  const erased = JSON.parse((await ctl(daemon, 'person', 'erase', '--json', ada.id)).out);
  assert.deepEqual(await visible(), unnamed);
  assert.deepEqual(await body(ada.ask('DELETE', path)), erased);
  assert.match((await ctl(daemon, 'person', 'erase', newKey())).error, /No name or address/);
});

test('an invitation admits one of several people, once', async () => {
  const { id, secret } = await invite('reviewer'),
    people = [new Caller(daemon), new Caller(daemon), new Caller(daemon)];
  const replies = await Promise.all(people.map((person) => join(person, secret)));
  assert.deepEqual(replies.map(({ status }) => status).sort(), [200, 409, 409]);
  const winner = people[replies.findIndex(({ status }) => status === 200)]!;
  assert.deepEqual((await body(winner.get('/v1/projects'))).items, [
    { id: review.project, name: 'A review', roles: ['reviewer'] },
  ]);
  assert.equal((await body(review.admin.get(`${review.path}/invitations`))).items[0].acceptedBy, winner.id);
  assert.equal((await revoke(id)).problem.outcome, 'AlreadyDecided');
  await setRoles(winner, ['observer']);
  assert.deepEqual((await body(join(winner, secret))).roles, ['observer']);
  await setRoles(winner, []);
  assert.match((await join(winner, secret)).text, /already been used/);
});

test('an invitation adds to existing roles, and stays unused when it adds none', async () => {
  const { id, secret } = await invite('admin'),
    ada = await review.member('reviewer');
  assert.equal((await join(ada, id)).status, 404);
  await body(join(review.admin, secret));
  assert.deepEqual((await body(join(ada, secret))).roles, ['admin', 'reviewer']);
});

test('its author does not use an invitation up by opening it', async () => {
  const { secret } = await invite('observer');
  assert.ok(!(await body(join(review.admin, secret))).roles.includes('observer'));
  assert.deepEqual((await body(join(await review.member('reviewer'), secret))).roles, ['reviewer', 'observer']);
});

test('revoking an invitation or removing its creator ends it', async () => {
  const former = await review.member('admin'),
    first = await invite('admin'),
    second = await invite('admin', former);
  await body(revoke(first.id));
  await setRoles(former, []);
  for (const { secret } of [first, second]) assert.match((await join(new Caller(daemon), secret)).text, /been revoked/);
});

test('an invitation needs known roles and a new random secret', async () => {
  const key = newKey(),
    used = await invite('observer');
  for (const [wrong, code] of [
    [{ roles: [] }, 'roleMissing'],
    [{ roles: ['boss'] }, 'unknownRole'],
    ...[key, used.secret, used.id].map((secret) => [{ secret }, 'weakSecret'] as const),
  ] as const)
    assert.equal(
      (await review.admin.post(`${review.path}/invitations`, { secret: newKey(), roles: ['admin'], ...wrong }, key))
        .json.errors[0].code,
      code,
    );
});

test('a base version keeps one administrator from overwriting another', async () => {
  const ada = new Caller(daemon);
  await body(setRoles(ada, ['reviewer'], 0));
  await body(setRoles(ada, ['observer'], (await member(ada)).version));
  for (const stale of [0, 1]) assert.equal((await setRoles(ada, ['admin'], stale)).problem.outcome, 'StaleBase');
  assert.deepEqual((await member(ada)).roles, ['observer']);
});

test('evidencectl invites, lists, revokes and searches', async () => {
  const run = async (...words: string[]) => (await ctl(daemon, ...words, '--project', review.project)).out.trim();
  const [secret, project] = (await run('invitation', 'create', '--expires-in', '2', 'observer')).split('/').reverse();
  assert.equal((await body(join(new Caller(daemon), secret!))).projectId, project);
  const [{ createdAt, expiresAt }] = JSON.parse(await run('invitation', 'list', '--json')).items;
  assert.equal(Date.parse(expiresAt) - Date.parse(createdAt), 7_200_000);
  assert.match(await run('invitation', 'revoke', (await invite('admin')).id), /revoked/);
  await review.addStudies([{ title: 'Aspirin & stroke' }]);
  assert.match(await run('search', 'stroke & aspirin'), /Aspirin & stroke/);
  assert.match((await ctl(daemon, 'whoami')).out, /canCreateProjects/);
});
