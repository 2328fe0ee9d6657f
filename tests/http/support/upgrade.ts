// Runs a release, so that a test can write data with it and continue with this build.
import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { asOperator, type Schemas } from './caller.js';
import { Daemon } from './daemon.js';
import { ctl } from './integrity.js';
import { runCommand } from './mongodb.js';
import { RecordingDaemon, RecordingFolder, ReplayingDaemon, type Setting } from './recorded_daemon.js';
import { RECORD_AGAIN } from './recording.js';
import { leadsToAsk, type Review } from './review.js';

export const onMongoDB = process.env['EVIDENCED_TEST_STORE'] === 'mongodb';

/** mk/upgrade.mk lists the same. */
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
type Start = {
  daemon: Daemon;
  release: Release;
  database: string;
  context: TestContext;
  /** The release is only a recording, so it cannot be started after this build. */
  isReplay: boolean;
};
type Options = {
  from?: readonly Release[];
  /** The release, 0.7.0 or later, starts with a hold, so its store has that release's floor level. */
  held?: boolean;
  /** Each release in `from` is recorded. By default only the oldest is, unless that one still runs. */
  fromEach?: boolean;
  skip?: boolean;
  timeout?: number;
};

/** The directories that hold a folder for each release: to replay instead of running it, or to record it in. */
const replayed = process.env['UPGRADE_REPLAY'];
const recordedIn = process.env['UPGRADE_RECORD'];

function folderOf(name: string, release: Release): RecordingFolder {
  const words = name
    .toLowerCase()
    .match(/[a-z0-9]+/g)!
    .slice(0, 6);
  const digest = createHash('sha256').update(name).digest('hex').slice(0, 8);
  const store = onMongoDB ? 'mongodb' : 'embedded';
  return new RecordingFolder(join(replayed ?? recordedIn ?? '', release, store, [...words, digest].join('-')));
}

async function startRelease(options: Record<string, string>, setting: Setting): Promise<Daemon> {
  if (replayed === undefined && recordedIn === undefined) return Daemon.start(options, {}, setting.released);
  assert.ok(replayed === undefined || existsSync(setting.folder.script), `The test has no recording. ${RECORD_AGAIN}`);
  const daemon = new (replayed === undefined ? RecordingDaemon : ReplayingDaemon)(options, setting);
  await daemon.restart();
  return daemon;
}

/**
 * Defines one test for each release in `from`, by default all. UPGRADE_FROM narrows them for a run. A recording is found
 * by the test's name.
 */
export function testUpgrade(
  name: string,
  { from = releases, held = false, fromEach = false, skip = false, ...options }: Options,
  run: (start: Start) => Promise<void>,
): void {
  const chosen: readonly string[] = process.env['UPGRADE_FROM']?.split(' ') ?? releases;
  const recorded = fromEach ? from : from.slice(0, 1).filter((release) => incompatible.includes(release));
  const sampled = (replayed ?? recordedIn) === undefined ? from : recorded;
  for (const release of sampled.filter((one) => chosen.includes(one))) {
    const released = join(process.env['RELEASES_DIR'] ?? 'build/released', release);
    const folder = folderOf(name, release);
    const isReplay = replayed !== undefined;
    if (isReplay && skip) continue;
    const missing = !isReplay && !existsSync(join(released, 'evidenced')) && `release ${release} is not built`;
    test(`${name} (from ${release})`, { ...options, skip: skip || missing }, async (context) => {
      const { database, store } = unusedDatabase();
      const flags = { store, ...(held && { activation: 'hold' }) };
      const daemon = await startRelease(flags, { folder, seed: name, released, database });
      context.after(() => daemon.done());
      await run({ daemon, release, database, context, isReplay }).catch((error) => {
        if (!(daemon instanceof RecordingDaemon && daemon.isComplete)) throw error;
      });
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
  if (onMongoDB && recordedIn === undefined) buildIndexes(daemon);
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

/** A release's table of answers as this build gives it, in a review without retractions. Each record is one line. */
export function withRetractedColumn(csv: string): string {
  let line = 0;
  return csv.replaceAll('\r\n', () => (line++ === 0 ? ',study/retracted\r\n' : ',false\r\n'));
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
