// What the console concludes from the responses of daemons of several releases.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fetchFromNewest, isUpgradePending, RELEASE_LEVEL } from '../../web/src/api/upgrade.js';

const URL_OF_PROTOCOL = 'http://127.0.0.1/v1/projects/1/protocol';
const ACTIVATED_0_7_0 = { 'Upgrade-Status': 'activated' };
const pending = (level: number) => ({ 'Upgrade-Status': 'pending', 'Store-Level': `${level}` });

test('an upgrade from 0.7.0 hides nothing that worked, and shows no read of that release', async (context) => {
  const responses: Record<string, string>[] = [];
  context.mock.method(globalThis, 'fetch', () => {
    const response = new Response('{}', { headers: { 'X-Request-Id': 'id', ...responses.shift() } });
    return Promise.resolve(Object.defineProperty(response, 'url', { value: URL_OF_PROTOCOL }));
  });
  const read = async (...headers: Record<string, string>[]) => {
    responses.push(...headers);
    return (await fetchFromNewest(URL_OF_PROTOCOL)).headers.get('Store-Level');
  };

  await read(pending(6));
  assert.equal(isUpgradePending(), true);

  assert.equal(await read(ACTIVATED_0_7_0, pending(7)), '7');
  assert.deepEqual([isUpgradePending(), isUpgradePending(RELEASE_LEVEL)], [false, true]);

  await read({ 'Upgrade-Status': 'activated', 'Store-Level': '8' });
  assert.equal(isUpgradePending(RELEASE_LEVEL), false);
});
