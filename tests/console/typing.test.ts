// Text that is typed outside a field triggers no shortcut.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { HOLD_MS, Keystrokes, PAUSE_MS } from '../../web/src/rules/keystrokes.js';
import { find, paper, read } from '../http/support/merging.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { sees } from './browser.js';
import { daemon, open, story } from './stories.js';

/** The shortcuts that run. `gaps` are the milliseconds after each key; the last repeats. */
function triggered(text: string, ...gaps: number[]): string {
  let timer: { run: () => void; ms: number } | undefined, ran = '';
  const keys = new Keystrokes((run, ms) => (timer = { run, ms }, () => timer = undefined), () => {});
  for (const [at, key] of [...text].entries()) {
    keys.press(key, 'imesuh12'.includes(key) ? { run: () => ran += key, isImmediate: /\d/.test(key) } : undefined);
    if (timer && timer.ms <= (gaps[at] ?? gaps.at(-1)!)) timer.run();
  }
  timer?.run();
  return ran;
}

test('a run of typing triggers nothing, and single keys do', () => {
  for (const first of 'abcdefghijklmnopqrstuvwxyz')
    for (const rest of ['ystematic review', ' see', 'esus'])
      for (const gap of [20, 150, HOLD_MS - 1]) assert.equal(triggered(first + rest, gap), '', first + rest);
  assert.equal(triggered('is misuse', 200, PAUSE_MS - 1), '');
  assert.equal(triggered('ieemu', HOLD_MS), 'ieemu');
  assert.equal(triggered('2e', 20), '2e');
  assert.equal(triggered('ee', 50), 'e');
  assert.equal(triggered('  i', 50), 'i');
  assert.equal(triggered('oki', 50, PAUSE_MS), 'i');
});

/** The page's clock stands still between keys, so that a busy machine types no slower. */
async function type(page: Page, text: string, gapMs: number): Promise<void> {
  await page.clock.pauseAt(await page.evaluate(() => Date.now()) + 10_000);
  for (const key of text) {
    await page.keyboard.type(key);
    await page.clock.runFor(gapMs);
  }
  await page.clock.runFor(PAUSE_MS);
  await page.clock.resume();
}

story('the tag field keeps its focus, and typing without one casts no vote', async () => {
  const review = await Review.create(daemon), ada = await review.member('reviewer');
  await review.addStudies([1, 2, 3, 4, 5].map(paper));
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const page = await open(ada, `/projects/${review.project}/next/${screening.stage}`), tag = page.getByLabel('New tag');
  await page.clock.install();
  await tag.pressSequentially('rct\nsystematic');
  await page.getByRole('link', { name: 'rct' }).waitFor();
  await page.keyboard.type(' review');
  assert.equal(await tag.inputValue(), 'systematic review');
  await page.keyboard.press('Escape');
  const title = await page.locator('article h2').innerText(), exclude = page.getByRole('button', { name: 'Exclude' }).first();
  await exclude.click({ trial: true });
  await exclude.focus();
  for (const text of ['systematic review\n', 'I see', 'em', 'mice']) await type(page, text, 200);
  assert.equal(await page.locator('article h2').innerText(), title);
  await type(page, 'ie', 400);
  await sees(page, 'You have screened 2,');
  assert.deepEqual((await body(ada.get(`${screening.path}/votes`))).items.map(({ vote }: any) => vote.decision).sort(), ['exclude', 'include']);
});

story('typing decides no pair of duplicates', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([1, 2].flatMap(n => [paper(n), { ...paper(n), year: 2019 }]));
  await find(review);
  const page = await open(review.admin, `/projects/${review.project}/duplicates`);
  await page.locator('.pair-actions button:not([aria-disabled])').first().waitFor();
  await page.clock.install();
  for (const text of ['an abstract', 'banana', 'n']) await type(page, text, 200);
  await sees(page, '1 pair left');
  assert.equal((await read(review, 'studies')).items.length, 4);
});
