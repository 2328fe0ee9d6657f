// Text that is typed outside a field triggers no shortcut.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import {
  DEFER_MS,
  Keystrokes,
  PAUSE_MS,
  READ_MS,
  RUN_MS,
  SEEN_MS,
  WORD_MS,
  type Hold,
  type Shortcut,
} from '../../web/src/rules/keystrokes.js';
import { until } from '../http/locks/cluster.js';
import { find, paper, read } from '../http/support/merging.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const KINDS: Record<string, Shortcut['kind']> = {
  i: 'instant',
  m: 'instant',
  e: 'instant',
  s: 'instant',
  u: 'deferred',
  q: 'deferred',
  n: 'focus',
  1: 'instant',
};

/** The keys that take effect, and those that are reported as early or as kept despite typing. `*` is a click. */
function play(text: string, gapMs: number) {
  const timers = new Set<{ run: () => void; at: number }>(),
    ran: string[] = [];
  let now = 0,
    shownAt = -Infinity,
    early = '';
  const keys = new Keystrokes((run, ms) => {
    const timer = { run, at: now + ms };
    timers.add(timer);
    return () => timers.delete(timer);
  });
  function advance(ms: number) {
    now += ms;
    for (const timer of [...timers].sort((a, b) => a.at - b.at))
      if (timer.at <= now && timers.delete(timer)) timer.run();
  }
  for (const key of text) {
    const kind = KINDS[key],
      run = (hold?: Hold) => {
        ran.push(key);
        if (kind !== 'instant') return;
        shownAt = now;
        hold!.cancel = () => assert.equal(ran.pop(), key);
      };
    if (key === '*') keys.end();
    else if (keys.press(key, kind && { kind, run, standsAlone: key === '1', shownForMs: now - shownAt }) === 'early')
      early += key;
    advance(gapMs);
  }
  const kept = keys.run?.kept.join('') ?? '';
  advance(PAUSE_MS);
  return { ran: ran.join(''), early, kept };
}

const CASES: [text: string, gapMs: number, expected: Partial<ReturnType<typeof play>>][] = [
  ['mice is used', 380, {}],
  ['small size', 450, {}],
  ['seems fine', 450, {}],
  ['used', DEFER_MS - 1, {}],
  ['include', 200, {}],
  ['i see', 200, {}],
  ['me', WORD_MS, { ran: 'me' }],
  ['11', WORD_MS - 1, {}],
  ['11', WORD_MS, { ran: '11' }],
  ['sss', 200, { ran: 'sss' }],
  ['ix', RUN_MS - 1, {}],
  ['ix', RUN_MS, { ran: 'i' }],
  ['xi', PAUSE_MS - 1, {}],
  ['xi', PAUSE_MS, { ran: 'i' }],
  ['iii', 200, { ran: 'iii' }],
  ['ie', 20, { early: 'e' }],
  ['ie', READ_MS - 1, {}],
  ['ei*', 200, {}],
  ['ie', READ_MS, { ran: 'ie' }],
  ['ieie', 220, { ran: 'ieie' }],
  ['ee', SEEN_MS, { ran: 'ee' }],
  ['ee', SEEN_MS - 1, { ran: 'e', early: 'e' }],
  ['uu', 50, { ran: 'u', early: 'u' }],
  ['i*x', 10, { ran: 'i' }],
  ['u*x', 10, { ran: 'u' }],
  ['x*i', 10, { ran: 'i' }],
  ['eui', 1200, { ran: 'eui' }],
  ['  i', 50, { ran: 'i' }],
  ['note', 200, { ran: 'n' }],
  ['ieeeex', 900, { ran: 'ie', kept: 'ie' }],
];

test('a run of typing triggers nothing, and deliberate keys do', () => {
  for (const [text, gapMs, expected] of CASES)
    assert.deepEqual(play(text, gapMs), { ran: '', early: '', kept: '', ...expected }, `${text} at ${gapMs} ms`);
  for (const first of 'abcdefghijklmopqrstuvwxyz')
    for (const rest of ['ystematic review', ' see', 'esus'])
      for (const gap of [SEEN_MS, 300, DEFER_MS - 1]) assert.equal(play(first + rest, gap).ran, '', first + rest);
  for (const word of ['me', 'is', 'see', 'seems', 'miss', 'issue', 'semi', 'use', 'sum', 'ms'])
    for (const gap of [20, SEEN_MS, WORD_MS - 1]) assert.equal(play(word, gap).ran, '', `${word} at ${gap} ms`);
  assert.equal(play('mice is used', 20).ran, '');
});

const shown = (page: Page) => page.locator('article h2').innerText();

/** The page's clock stands still between keys, so that a busy machine types no slower. `next` runs before it resumes. */
async function type(
  page: Page,
  text: string,
  gapMs: number,
  next: () => Promise<unknown> = () => page.clock.runFor(PAUSE_MS),
): Promise<void> {
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10_000);
  for (const key of text) {
    await page.keyboard.type(key);
    await page.clock.runFor(gapMs);
  }
  await next();
  await page.clock.resume();
}

/** A queue of four studies, all loaded. */
async function openQueue() {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addStudies([1, 2, 3, 4].map(paper));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const page = await open(ada, `/projects/${review.project}`),
    loaded = new Set<string>();
  await page.clock.install();
  page.on(
    'requestfinished',
    (request) => review.studies.some((id) => request.url().includes(`/studies/${id}?`)) && loaded.add(request.url()),
  );
  await click(page, 'Screen studies');
  await until('the studies ahead', async () => loaded.size === 4);
  const votes = async (): Promise<string[]> =>
    (await body(ada.get(`${screening.path}/votes`))).items
      .map(({ title, vote }: any) => `${vote.decision} ${title}`)
      .sort();
  return { page, votes, first: await shown(page) };
}

story('the tag field keeps its focus, typing without one casts no vote, and quick keys do', async () => {
  const { page, votes, first } = await openQueue(),
    tag = page.getByLabel('New tag'),
    writes: string[] = [];
  page.on('request', (request) => /\/(decision|skip)$/.test(request.url()) && writes.push(request.url()));
  await tag.pressSequentially('rct\nsystematic');
  await page.getByRole('link', { name: 'rct' }).waitFor();
  await page.keyboard.type(' review');
  assert.equal(await tag.inputValue(), 'systematic review');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Exclude' }).first().focus();
  for (const text of ['sy r\n', 'I see', 'in', 'must', 'me', 'sum', 'small size', 'mice is used'])
    await type(page, text, 380);
  await type(page, 'eight rats', 450, () => sees(page, 'E, I did not count'));
  await type(page, 'ie', 200);
  await sees(page, 'I, E did not count');
  assert.deepEqual([await shown(page), writes], [first, []]);
  await type(page, 'euiiie', 200);
  await sees(page, 'You have screened 4,');
  assert.deepEqual(
    (await votes()).map((vote) => vote.split(' ')[0]),
    ['exclude', 'include', 'include', 'include'],
  );
});

story(
  'a key shows the next study at once, a bounce is reported, and the vote survives a click or a reload',
  async () => {
    const { page, votes, first } = await openQueue();
    await type(page, 'ee', 0, async () => {
      assert.notEqual(await shown(page), first);
      await sees(page, 'E was ignored');
      await page.reload();
    });
    await sees(page, 'You have screened 1,');
    const second = await shown(page);
    await type(page, 'i', 0, () => page.getByRole('link', { name: 'My votes' }).click());
    await sees(page.locator('.list'), second);
    assert.deepEqual(await votes(), [`exclude ${first}`, `include ${second}`]);
  },
);

story('a vote is undone and replaced offline', async () => {
  const { page, votes, first } = await openQueue();
  await page.context().setOffline(true);
  await type(page, 'eui', 1200);
  await page.context().setOffline(false);
  await page.clock.fastForward(10_000);
  await sees(page, 'You have screened 1,');
  assert.deepEqual(await votes(), [`include ${first}`]);
});

story('an undone vote that had arrived without a response is reported as saved', async () => {
  const { page, votes, first } = await openQueue();
  await page.route('**/decision', (route) =>
    route
      .fetch()
      .then(() => route.abort())
      .catch(() => {}),
  );
  await type(page, 'e', 0);
  await until('the vote', async () => (await votes()).length === 1);
  await sees(page, '1 vote is waiting');
  await type(page, 'u', 0);
  await page.locator('.banner .note', { hasText: first }).filter({ hasText: 'is saved' }).waitFor();
});

story('typing decides no pair of duplicates', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([1, 2].flatMap((n) => [paper(n), { ...paper(n), year: 2019 }]));
  await find(review);
  const page = await open(review.admin, `/projects/${review.project}/duplicates`);
  await page.locator('.pair-actions button:not([aria-disabled])').first().waitFor();
  await page.clock.install();
  for (const text of ['an abstract', 'banana', 'n']) await type(page, text, 450);
  await sees(page, '1 pair left');
  assert.equal((await read(review, 'studies')).items.length, 4);
});
