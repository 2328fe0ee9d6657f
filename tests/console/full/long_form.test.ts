// A form with more outcome tables than are drawn at once.
import assert from 'node:assert/strict';
import { audit, click, question, sees } from '../browser.js';
import { press } from '../keyboard.js';
import { setUpStories, story } from '../stories.js';
import { cell, listing, nameArms, paste, submit, trial } from '../tables.js';

setUpStories();

const OUTCOMES = Array.from({ length: 10 }, (_, at) => `Score ${at}`);
const QUESTIONS = listing(
  Object.fromEntries(OUTCOMES.map((name) => [name, { type: 'meanSd' as const, times: ['6 weeks'] }])),
);
const LAST_MEAN = 'Score 9, 6 weeks, Drug: Mean';

story('a far table is drawn when it is scrolled to, jumped to, searched or refused', async () => {
  const { ada, show } = await trial(QUESTIONS);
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

story('a finding about a far table shows that table', async () => {
  const { ada, ben, show } = await trial(QUESTIONS);
  for (const person of [ada, ben]) {
    const page = await show(person, 'extract');
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, 'Drug', 'Placebo');
    for (const name of OUTCOMES) {
      await page.getByRole('checkbox', { name }).check();
      await paste(cell(page, `${name}, 6 weeks, Drug: Mean`), '1\t2\t30\n3\t2\t30');
    }
    const outline = question(page, 'Outline');
    await outline.getByRole('button', { name: /^Outline/ }).press('Enter');
    await press(outline, /^Score 9(?!.*bias)/);
    await question(page, LAST_MEAN).locator('input:focus').waitFor(); // and not the table's Remove button
    await submit(page, 'Complete');
  }
  const page = await show(ada, 'reconcile');
  await page.locator('.outcome.far', { hasText: 'Score 9' }).waitFor();
  const findings = [{ id: 'far', key: 'far', outcome: 'Score 9', detail: 'Check the SD.' }];
  await page.route('**/checks', (route) => route.fulfill({ json: { findings } }));
  await page.goto(`${page.url().split('?')[0]}?finding=far`);
  await sees(page, 'Check the SD.');
  await page.waitForFunction(() => {
    const top = document.querySelector('table[aria-label="Score 9"]')?.getBoundingClientRect().top ?? -1;
    return top >= 0 && top < innerHeight;
  });
});
