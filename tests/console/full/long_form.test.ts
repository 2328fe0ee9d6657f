// A form with more outcome tables than are drawn at once.
import assert from 'node:assert/strict';
import { audit, click, question, sees } from '../browser.js';
import { press } from '../keyboard.js';
import { setUpStories, story } from '../stories.js';
import { cell, listing, nameArms, trial } from '../tables.js';

setUpStories();

const OUTCOMES = Array.from({ length: 10 }, (_, at) => `Score ${at}`);
const LAST_MEAN = 'Score 9, 6 weeks, Drug: Mean';

story('a far table is drawn when it is scrolled to, jumped to, searched or refused', async () => {
  const outcome = { type: 'meanSd' as const, times: ['6 weeks'] };
  const { ada, show } = await trial(listing(Object.fromEntries(OUTCOMES.map((name) => [name, outcome]))));
  const page = await show(ada, 'extract');
  const last = cell(page, LAST_MEAN);
  const farName = page.locator('.outcome.far', { hasText: 'Score 9' });
  async function reopen() {
    await page.reload();
    await farName.waitFor();
    assert.equal(await last.count(), 0);
  }
  await nameArms(page, 'Drug', 'Placebo');
  for (const name of OUTCOMES) await page.getByRole('checkbox', { name }).check();
  assert.equal(await page.locator('.outcome.far').count(), 0, 'a new outcome is drawn at once');
  await last.fill('twelfty');

  await reopen();
  await audit(page, 'long-form');
  await farName.evaluate((name) => name.scrollIntoView());
  assert.equal(await last.inputValue(), 'twelfty');

  await reopen();
  await page.keyboard.press('Control+f');
  await last.waitFor();

  await reopen();
  const outline = question(page, 'Outline');
  await outline.getByRole('button', { name: /^Outline/ }).press('Enter');
  await sees(outline, '1 answer to correct');
  await press(outline, /^Score 9 1 answer to correct/);
  await question(page, LAST_MEAN).locator('input:focus').waitFor();

  await reopen();
  await click(page, 'Save');
  await question(page, LAST_MEAN).locator('input:focus').waitFor();
});
