// Import, search, verification and disk use, beside Python and SQLite FTS5 on the same file. Totals must equal the baseline's.
// Usage: search_bench RESULTS.json SIZE...   BENCH_ONLY lists the rows to measure besides `searchable`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { stop } from './support/upgrade.js';

type Row = { name: string; value: number; unit: string; floor: number; ratio: number };
type Baseline = { seconds: number; mib: number; queries: { query: string; total: number; ms: number }[] };
type Page = { items: unknown[]; total?: number; indexing?: boolean };

const VOCABULARY = 100_000,
  ROUNDS = 9,
  SHARED_STUDIES = 1000,
  MIB = 2 ** 20;
const [results = '', ...sizes] = process.argv.slice(2);
const wants = (name: string) => !process.env['BENCH_ONLY'] || process.env['BENCH_ONLY'].split(',').includes(name);

let seed = 1;
const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
const pick = (letters: string) => letters[Math.floor(random() * letters.length)]!;

/** By rank. As in English, frequent words are short, and frequency follows Zipf's law. */
const WORDS = Array.from({ length: VOCABULARY }, (_, rank) =>
  Array.from({ length: Math.min(4, String(rank).length) }, () => pick('bcdfghklmnprstv') + pick('aeiou')).join(''),
);
const words = (count: number) =>
  Array.from({ length: count }, () => WORDS[Math.floor(VOCABULARY ** random())]).join(' ');
const rareWord = () => WORDS[Math.floor(VOCABULARY * random())]!;

const QUERIES = [
  WORDS[20]!,
  WORDS[5000]!,
  `${WORDS[100]} AND ${WORDS[200]}`,
  `(${WORDS[300]} OR ${WORDS[400]}) NOT ${WORDS[50]}`,
  `"${WORDS[10]} ${WORDS[11]}"`,
  `${WORDS[500]!.slice(0, 4)}*`,
  `title:${WORDS[100]}`,
];

function csvOf(studies: number): string {
  const rows = Array.from({ length: studies }, (_, i) => [
    words(14),
    words(240),
    `${rareWord()} A; ${rareWord()} B; ${rareWord()} C`,
    `Journal ${i % 500}`,
    1990 + (i % 35),
    `10.1000/${i}`,
  ]);
  return `title,abstract,authors,journal,year,doi\n${rows.join('\n')}\n`;
}

function baselineOf(csv: string, directory: string): Baseline {
  const input = join(directory, 'baseline.csv'),
    database = join(directory, 'baseline.sqlite');
  writeFileSync(input, csv);
  const output = execFileSync('python3', ['tests/load/search_baseline.py', input, database, ...QUERIES], {
    encoding: 'utf8',
  });
  return { ...(JSON.parse(output) as Baseline), mib: statSync(database).size / MIB };
}

async function seconds(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

async function medianMs(work: () => Promise<unknown>): Promise<number> {
  const times = [];
  for (let round = 0; round < ROUNDS; round++) times.push(1000 * (await seconds(work)));
  return times.sort((a, b) => a - b)[ROUNDS >> 1]!;
}

/** Without the contract checks of the tests' caller, which would be timed too. */
async function request(review: Review, path: string, csv?: string): Promise<string> {
  const headers = {
    Authorization: `Bearer ${review.admin.token}`,
    ...(csv && { 'Content-Type': 'text/csv', 'Idempotency-Key': newKey() }),
  };
  const response = await fetch(review.daemon.api + review.path + path, {
    headers,
    ...(csv && { method: 'POST', body: csv }),
  });
  const text = await response.text();
  assert.ok(response.ok, text);
  return text;
}

const page = async (review: Review, path: string) => JSON.parse(await request(review, path)) as Page;

async function importFile(review: Review, csv: string): Promise<void> {
  let operation = JSON.parse(await request(review, '/imports', csv)) as {
    id: string;
    status: string;
    finishedAt?: string;
  };
  while (!operation.finishedAt) {
    await setTimeout(25);
    operation = JSON.parse(await request(review, `/operations/${operation.id}`)) as typeof operation;
  }
  assert.equal(operation.status, 'succeeded');
}

async function makeSearchable(review: Review, csv: string): Promise<void> {
  await importFile(review, csv);
  for (const path of [`/search?q=${WORDS[5000]}`, '/studies?sort=title&limit=1'])
    while ((await page(review, path)).indexing) await setTimeout(25);
}

/** The mean over the queries, and that of the baseline plus a plain GET. */
async function queryMs(review: Review, baseline: Baseline): Promise<[number, number]> {
  const plainMs = await medianMs(() => request(review, '')),
    table = [];
  for (const { query, total, ms } of baseline.queries) {
    const path = `/studies?limit=50&query=${encodeURIComponent(query)}`;
    assert.equal((await page(review, path)).total, total, query);
    table.push({ query, total, ms: await medianMs(() => request(review, path)), floor: ms + plainMs });
  }
  console.table(table);
  return [
    table.reduce((sum, { ms }) => sum + ms, 0) / table.length,
    table.reduce((sum, { floor }) => sum + floor, 0) / table.length,
  ];
}

/** A small import that starts when a large one has been stored and its index requested, and the same import alone. */
async function sharedSeconds(largeCsv: string): Promise<[number, number]> {
  const daemon = await Daemon.start(),
    csv = csvOf(SHARED_STUDIES);
  const alone = await Review.create(daemon),
    large = await Review.create(daemon),
    behind = await Review.create(daemon);
  const floor = await seconds(() => makeSearchable(alone, csv));
  await importFile(large, largeCsv);
  const [, value] = await Promise.all([
    page(large, `/search?q=${WORDS[5000]}`),
    seconds(() => makeSearchable(behind, csv)),
  ]);
  await daemon.done();
  return [value, floor];
}

async function measure(
  studies: number,
  report: (name: string, unit: string, value: number, floor: number) => void,
): Promise<void> {
  const daemon = await Daemon.start(),
    csv = csvOf(studies),
    baseline = baselineOf(csv, dirname(dataOf(daemon)));
  const review = await Review.create(daemon);
  report('searchable', 's', await seconds(() => makeSearchable(review, csv)), baseline.seconds);
  if (wants('query')) report('query', 'ms', ...(await queryMs(review, baseline)));
  if (wants('verify'))
    report(
      'verify',
      's',
      await seconds(async () => {
        assert.match(await request(review, '/verification'), /"findings":0\b/);
      }),
      baseline.seconds,
    );
  await stop(daemon);
  if (wants('disk') && process.env['EVIDENCED_TEST_STORE'] !== 'mongodb')
    report(
      'disk',
      'MiB',
      parseInt(execFileSync('du', ['-sk', dataOf(daemon)], { encoding: 'utf8' })) / 1024,
      baseline.mib,
    );
  await daemon.done();
  if (wants('searchable-shared')) report('searchable-shared', 's', ...(await sharedSeconds(csv)));
}

const rows: Row[] = [],
  rounded = (value: number) => Number(value.toPrecision(3));
for (const size of sizes)
  await measure(Number(size), (name, unit, value, floor) => {
    rows.push({
      name: size === sizes.at(-1) ? name : `${name}-${size}`,
      value: rounded(value),
      unit,
      floor: rounded(floor),
      ratio: rounded(value / floor),
    });
  });
console.table(rows);
writeFileSync(results, JSON.stringify({ rows }, null, 1));
