// Runs the previous release, so that a test can write data with it and continue with this build.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { TestContext } from 'node:test';
import { Daemon } from './daemon.js';
import type { Review } from './review.js';

export const onMongoDB = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';

/** A database that no other test has used, so it has none of this build's indexes. */
export const newDatabase = () => `${process.env['EVIDENCED_TEST_MONGODB_PREFIX'] ?? ''}${randomUUID()}`;

/** A daemon of the previous release on an empty store. It is removed when the test ends. */
export async function startReleased(context: TestContext, database = newDatabase()): Promise<Daemon> {
  const store = onMongoDB ? process.env['MONGODB_URI']!.replace(/^([^/]*\/\/[^/?]*)[^?]*/, `$1/${database}`) : 'embedded';
  const daemon = await Daemon.start({ store }, {}, true);
  context.after(() => daemon.done());
  return daemon;
}

export async function stop(daemon: Daemon): Promise<void> {
  daemon.signal('SIGTERM');
  assert.equal(await daemon.ended(), 0);
}

/** Stops the daemon and starts this build on its data. Existing callers follow it. */
export async function upgrade(daemon: Daemon): Promise<void> {
  await stop(daemon);
  daemon.released = false;
  await daemon.restart();
}

/** Asserts that verification has no findings, and returns its counts. */
export async function verified(review: Review): Promise<Record<string, number>> {
  const { text } = await review.admin.get(`${review.path}/verification`);
  const { summary } = JSON.parse(text.trim().split('\n').at(-1)!);
  assert.equal(summary?.findings, 0, text);
  return summary;
}
