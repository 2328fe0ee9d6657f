// The generated review with every feature in use. It is generated once for each scale, and kept as a dump and as a data directory.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Daemon } from '../../http/support/daemon.js';
import { dataOf } from '../../http/support/integrity.js';
import { Client } from './client.js';
import { awaitIdle } from './costs.js';
import { addFeatures, type Ids } from './full/features.js';
import { Site } from './full/site.js';
import { dump, generate, loadDump, type Review } from './review.js';

const SOURCES = 'tests/load/reports';
const directory = process.env['BENCH_REVIEWS'] ?? 'build/bench/reviews';

export type FullReview = Review & { ids: Ids };
type Stored = Omit<FullReview, 'admin' | 'reviewers'> & { admin: string; reviewers: [string, string] };

function generatorDigest(): string {
  const steps = readdirSync(join(SOURCES, 'full')).map((name) => `full/${name}`);
  const hash = createHash('sha256');
  for (const name of ['review.ts', ...steps.sort()]) hash.update(readFileSync(join(SOURCES, name)));
  return hash.digest('hex').slice(0, 12);
}

/** The ids are written last, so an interrupted run leaves nothing that counts as a review. */
async function store(scale: number, stem: string): Promise<void> {
  console.log(`generating ${stem}.evdump`);
  const daemon = await Daemon.start({ store: 'embedded', 'request-seconds': '600' });
  const { studies, ...review } = await generate(daemon, scale);
  const ids = await addFeatures(new Site(review, studies, scale));
  const [first, second] = review.reviewers;
  const stored: Stored = { ...review, ids, admin: review.admin.id, reviewers: [first.id, second.id] };
  const partial = `${stem}.${process.pid}`;
  mkdirSync(directory, { recursive: true });
  await dump(review, partial);
  renameSync(partial, `${stem}.evdump`);
  writeFileSync(`${stem}.json`, JSON.stringify(stored, null, 1));
  await daemon.done();
}

/** Generates the review unless it is stored. Returns the path of its files, without their extension. */
export async function storedReview(scale: number): Promise<string> {
  const stem = join(directory, `full-${scale}-${generatorDigest()}`);
  if (!existsSync(`${stem}.json`)) await store(scale, stem);
  return stem;
}

async function whileStopped(daemon: Daemon, work: () => void): Promise<void> {
  daemon.signal('SIGTERM');
  await daemon.ended();
  work();
  await daemon.restart();
}

/** Loading and indexing ten times the size takes a minute, and copying the result takes seconds. */
async function loadEmbedded(daemon: Daemon, stem: string): Promise<void> {
  const [kept, partial] = [`${stem}.data`, `${stem}.${process.pid}`];
  if (existsSync(kept))
    return whileStopped(daemon, () => {
      rmSync(dataOf(daemon), { recursive: true });
      cpSync(kept, dataOf(daemon), { recursive: true });
    });
  await loadDump(daemon, `${stem}.evdump`);
  await awaitIdle(daemon, 2000);
  await whileStopped(daemon, () => cpSync(dataOf(daemon), partial, { recursive: true }));
  if (existsSync(kept))
    rmSync(partial, { recursive: true }); // another run was faster
  else renameSync(partial, kept);
}

/**
 * Gives a new daemon the review at this multiple of the usual size. On the embedded store it restarts, so its ports change.
 * It may then still be indexing.
 */
export async function loadFullReview(daemon: Daemon, scale: number): Promise<FullReview> {
  const stem = await storedReview(scale);
  const stored = JSON.parse(readFileSync(`${stem}.json`, 'utf8')) as Stored;
  await (daemon.store === 'embedded' ? loadEmbedded(daemon, stem) : loadDump(daemon, `${stem}.evdump`));
  const [first, second] = stored.reviewers;
  const reviewers: Review['reviewers'] = [new Client(daemon, first), new Client(daemon, second)];
  return { ...stored, admin: new Client(daemon, stored.admin), reviewers };
}
