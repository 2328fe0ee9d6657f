// Runs a release, so that a test can write data with it and continue with this build.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { asOperator, type Schemas } from './caller.js';
import { Daemon } from './daemon.js';
import { ctl } from './integrity.js';
import { runCommand } from './mongodb.js';
import { leadsToAsk, type Review } from './review.js';

export const onMongoDB = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';

/** mk/upgrade.mk builds these. */
export const releases = ['0.1.0', '0.2.0', '0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0', '0.8.0', '0.9.0'] as const;
export type Release = (typeof releases)[number];
export const since = (first: Release) => releases.slice(releases.indexOf(first));
export const before = (end: Release) => releases.slice(0, releases.indexOf(end));

/** The level of this build, once it is activated. */
export const level = 10;
/** The lowest level at which this build writes. A new store with a hold has it. */
export const floor = 9;
/** Of a store that the release has activated. */
export const levelOf = (release: Release) => releases.indexOf(release) + 1;

/** These run beside this build, and one can go back to them, until the activation. */
export const compatible = since('0.9.0');
export const incompatible = releases.filter((release) => !compatible.includes(release));

/** No other test has used this database, so it has none of this build's indexes. */
export function unusedDatabase(): { database: string; store: string } {
  const database = `${process.env['EVIDENCED_TEST_MONGODB_PREFIX'] ?? ''}${randomUUID()}`;
  const store = onMongoDB
    ? process.env['MONGODB_URI']!.replace(/^([^/]*\/\/[^/?]*)[^?]*/, `$1/${database}`)
    : 'embedded';
  return { database, store };
}

/** `daemon` runs `release` on an empty store; on MongoDB that is `database`. */
type Start = { daemon: Daemon; release: Release; database: string; context: TestContext };
type Options = {
  from?: readonly Release[];
  /** The release, 0.7.0 or later, starts with a hold, so its store has that release's floor level. */
  held?: boolean;
  skip?: boolean;
  timeout?: number;
};

/** Defines one test for each release in `from`, by default all. UPGRADE_FROM narrows them for a run. */
export function testUpgrade(
  name: string,
  { from = releases, held = false, skip = false, ...options }: Options,
  run: (start: Start) => Promise<void>,
): void {
  const chosen: readonly string[] = process.env['UPGRADE_FROM']?.split(' ') ?? releases;
  for (const release of from.filter((one) => chosen.includes(one))) {
    const directory = join(process.env['RELEASES_DIR'] ?? 'build/released', release);
    const missing = !existsSync(join(directory, 'evidenced')) && `release ${release} is not built`;
    test(`${name} (from ${release})`, { ...options, skip: skip || missing }, async (context) => {
      const { database, store } = unusedDatabase();
      const daemon = await Daemon.start({ store, ...(held && { activation: 'hold' }) }, {}, directory);
      context.after(() => daemon.done());
      await run({ daemon, release, database, context });
      // After the test's own hooks. mongod keeps some 350 files open for each database, and aborts at its limit.
      if (onMongoDB) context.after(() => runCommand(store, { dropDatabase: 1 }, database));
    });
  }
}

export async function stop(daemon: Daemon): Promise<void> {
  daemon.signal('SIGTERM');
  assert.equal(await daemon.ended(), 0);
}

/** The documented step before a new daemon starts on MongoDB. A start's own build has a time limit, which a slow disk exceeds. */
export function buildIndexes({ store }: Daemon): void {
  ctl(['indexes', 'build'], 0, {
    PATH: process.env['EVIDENCED_BIN']!,
    EVIDENCED_STORE: store,
    MONGOC_DISABLE_SHM: '1',
  });
}

/** Stops the daemon and starts this build on its data. Existing callers follow it. */
export async function upgrade(daemon: Daemon): Promise<void> {
  await stop(daemon);
  if (onMongoDB) buildIndexes(daemon);
  daemon.released = null;
  await daemon.restart();
  for (const review of leadsToAsk.get(daemon)?.splice(0) ?? []) await review.askToSeeAll();
}

/** Stops the daemon and starts a release on its data, or this build for null. */
export async function replace(
  daemon: Daemon,
  released: string | null,
  options: Record<string, string> = {},
): Promise<void> {
  await stop(daemon);
  daemon.released = released;
  await daemon.restart({}, options);
}

export async function upgradeOf(daemon: Daemon): Promise<Schemas['UpgradeView']> {
  const { status, text, json } = await asOperator(daemon, 'GET', '/v1/server/upgrade');
  assert.equal(status, 200, text);
  return json;
}

/** Objects may have gained members. Everything else must be equal. */
export function assertContains(actual: any, expected: any, where: string): void {
  if (expected === null || typeof expected !== 'object')
    return assert.equal(actual, expected, `${where}: ${actual}, was ${expected}`);
  if (Array.isArray(expected)) assert.equal(actual?.length, expected.length, `${where}.length`);
  for (const name of Object.keys(expected)) {
    if (name !== 'leaseExpiresAt') assertContains(actual?.[name], expected[name], `${where}.${name}`); // depends on the time
  }
}

/** Asserts that verification has no findings, and returns its counts. */
export async function verified(review: Review): Promise<Record<string, number>> {
  const { text } = await review.admin.get(`${review.path}/verification`);
  const { summary } = JSON.parse(text.trim().split('\n').at(-1)!);
  assert.equal(summary?.findings, 0, text);
  return summary;
}
