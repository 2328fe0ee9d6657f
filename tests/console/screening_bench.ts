// At one vote a second, for argv[2] votes: milliseconds from a key press to the frame that shows the next abstract,
// and each vote's requests and main-thread time. Writes the row vote-requests into the directory argv[3].
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { launch, newProfile, sees } from './browser.js';

const VOTES = Number(process.argv[2]),
  MOST_POLLS = Math.ceil(VOTES / 2),
  ADDED_MS = 100,
  SETTLE_MS = 6000,
  TARGET_RATIO = 1.5;
/** Read about twice a minute, however many votes there are. More than MOST_POLLS count as the votes' requests. */
const POLLED = /\/(overview|inbox|highlights|progress|votes|profiles\/[^/]+)(\?|$)/;
const ABSTRACT =
  'Adults with asthma were randomised to breathing exercises or usual care and followed for one year. '.repeat(18);

/** Runs in the page. Resolves after the first frame in which the title differs. */
function timeNextKey(): Promise<number> {
  const title = () => document.querySelector('article h2')?.textContent,
    before = title();
  let pressedAt = NaN;
  addEventListener('keydown', ({ timeStamp }) => (pressedAt = timeStamp), { once: true, capture: true });
  // Observe before the key: the console's listener comes first, and has drawn the next study when this one runs.
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!title() || title() === before) return;
      observer.disconnect();
      requestAnimationFrame(() => window.setTimeout(() => resolve(performance.now() - pressedAt)));
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  });
}

async function measure(
  daemon: Daemon,
  browser: Browser,
  latency: number,
): Promise<Record<'latency' | 'median' | 'p95' | 'max' | 'requests' | 'polls' | 'threadMs', number>> {
  const review = await Review.create(daemon),
    reviewer = await review.member('reviewer');
  await review.addStudies(Array.from({ length: VOTES + 10 }, (_, i) => ({ title: `Trial ${i}`, abstract: ABSTRACT })));
  await body(
    review.admin.post(`${review.path}/highlights`, {
      baseVersion: 0,
      include: ['random*', 'asthma'],
      exclude: ['usual care'],
    }),
  );
  const { stage } = await Screening.add(review, {
    agreement: { mode: 'dual' },
    criteria: 'Randomised trials in adults.',
  });
  const page = await newProfile(browser),
    devtools = await page.context().newCDPSession(page),
    times: number[] = [];
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', {
    offline: false,
    latency,
    downloadThroughput: -1,
    uploadThroughput: -1,
  });
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/next/${stage}?token=${reviewer.token}`);
  await page.locator('article mark').first().waitFor();
  await setTimeout(SETTLE_MS);
  const requests: string[] = [];
  page.on('request', (request) => request.url().includes('/v1/') && requests.push(request.url()));
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const threadMs = async () =>
    1000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const startMs = await threadMs();
  for (let vote = 0, due = performance.now(); vote < VOTES; vote++) {
    const timed = page.evaluate(timeNextKey);
    await setTimeout(Math.max(100, (due += 1000) - performance.now()));
    await page.keyboard.press('ie'[vote % 2]!);
    times.push(await timed);
  }
  await sees(page, `You have screened ${VOTES}, 10 are left`);
  const usedMs = (await threadMs()) - startMs;
  const polls = Math.min(MOST_POLLS, requests.filter((url) => POLLED.test(url)).length);
  await page.context().close();
  times.sort((a, b) => a - b);
  const quantile = (share: number) => Math.round(times[Math.ceil(share * VOTES) - 1]! * 10) / 10;
  return {
    latency,
    median: quantile(0.5),
    p95: quantile(0.95),
    max: quantile(1),
    requests: (requests.length - polls) / VOTES,
    polls,
    threadMs: Math.round(usedMs / VOTES),
  };
}

assert.ok(VOTES > 0 && VOTES < 500, 'give a number of votes below 500');
const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
  browser = await launch();
try {
  const direct = await measure(daemon, browser, 0),
    delayed = await measure(daemon, browser, ADDED_MS);
  console.table([direct, delayed]);
  const row = {
    name: 'vote-requests',
    value: direct.requests,
    target: 2,
    polls: direct.polls,
    threadMs: direct.threadMs,
  };
  mkdirSync(process.argv[3]!, { recursive: true });
  writeFileSync(`${process.argv[3]}/vote-requests.json`, `${JSON.stringify(row)}\n`);
  console.log(`Ratio of the medians: ${(delayed.median / direct.median).toFixed(2)} (target: at most ${TARGET_RATIO})`);
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
