// The generated review with every feature in use. It is generated once for each scale, and then loaded from its dump.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Daemon } from '../../http/support/daemon.js';
import { Client } from './client.js';
import { addExtractionFeatures } from './full/extraction.js';
import { addPaper } from './full/paper.js';
import { addScreeningFeatures } from './full/screening.js';
import { Site } from './full/site.js';
import { dump, generate, loadDump, type Review } from './review.js';

const SOURCES = 'tests/load/reports';
const directory = process.env['BENCH_REVIEWS'] ?? 'build/bench/reviews';

async function addFeatures(site: Site) {
  const screening = await addScreeningFeatures(site);
  const extraction = await addExtractionFeatures(site);
  const paper = await addPaper(site, extraction.checkedForm);
  return { study: site.included[0]!, ...screening, ...extraction, ...paper };
}

/** One record of each kind. `study` is pooled, and has something of all that a study can have. */
export type Ids = Awaited<ReturnType<typeof addFeatures>>;
export type FullReview = Review & { ids: Ids };
type Stored = Omit<FullReview, 'admin' | 'reviewers'> & { admin: string; reviewers: [string, string] };

function generatorDigest(): string {
  const steps = readdirSync(join(SOURCES, 'full')).map((name) => `full/${name}`);
  const hash = createHash('sha256');
  for (const name of ['review.ts', 'full_review.ts', ...steps.sort()]) hash.update(readFileSync(join(SOURCES, name)));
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

/** Loads the review at this multiple of the usual size. The daemon then indexes it in the background. */
export async function loadFullReview(daemon: Daemon, scale: number): Promise<FullReview> {
  const stem = await storedReview(scale);
  const stored = JSON.parse(readFileSync(`${stem}.json`, 'utf8')) as Stored;
  await loadDump(daemon, `${stem}.evdump`);
  const [first, second] = stored.reviewers;
  const reviewers: Review['reviewers'] = [new Client(daemon, first), new Client(daemon, second)];
  return { ...stored, admin: new Client(daemon, stored.admin), reviewers };
}
