// The time until each page of a project is complete, after a vote, in a large review with every feature in use, beside
// the same for the list of studies. The arguments are the directory for pages.json, the multiple of the usual size, the
// number of rounds, and optionally the beginnings of some pages' paths, with commas. Those pages print their requests too.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { Daemon } from '../http/support/daemon.js';
import { prepareFullTextVote } from '../load/reports/after_change.js';
import { awaitIdle, cpuMs } from '../load/reports/costs.js';
import { loadFullReview, type FullReview } from '../load/reports/full_review.js';
import { launch, newProfile } from './browser.js';
import { visitsOf, type Visit } from './page_addresses.js';
import { longestChain, pageLoader, type PageLoad } from './page_load.js';
import { pdf } from './pdf_pages.js';

const BASELINE = 'studies';
/** Every ratio depends on the baseline, so it gets more samples. */
const PAGES_PER_BASELINE = 15;
const TARGET = 3;
const [directory = '', scale = '', roundsText = '', only = ''] = process.argv.slice(2);
const rounds = Number(roundsText);

type Sample = PageLoad & { daemonCpuMs: number; browserCpuMs: number };

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1]!;
const isWanted = ({ route }: Visit) => route === BASELINE || only.split(',').some((start) => route.startsWith(start));

/** The generator's files only begin like a PDF. */
async function attachRealPaper({ admin, path, ids }: FullReview): Promise<void> {
  async function send(method: string, to: string, body?: Uint8Array<ArrayBuffer>) {
    const headers = { Authorization: `Bearer ${admin.token}`, 'Idempotency-Key': randomUUID() };
    const response = await fetch(`${admin.daemon.api}${path}/${to}`, { method, headers, body });
    assert.ok(response.ok, await response.text());
  }
  await send('POST', `studies/${ids.study}/files?name=text.pdf`, pdf('text'));
  await send('DELETE', `files/${ids.file}`);
}

function rowOf(route: string, samples: Sample[], baselineMs: number) {
  const middle = (of: (sample: Sample) => number) => Math.round(median(samples.map(of)));
  const value = middle(({ completeMs }) => completeMs);
  return {
    name: `pages ${route}`,
    value,
    unit: 'ms',
    floor: Math.round(baselineMs),
    ratio: Number((value / baselineMs).toFixed(2)),
    target: TARGET,
    requests: middle(({ calls }) => calls.length),
    chain: middle(({ calls }) => longestChain(calls)),
    daemonCpuMs: middle(({ daemonCpuMs }) => daemonCpuMs),
    browserCpuMs: middle(({ browserCpuMs }) => browserCpuMs),
    nodes: middle(({ nodeCount }) => nodeCount),
  };
}

function printCalls(route: string, { calls, completeMs }: Sample): void {
  console.log(`${route}: complete at ${Math.round(completeMs)} ms`);
  for (const { path, startMs, endMs, bytes } of calls) {
    const figures = [startMs, endMs - startMs, bytes / 1000].map((figure) => figure.toFixed(0).padStart(6));
    const name = path.replace(/^\/v1\/projects\/[\w-]+\//, '').replace(/[\da-f-]{36}/g, 'ID');
    console.log(`  at ${figures[0]} ms for ${figures[1]} ms ${figures[2]} kB  ${name.slice(0, 100)}`);
  }
}

const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'request-seconds': '600' });
const browser = await launch();
try {
  const review = await loadFullReview(daemon, Number(scale));
  await attachRealPaper(review);
  const vote = await prepareFullTextVote(review);
  const visits = (await visitsOf(review)).filter(isWanted);
  assert.ok(visits.length > 1, `no page but the list of studies begins with ${only}`);
  const devtools = await browser.newBrowserCDPSession();
  const browserMs = async () =>
    (await devtools.send('SystemInfo.getProcessInfo')).processInfo.reduce(
      (sum, { cpuTime }) => sum + 1000 * cpuTime,
      0,
    );
  const load = await pageLoader(await newProfile(browser));
  const errors = new Set<string>();
  async function open({ route, path, person }: Visit): Promise<PageLoad> {
    const loaded = await load(`${daemon.api}/app/#/projects/${review.project}/${path}?token=${person.token}`);
    for (const error of loaded.errors) errors.add(`${route}: ${error}`);
    return loaded;
  }

  const samples = new Map(visits.map(({ route }) => [route, [] as Sample[]]));
  await awaitIdle(daemon, 2000);
  for (const visit of visits) await open(visit); // fills the caches
  const baseline = visits.find(({ route }) => route === BASELINE)!;
  const order = visits
    .filter((visit) => visit !== baseline)
    .flatMap((visit, at) => (at % PAGES_PER_BASELINE === 0 ? [baseline, visit] : [visit]));
  // Rounds of all pages, so that a busy moment of the machine does not fall on all samples of one.
  for (let round = 0; round < rounds; round++)
    for (const visit of order) {
      await vote();
      await awaitIdle(daemon, 40);
      const [daemonBefore, browserBefore] = [cpuMs(daemon), await browserMs()];
      const loaded = await open(visit);
      const costs = { daemonCpuMs: cpuMs(daemon) - daemonBefore, browserCpuMs: (await browserMs()) - browserBefore };
      samples.get(visit.route)!.push({ ...loaded, ...costs });
    }

  const baselineMs = median(samples.get(BASELINE)!.map(({ completeMs }) => completeMs));
  const rows = [...samples].map(([route, own]) => rowOf(route, own, baselineMs)).sort((a, b) => b.value - a.value);
  if (only) for (const [route, own] of samples) printCalls(route, own.at(-1)!);
  console.table(rows, ['name', 'value', 'ratio', 'requests', 'chain', 'daemonCpuMs', 'browserCpuMs', 'nodes']);
  console.log(`${rows.filter(({ ratio }) => ratio > TARGET).length} of ${rows.length} pages miss the target ${TARGET}`);
  assert.deepEqual([...errors], [], 'pages show errors');
  mkdirSync(directory, { recursive: true });
  writeFileSync(`${directory}/pages.json`, `${JSON.stringify(rows, null, 1)}\n`);
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
