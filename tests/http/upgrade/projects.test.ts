import assert from 'node:assert/strict';
import { Caller, newKey, ok } from '../support/caller.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'a creation that a release committed is replayed, although its request has new members',
  {},
  async ({ daemon }) => {
    const admin = new Caller(daemon, 'evidenced:create-project'),
      header = { 'Idempotency-Key': newKey() };
    const create = async () => ok(await admin.api.POST('/v1/projects', { params: { header }, body: { name: 'P' } }));
    const first = await create();
    await upgrade(daemon);
    assert.deepEqual(await create(), first);
  },
);
