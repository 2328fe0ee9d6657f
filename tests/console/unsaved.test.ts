// Escape, Back and links ask before they discard what was entered.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Review } from '../http/support/review.js';
import { asksBeforeClosing, audit, card, click, sees, textbox, visit } from './browser.js';
import { gridOf } from './grid.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { cell, listing, nameArms, paste, trial } from './tables.js';

setUpStories();

const questionOf = (page: Page) => page.getByRole('alertdialog', { name: 'Discard what you entered?' });

async function reply(page: Page, name: 'Discard' | 'Keep editing') {
  await questionOf(page).getByRole('button', { name }).press('Enter');
  await questionOf(page).waitFor({ state: 'detached' });
}

async function reviewAt(place: string) {
  const review = await Review.ready(daemon, 1);
  const page = await open(review.admin, `/projects/${review.project}/inbox`);
  await visit(page, place);
  return page;
}

story('Escape closes an untouched dialog, and asks each time about one with typed text', async () => {
  const page = await reviewAt('Extraction forms');
  const name = page.getByLabel('Name of the form');
  await click(page, 'New form');
  await name.press('Escape');
  await name.waitFor({ state: 'detached' });

  await click(page, 'New form');
  await name.fill('Harms');
  await name.press('Escape');
  await audit(page, 'discard-question');
  await page.keyboard.press('Escape');
  await questionOf(page).waitFor({ state: 'detached' });
  await name.press('Escape');
  await reply(page, 'Keep editing');
  assert.equal(await name.inputValue(), 'Harms');

  await page.evaluate('history.back()');
  await reply(page, 'Keep editing');
  assert.equal(await name.inputValue(), 'Harms');

  await name.press('Escape');
  await reply(page, 'Discard');
  await name.waitFor({ state: 'detached' });
});

story('Back, a link and closing the tab ask about a page’s typed text, until it is saved', async () => {
  const page = await reviewAt('Project');
  const title = page.getByLabel('Title of the review');
  await title.fill('Zinc for colds');
  assert.equal(await asksBeforeClosing(page), true);
  const overview = page.getByRole('link', { name: 'Overview' });
  const link = (await overview.elementHandle())!;
  await overview.click();
  // Leaving again in the same frame as the answer asks again.
  await questionOf(page)
    .getByRole('button', { name: 'Keep editing' })
    .evaluate((button: HTMLElement, again) => [button, again as HTMLElement].forEach((each) => each.click()), link);
  await reply(page, 'Keep editing');
  await page.evaluate('history.back()');
  await reply(page, 'Keep editing');
  assert.match(page.url(), /settings$/);
  assert.equal(await title.inputValue(), 'Zinc for colds');

  await page.evaluate('history.back()');
  await reply(page, 'Discard');
  await page.getByRole('heading', { name: 'Team', level: 1 }).waitFor();

  await page.goForward();
  await title.fill('Zinc');
  await click(page, 'Rename');
  await sees(page.getByRole('banner'), 'Zinc');
  await page.locator('fieldset:disabled').waitFor({ state: 'detached' });
  assert.equal(await asksBeforeClosing(page), false);
});

story('text that the console stores as it is typed is left without a question', async () => {
  const page = await reviewAt('Import');
  await page.getByText('Source type and search details').click();
  await page.getByLabel('Search strategy').fill('zinc.ti.');
  await page.goBack();
  await page.getByRole('heading', { name: 'Studies', level: 1 }).waitFor();
  await page.goForward();
  await card(page, 'History').waitFor();
  assert.equal(await textbox(page, 'Search strategy').inputValue(), 'zinc.ti.');
});

story('Escape asks about a corrected grid', async () => {
  const { ada, show } = await trial(listing({ Pain: { type: 'meanSd', times: ['12 weeks'] } }));
  const page = await show(ada, 'extract');
  await page.getByRole('radio', { name: 'Parallel groups' }).check();
  await nameArms(page, 'Aspirin', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  const table = 'Mean (SD)\tAspirin\tPlacebo\nPain, week 12\t3.2 (1.2)\t4.8 (1.4)\nSleep\t7.2 (1.0)\t6.3 (0.7)';
  const grid = gridOf(page);
  await paste(cell(page, 'Pain, 12 weeks, Aspirin: Mean'), table);
  await grid.getByLabel('Arm of column 1').press('Escape');
  await grid.waitFor({ state: 'detached' });

  await paste(cell(page, 'Pain, 12 weeks, Aspirin: Mean'), table);
  await grid.getByLabel('Arm of column 1').selectOption({ label: 'Placebo' });
  await grid.getByLabel('Arm of column 1').press('Escape');
  await reply(page, 'Keep editing');
  assert.equal(await grid.getByLabel('Arm of column 1').locator(':checked').textContent(), 'Placebo');
});
