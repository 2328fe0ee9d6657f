// Opens an address as a bookmark does, and follows the page until it is complete.
//
// A page is complete when no request is outstanding or waits for a retry, nothing says that it is loading, and its last
// change is drawn. Only a pause shows that nothing more will come, and that pause is not counted.
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import type { Page, Request, Response } from 'playwright-core';

const QUIET_MS = 150;
const PATIENCE_MS = 120_000;
/** The client sends a request again after these. */
const RETRIED = [202, 429, 503];

/** A request to the API. The times count from the start of the navigation. */
export type Call = { path: string; startMs: number; endMs: number; bytes: number };
export type PageLoad = {
  completeMs: number;
  calls: Call[];
  nodeCount: number;
  /** What the page shows in place of its content. */
  errors: string[];
};

/** Runs in the page. Marks the end of each frame that draws a change. */
function markDrawings(): void {
  performance.setResourceTimingBufferSize(10_000);
  new MutationObserver(() => {
    performance.mark('changed');
    requestAnimationFrame(() => window.setTimeout(() => performance.mark('drawn')));
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

/** Runs in the page. Null until it has been complete for `quietMs`. */
function readIfComplete(quietMs: number): PageLoad | null {
  const lastMs = (name: string) => performance.getEntriesByName(name).at(-1)?.startTime ?? 0;
  const calls = (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
    .map((entry) => ({ entry, url: new URL(entry.name) }))
    .filter(({ url }) => url.pathname.startsWith('/v1/'))
    .map(({ entry, url }) => ({
      path: url.pathname + url.search,
      startMs: entry.startTime,
      endMs: entry.responseEnd,
      bytes: entry.decodedBodySize,
    }));
  const completeMs = Math.max(lastMs('drawn'), ...calls.map(({ endMs }) => endMs));
  const isLoading =
    !document.querySelector('main') ||
    document.querySelector('.loading, [aria-busy=true]') ||
    [...document.images].some((image) => !image.complete);
  if (isLoading || lastMs('changed') > lastMs('drawn') || performance.now() - completeMs < quietMs) return null;
  const errors = [...document.querySelectorAll<HTMLElement>('.note[role=alert]')].map((note) => note.innerText);
  if (document.querySelector('h1')?.textContent === 'Not found') errors.push('Not found');
  return { completeMs, calls, nodeCount: document.querySelectorAll('*').length, errors };
}

/** Returns the function that opens addresses in this tab. */
export async function pageLoader(page: Page): Promise<(url: string) => Promise<PageLoad>> {
  const outstanding = new Set<Request>();
  const retried = new Set<string>();
  page.on('request', (request) => outstanding.add(request));
  page.on('requestfinished', (request) => outstanding.delete(request));
  page.on('requestfailed', (request) => outstanding.delete(request));
  page.on('response', (response: Response) => {
    if (RETRIED.includes(response.status())) retried.add(response.url());
    else retried.delete(response.url());
  });
  await page.addInitScript(markDrawings);
  const isWaiting = () => outstanding.size + retried.size > 0;

  return async (url) => {
    // An address that differs only in its fragment would keep the last page's data.
    await page.goto('about:blank');
    outstanding.clear();
    retried.clear();
    await page.goto(url, { waitUntil: 'commit' });
    for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; await setTimeout(QUIET_MS / 3)) {
      const load = !isWaiting() && (await page.evaluate(readIfComplete, QUIET_MS));
      if (load && !isWaiting()) return load;
    }
    assert.fail(`${page.url()} is not complete: ${[...outstanding].map((request) => request.url())} ${[...retried]}`);
  };
}

/** The most requests of which each was sent after the one before had ended. */
export function longestChain(calls: Call[]): number {
  const depths = new Map<Call, number>();
  for (const call of calls.toSorted((a, b) => a.startMs - b.startMs)) {
    const before = [...depths].filter(([{ endMs }]) => endMs <= call.startMs);
    depths.set(call, 1 + Math.max(0, ...before.map(([, depth]) => depth)));
  }
  return Math.max(0, ...depths.values());
}
