// The client in Node.js, whose globals include a `sessionStorage` and Web Locks that the whole process shares.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { claimTab, memoryStore } from '#client';

test('the client keeps nothing in the storage of the process', async () => {
  const tab = await claimTab();
  tab.release();
  assert.equal(sessionStorage.length, 0);
});

test('a tab that holds no lock in this process does not count as closed', async () => {
  const shared = memoryStore();
  const elsewhere = await claimTab({ shared, locks: null });
  const here = await claimTab({ shared });
  assert.equal(await here.isClosed(elsewhere.id), null);
});

test('a program that never releases its tab ends, without a warning', () => {
  const program = `import { claimTab, memoryStore } from '${import.meta.resolve('#client')}'; await claimTab();`;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    encoding: 'utf8',
    timeout: 60_000,
  });
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' });
});
