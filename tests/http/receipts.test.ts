import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newKey, type Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

const isFound = async (caller: Caller, query: Record<string, string>) =>
  (await body(caller.get(`/v1/me/receipt?${new URLSearchParams(query)}`))).found;

test('a receipt is found only by its sender, also after they have left the project', async (t) => {
  const daemon = await Daemon.start();
  t.after(() => daemon.done());
  const review = await Review.create(daemon),
    ada = await review.member('admin'),
    key = newKey(),
    { project, admin } = review;
  assert.equal(await isFound(ada, { key, project }), false);
  await body(ada.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }, key));
  assert.deepEqual([await isFound(ada, { key, project }), await isFound(admin, { key, project })], [true, false]);

  assert.equal(await isFound(admin, { key }), false);
  await body(admin.post('/v1/projects', { name: 'Another' }, key));
  assert.deepEqual([await isFound(admin, { key }), await isFound(ada, { key })], [true, false]);
  await ada.refused('Malformed', 'GET', '/v1/me/receipt?key=1');
});
