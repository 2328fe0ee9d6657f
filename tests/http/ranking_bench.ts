// The benchmark rows of priority screening, through the real daemon.
//   ranking_bench.js OUT replay [RUNS]    loss and stopping on the labelled searches in EVIDENCED_TEST_DATA/screening
//   ranking_bench.js OUT scale STUDIES    time and memory on generated abstracts
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Caller, Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { ranked, screenNext } from './support/ranking.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';

type Row = { name: string; value: number; baseline?: number; ratio?: number };
type Priors = { priorIncludedRow: number; priorExcludedRow: number };
type Baseline = { loss: number; reviewTitle: string; runs: Priors[] };
type Replay = { loss: number; recall: number; saved: number };

const rows: Row[] = [],
  single = { agreement: { mode: 'single' as const } };
const mean = (values: number[]): number => values.reduce((sum, value) => sum + value) / values.length;
const quantile = (values: number[], q: number): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length * q)]!;

function report(name: string, value: number, baseline?: number): void {
  rows.push({ name, value, ...(baseline !== undefined && { baseline, ratio: value / baseline }) });
  console.log(JSON.stringify(rows.at(-1)));
}

async function reviewOf(daemon: Daemon, name: string, studies: Schemas['StudyRow'][]): Promise<Review> {
  const review = await Review.create(daemon, name);
  for (let at = 0; at < studies.length; at += 500) await review.addStudies(studies.slice(at, at + 500));
  assert.equal(new Set(review.studies).size, studies.length);
  return review;
}

/* A person's vote takes longer than a retrain. To save time the replay waits for one after every vote only at first. */
const waitsAfter = (votes: number): boolean => votes <= 300 || votes % 10 === 0;

/** Without priors it ends at the last inclusion, and `recall` and `saved` mean nothing. */
async function replay(records: Record<string, string>[], title: string, priors?: Priors): Promise<Replay> {
  const daemon = await Daemon.start();
  const review = await reviewOf(
    daemon,
    title,
    records.map((row, i) => ({ customId: `r${i}`, title: row['title']!, abstract: row['abstract']! })),
  );
  const screening = await Screening.add(review, single, { order: 'priority' }),
    reviewer = await review.member('reviewer');
  const relevant = new Set(review.studies.filter((_, i) => records[i]!['label_included'] === '1'));
  if (priors) {
    await body(screening.decide(reviewer, review.studies[priors.priorIncludedRow]!, 'include'));
    await body(screening.decide(reviewer, review.studies[priors.priorExcludedRow]!, 'exclude'));
  }
  const total = records.length - (priors ? 2 : 0),
    wanted = relevant.size - (priors ? 1 : 0);
  let found = 0,
    positions = 0,
    stop = priors ? undefined : { recall: 1, saved: 0 };
  for (let votes = 0; votes < total && (found < wanted || !stop); votes++) {
    const ranking = waitsAfter(votes) ? await ranked(screening) : undefined;
    if (ranking?.stopping!.canStop)
      stop ??= { recall: ranking.included / relevant.size, saved: ranking.untouched / records.length };
    if (!relevant.has(await screenNext(screening, reviewer, (study) => relevant.has(study)))) continue;
    found++;
    positions += votes + 1;
  }
  await daemon.done();
  return {
    loss: (positions - (wanted * (wanted + 1)) / 2) / (wanted * (total - wanted)),
    ...(stop ?? { recall: 1, saved: 0 }),
  };
}

async function replaySets(runs: number): Promise<void> {
  const { path, skip } = testData('screening');
  assert.ok(!skip, String(skip));
  const { sets } = JSON.parse(readFileSync(`${path}/baseline.json`, 'utf8')) as { sets: Record<string, Baseline> };
  for (const [name, baseline] of Object.entries(sets)) {
    if (!name.includes(process.env['BENCH_ONLY'] ?? '')) continue;
    const records = parseRecords(readFileSync(`${path}/${name}.csv`, 'utf8'));
    const primed = await Promise.all(baseline.runs.map((priors) => replay(records, baseline.reviewTitle, priors)));
    report(`ranking-${name}-loss`, mean(primed.map((run) => run.loss)), baseline.loss);
    report(`ranking-${name}-least-recall`, Math.min(...primed.map((run) => run.recall)), 0.95);
    report(`ranking-${name}-work-saved`, mean(primed.map((run) => run.saved)));
    if (runs === 0) continue;
    // A name without words leaves the first studies in random order.
    const [cold, ...random] = await Promise.all(
      [baseline.reviewTitle, ...Array<string>(runs).fill('-')].map((title) => replay(records, title)),
    );
    report(`ranking-${name}-cold-loss`, cold!.loss, mean(random.map((run) => run.loss)));
  }
}

async function timed(
  times: number,
  work: (i: number) => Promise<unknown>,
  between?: () => Promise<unknown>,
): Promise<number[]> {
  const durations = [];
  for (let i = 0; i < times; i++) {
    const start = performance.now();
    await work(i);
    durations.push(performance.now() - start);
    await between?.();
  }
  return durations;
}

async function metric(daemon: Daemon, name: string): Promise<number> {
  return Number(new RegExp(`^${name} (.*)`, 'm').exec(await (await fetch(`${daemon.admin}/metrics`)).text())![1]);
}

/** The median time of Next, with a vote after each. */
async function nextTime(
  screening: Screening,
  reviewer: Caller,
  includes: (study: string) => boolean,
  times: number,
): Promise<number> {
  let study = '';
  return quantile(
    await timed(
      times,
      async () => {
        study = (await screening.next(reviewer)).study!;
      },
      () =>
        body(screening.decide(reviewer, study, includes(study) ? 'include' : 'exclude')).then(() => ranked(screening)),
    ),
    0.5,
  );
}

async function scale(size: number): Promise<void> {
  let seed = 1;
  const word = (): string =>
    `w${Math.floor(50_000 ** (((seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647) ** 1.5))}`;
  const text = (words: number): string => Array.from({ length: words }, word).join(' ');
  const studies = Array.from({ length: size }, (_, i) => ({
    customId: `r${i}`,
    title: text(12),
    abstract: `${text(210)}${i % 20 ? '' : ' topic'}`,
  }));
  const daemon = await Daemon.start(),
    review = await reviewOf(daemon, 'Topic', studies),
    reviewer = await review.member('reviewer');
  const relevant = new Set(review.studies.filter((_, i) => i % 20 === 0)),
    includes = (study: string): boolean => relevant.has(study);
  const labels = Math.min(1000, size / 4),
    samples = labels / 10;
  const random = await Screening.add(review, single),
    priority = await Screening.add(review, single, { order: 'priority' });
  await Promise.all([random.next(reviewer), priority.next(reviewer)]); // begins to fill the pools
  await timed(labels, (i) => body(priority.decide(reviewer, review.studies[i]!, i % 20 ? 'exclude' : 'include')));
  assert.equal((await ranked(priority)).state, 'trained');
  // The import's indexing would slow whichever side came first.
  for (const query of ['search?q=none', 'studies?sort=title&limit=1'])
    while ((await body(review.admin.get(`${review.path}/${query}`))).indexing) await setTimeout(1000);

  const training = (): Promise<number[]> =>
    Promise.all(['sum', 'count'].map((part) => metric(daemon, `evidenced_ranking_training_seconds_${part}`)));
  const before = await training(),
    next = await nextTime(priority, reviewer, includes, samples),
    after = await training();
  report('ranking-next', next, await nextTime(random, reviewer, includes, samples));

  const other = await Review.ready(daemon, labels),
    extractors = [await other.member('reviewer'), await other.member('reviewer')];
  const saves = async (who: Caller): Promise<number> =>
    quantile(
      await timed(labels, (i) => body(who.post(`${other.session(other.studies[i])}/save`, other.body({})))),
      0.99,
    );
  const quiet = await saves(extractors[0]!),
    voting = new AbortController();
  const votes = (async () => {
    while (!voting.signal.aborted) await screenNext(priority, reviewer, includes).then(() => ranked(priority));
  })();
  report('ranking-save-p99', await saves(extractors[1]!), quiet);
  voting.abort();
  await votes;
  report('ranking-resident', (await metric(daemon, 'process_resident_memory_bytes')) / 2 ** 20, 500);
  report('ranking-model-size', (await metric(daemon, 'evidenced_ranking_memory_bytes')) / 2 ** 20);
  await daemon.done();

  // Last, because it blocks for longer than the daemon keeps an idle connection.
  const peer = spawnSync(process.env['PYTHON'] ?? 'python3', ['tests/load/ranking_baseline.py', String(labels)], {
    input: studies.map((study) => `${study.title} ${study.abstract}`).join('\n'),
    encoding: 'utf8',
  });
  if (peer.status !== 0) console.error('no baseline for ranking-retrain: it needs scikit-learn');
  report(
    'ranking-retrain',
    (after[0]! - before[0]!) / (after[1]! - before[1]!),
    peer.status === 0 ? Number(peer.stdout) : undefined,
  );
}

const [out, job, number] = process.argv.slice(2);
await (job === 'scale' ? scale(Number(number)) : replaySets(Number(number ?? 3)));
writeFileSync(out!, `${JSON.stringify(rows, null, 1)}\n`);
