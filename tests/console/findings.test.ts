// From the analyses to a rated summary of findings, with a result that changes on the way.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { deaths, gradedReview } from '../http/support/grade.js';
import { add } from '../http/support/outcome-form.js';
import { audit, click, MARKUP, question, sees, textbox, visit } from './browser.js';
import { press, tabTo } from './keyboard.js';
import { daemon, open, story } from './stories.js';

const DOMAINS = ['Risk of bias', 'Inconsistency', 'Indirectness', 'Imprecision', 'Publication bias'];
const row = (page: Page, name: string) => page.getByRole('row', { name });

async function judgeByKeys(page: Page) {
  await tabTo(page.getByRole('combobox', { name: 'Study design' }));
  await page.keyboard.press('ArrowDown');
  for (const domain of DOMAINS) {
    await tabTo(question(page, domain).getByRole('radio').first());
    await page.keyboard.press('Space');
  }
}

story('a table takes one click, typed reasons outlast a changed result, and the last rating leads on', async () => {
  const review = await gradedReview(daemon);
  const page = await open(review.admin, `/projects/${review.project}/findings`);
  await click(page, 'Make this table');
  await sees(row(page, 'Death'), '105 fewer per 1,000');
  await click(page, 'Edit Death at 12 weeks');
  await click(page, 'State a risk');
  await page.getByLabel('People with the event').fill('100');
  await textbox(page, 'Source').fill(`A registry ${MARKUP}`);
  await page.getByLabel('Smallest important effect').fill('10');
  await audit(page, 'findings-row');
  await click(page, 'Save the outcome');
  await sees(row(page, 'Death'), '35 fewer per 1,000');

  await press(page, 'Rate Death at 12 weeks');
  await judgeByKeys(page);
  const bias = question(page, 'Risk of bias');
  await sees(bias, 'High: 1 of 4 results, with 40% of the weight.');
  await bias.getByRole('radio', { name: 'Down 1' }).check();
  await bias.getByRole('textbox').fill(`Not blinded ${MARKUP}`);
  await sees(page, 'Moderate certainty. Drug probably reduces death at 12 weeks.');
  await audit(page, 'findings-rating');
  await add(review, [deaths(15, 30)]);
  await click(page, 'Save the rating');
  await sees(page, 'the result changed while you were rating');
  await sees(bias, 'High: 1 of 5 results');
  await click(page, 'Save the rating');
  await sees(page, `Rated down one level for risk of bias: Not blinded ${MARKUP}.`);
  await page.locator('button:focus', { hasText: 'Review' }).waitFor();

  await add(review, [deaths(18, 30)]);
  await visit(page, 'Checks');
  await click(page, 'Open the summary of findings');
  await sees(row(page, 'Death'), 'Moderate (outdated)');
  await audit(page, 'findings-outdated');
  await click(page, 'Review Death at 12 weeks');
  await click(page, 'Confirm it for this result');
  await sees(row(page, 'Death'), 'Drug probably reduces');

  await click(page, 'Add an outcome');
  await page.getByRole('textbox', { name: /^Outcome/ }).fill('Quality of life');
  await textbox(page, 'What the studies found').fill('No study reported it');
  await page.getByRole('textbox', { name: /^Studies/ }).fill('0');
  await click(page, 'Save the outcome');
  await sees(row(page, 'Quality of life'), 'No evidence');

  const second = await open(await review.member('reconciler'), `/projects/${review.project}/findings`);
  await click(second, 'Confirm');
  await sees(row(second, 'Death'), 'confirmed by');

  await page.bringToFront();
  await press(page, 'Rate Pain at 12 weeks');
  await judgeByKeys(page);
  await press(page, 'Save the rating');
  await sees(page, 'Nothing is left to rate.');
  await audit(page, 'findings');
  await click(page, 'Go to the manuscript');
  assert.match(page.url(), /\/manuscript$/);
});
