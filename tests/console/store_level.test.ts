// What the console concludes from the responses of daemons of several releases.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fetchFromNewest, isUpgradePending, RELEASE_LEVEL } from '../../web/src/api/upgrade.js';

const URL_OF_PROTOCOL = 'http://127.0.0.1/v1/projects/1/protocol';
const PREVIOUS = { 'Store-Level': `${RELEASE_LEVEL - 1}`, 'Supported-Level': `${RELEASE_LEVEL - 1}` };
const newest = (level: number) => ({ 'Store-Level': `${level}`, 'Supported-Level': `${RELEASE_LEVEL}` });

test('an upgrade is pending until a response has the new level, and shows no read of the previous release', async (context) => {
  const responses: Record<string, string>[] = [];
  context.mock.method(globalThis, 'fetch', () => {
    const response = new Response('{}', { headers: { 'X-Request-Id': 'id', ...responses.shift() } });
    return Promise.resolve(Object.defineProperty(response, 'url', { value: URL_OF_PROTOCOL }));
  });
  const read = async (...headers: Record<string, string>[]) => {
    responses.push(...headers);
    return Number((await fetchFromNewest(URL_OF_PROTOCOL)).headers.get('Supported-Level'));
  };

  await read({});
  assert.equal(isUpgradePending(), false, 'a response without a level says nothing');

  assert.equal(await read(PREVIOUS, newest(RELEASE_LEVEL - 1)), RELEASE_LEVEL);
  assert.equal(isUpgradePending(), true);

  await read(newest(RELEASE_LEVEL));
  assert.equal(isUpgradePending(), false);
});
