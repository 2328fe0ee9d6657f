// Screening by keyboard, through an outage, a closed tab and a refusal.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { until } from '../http/locks/cluster.js';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import {
  audit,
  click,
  closeTab,
  failRequests,
  faults,
  launch,
  MARKUP,
  newProfile,
  sees,
  skip,
  textbox,
} from './browser.js';
import { voteByKeys } from './keyboard.js';

const ABSTRACT =
  `Adults with asthma were randomised to breathing exercises or usual care. Mice were not studied. ${MARKUP} `.repeat(
    14,
  );
const REASONS = ['population', 'intervention', 'comparator', 'outcome', 'design'].map((id) => ({
  id,
  label: `Wrong ${id}`,
}));

const shown = (page: Page) => page.locator('article h2').innerText();

/** Returns the title that the keys were pressed on. */
async function press(page: Page, keys: string): Promise<string> {
  const title = await shown(page);
  await voteByKeys(page, keys);
  await page.getByRole('heading', { name: title }).waitFor({ state: 'detached' });
  return title;
}

test('a reviewer screens by keyboard and loses no vote', { skip }, async (t) => {
  const [daemon, browser] = await Promise.all([Daemon.start({ 'console-directory': 'web/dist' }), launch()]);
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await Review.create(daemon),
    ada = await review.member('reviewer', 'admin');
  await review.addStudies(Array.from({ length: 6 }, (_, i) => ({ title: `Trial ${i}`, abstract: ABSTRACT })));
  const screening = await Screening.add(review, {
    agreement: { mode: 'single' },
    criteria: 'Randomised trials in adults.\nNo animal studies.',
    exclusionReasons: REASONS,
  });
  const stored = async () =>
    (await body(ada.get(`${screening.path}/votes`))).items.map(({ title }: { title: string }) => title).sort();
  const url = `${daemon.api}/app/#/projects/${review.project}/next/${screening.stage}?token=${ada.token}`;
  let page = await newProfile(browser);
  await page.goto(url);
  await click(page, 'Start screening');
  await sees(page, 'You have screened 0, 6 are left for you');

  await click(page, 'Add terms to highlight');
  await textbox(page, 'Terms that suggest inclusion').fill('random*\nadults with asthma');
  await textbox(page, 'Terms that suggest exclusion').fill('mice');
  await click(page, 'Save the terms');
  await page.locator('dialog').waitFor({ state: 'detached' });
  await page.locator('article mark').first().waitFor();
  assert.deepEqual((await page.locator('article mark').allInnerTexts()).slice(0, 3), [
    'Adults with asthma',
    'randomised',
    'Mice',
  ]);
  await audit(page, 'screening');
  await page.setViewportSize({ width: 375, height: 720 });
  const button = (await page.getByRole('button', { name: 'Exclude' }).boundingBox())!;
  assert.ok(button.y + button.height <= 720, 'the buttons are on a phone’s screen');
  await page.setViewportSize({ width: 1280, height: 760 });

  const maybe = await press(page, '2e');
  await sees(page, 'You have screened 1, 5 are left');
  await press(page, 'u');
  assert.deepEqual(
    [await shown(page), await page.getByLabel('Wrong intervention').isChecked(), await stored()],
    [maybe, true, []],
  );
  await press(page, 'm');
  await sees(page, 'You have screened 1, 5 are left');
  await page.keyboard.press('Escape'); // otherwise M and N could be the start of a word
  await page.keyboard.type('nIs it blinded?');
  await page.keyboard.press('Escape');
  const skipped = await press(page, 's');
  await sees(page, 'You have screened 1, 5 are left');

  await failRequests(page, '/decision');
  const unsent = await press(page, 'i'),
    refused = await press(page, 'i');
  await sees(page, '2 votes are waiting for the server');
  const context = page.context();
  await closeTab(page);
  const study = review.studies[Number(refused.at(-1))]!;
  const colleague = await review.member('reviewer');
  await until('the colleague’s vote', async () => {
    // a claim that the closed page had sent may arrive after the release
    await body(review.admin.post(`${screening.path}/studies/${study}/claim/release`, { reviewerId: ada.id }));
    return (await screening.decide(colleague, study, 'exclude')).status === 200;
  });

  page = await context.newPage();
  await page.goto(url);
  await sees(page, `Vote Include on “${refused}”: not saved. This study already has all the votes it needs.`);
  await sees(page, 'You have screened 2, 3 are left');
  assert.deepEqual(await stored(), [maybe, unsent].sort());
  await page.reload();
  await click(page, 'Dismiss');
  await press(page, '1e');
  await press(page, 'i');
  await click(page, 'Review a skipped study');
  assert.deepEqual([await shown(page), await textbox(page, 'Note').inputValue()], [skipped, 'Is it blinded?']);
  await press(page, 'i');
  await sees(page, 'You have screened 5, 0 are left');

  await click(page, 'My votes');
  await sees(page, 'Wrong population');
  await audit(page, 'my-votes');
  await page.getByLabel('Maybe').check();
  await page.getByText('Wrong population').waitFor({ state: 'detached' });
  await sees(page.locator('.list'), maybe);
  assert.deepEqual(await page.locator('.list a').allInnerTexts(), [maybe]);
  assert.deepEqual(faults, []);
});
