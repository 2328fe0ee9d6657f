// The longest chain of requests, each sent after the one before had ended, until the Overview has its data. The browser
// has an empty cache and a sign-in cookie. Adds argv[2] ms of latency, and writes the row into the directory argv[3].
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Request } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { ctl } from '../http/support/integrity.js';
import { click, launch, newProfile } from './browser.js';

const [latency = '', directory = ''] = process.argv.slice(2);
const daemon = await Daemon.start({ 'console-directory': 'web/dist', 'sign-in-url': 'loopback' });
const browser = await launch();
try {
  const first = await newProfile(browser);
  await first.goto(JSON.parse(ctl(['sign-in-link', '--json', '--control', daemon.control])).url);
  await click(first, 'Sign in');
  await click(first, 'New project');
  await first.getByLabel('Title of the review').fill('Asthma');
  await first.getByLabel('Your name').fill('Ada');
  await click(first, 'Create project');
  await first.waitForURL(/projects/);
  const address = /^.*#\/projects\/[\w-]+/.exec(first.url())![0];
  const page = await first.context().newPage();
  await first.close();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.clearBrowserCache');
  const conditions = { offline: false, latency: Number(latency), downloadThroughput: -1, uploadThroughput: -1 };
  await devtools.send('Network.emulateNetworkConditions', conditions);

  const depths = new Map<Request, number>();
  let deepestEnded = 0;
  const seen = new Set<string>();
  page.on('request', (request) => {
    // A script that is fetched and then imported comes from the cache the second time.
    const isCached = request.url().includes('/chunks/') && seen.has(request.url());
    if (!isCached) depths.set(request, deepestEnded + 1);
    // The page's links are followed before its own request counts as ended.
    if (request.isNavigationRequest()) deepestEnded = 1;
    seen.add(request.url());
  });
  page.on('requestfinished', (request) => (deepestEnded = Math.max(deepestEnded, depths.get(request) ?? 0)));
  const startMs = performance.now();
  await page.goto(address, { waitUntil: 'commit' });
  await page.getByText('At any time:').waitFor();
  const elapsedMs = Math.round(performance.now() - startMs);
  const requests = [...depths].map(([request, depth]) => ({ depth, path: new URL(request.url()).pathname }));
  console.table(requests);
  const overviews = [...depths.keys()].filter((request) => /\/overview\?review=true$/.test(request.url()));
  assert.equal(overviews.length, 1, 'the page must use the early response');
  const needed = [/\/me$/, /\/projects\/[\w-]+$/, /\/stages$/, /\/overview$/];
  const value = Math.max(...needed.map((pattern) => requests.find(({ path }) => pattern.test(path))!.depth));
  const row = { name: 'console-start', value, target: 5, elapsedMs };
  console.log(row);
  mkdirSync(directory, { recursive: true });
  writeFileSync(`${directory}/console-start.json`, `${JSON.stringify(row)}\n`);
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
