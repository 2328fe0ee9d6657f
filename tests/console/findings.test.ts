// From the analyses to a rated summary of findings, with a result that changes on the way.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { deaths, gradedReview, judgement, rateAll, seen, summaryOf } from '../http/support/grade.js';
import { add } from '../http/support/outcome-form.js';
import { body } from '../http/support/screening.js';
import { audit, click, clickMore, MARKUP, question, sees, textbox, visit } from './browser.js';
import { press, tabTo } from './keyboard.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { paragraphsOf, savedFile } from './word_file.js';

setUpStories();

const DOMAINS = ['Risk of bias', 'Inconsistency', 'Indirectness', 'Imprecision', 'Publication bias'];
const row = (page: Page, name: string) => page.getByRole('row', { name });
const openRating = (page: Page, outcome: string) => page.getByRole('button', { name: `Review ${outcome}` }).click();
const unfoldNotes = (page: Page) => page.getByText('Reasons and assumptions').click();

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
  await sees(row(page, 'Death'), '88 fewer per 1,000');
  await clickMore(row(page, 'Death'), 'Edit the outcome');
  const origin = page.getByRole('combobox', { name: 'Take it from' });
  assert.equal(await origin.inputValue(), 'overall');
  await origin.selectOption('stated');
  await page.getByLabel('Number with the event').fill('100');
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
  const size = question(page, 'Size of the effect');
  await sees(size, 'The smallest important effect is 10 per 1,000, so this one is at least small.');
  await size.getByRole('radio', { name: 'Small' }).check();
  await sees(
    page,
    'Moderate certainty. Death at 12 weeks: compared with placebo, drug probably reduces the risk of death',
  );
  await page.getByLabel('Intervention in a sentence').fill('the drug');
  await sees(page, 'compared with placebo, the drug probably reduces');
  await audit(page, 'findings-rating');
  await add(review, [deaths(15, 30)]);
  await click(page, 'Save the rating');
  await sees(page, 'the result changed while you were rating');
  await sees(bias, 'High: 1 of 5 results');
  await click(page, 'Save the rating');
  await sees(row(page, 'Death'), 'Down for risk of bias');
  await page.locator('button:focus', { hasText: 'Moderate' }).waitFor();
  await unfoldNotes(page);
  await sees(page, `Rated down one level for risk of bias: Not blinded ${MARKUP}.`);

  await add(review, [deaths(18, 30)]);
  await visit(page, 'Overview');
  await sees(page, '1 rating is outdated');
  await visit(page, 'Checks');
  await click(page, 'Review the rating');
  await sees(page.getByRole('dialog'), 'Joined the analysis:');
  await page.keyboard.press('Escape');
  await sees(row(page, 'Death'), 'Moderate (outdated)');
  await audit(page, 'findings-outdated');
  await openRating(page, 'Death');
  await sees(page, 'Joined the analysis:');
  await click(page, 'Confirm it for this result');
  await sees(row(page, 'Death'), 'Compared with placebo, the drug probably reduces the risk of death slightly');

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
  await sees(row(page, 'Pain'), 'Choose the size of the effect');
  await sees(page, '1 row says what it still needs.');
  await openRating(page, 'Pain');
  await page.getByRole('combobox', { name: 'Study design' }).selectOption('robinsI');
  await bias.getByRole('radio', { name: 'Down 3' }).check();
  await bias.getByRole('textbox').fill('Critical confounding');
  await click(page, 'Save the rating');
  await unfoldNotes(page);
  await sees(page, 'Rated down three levels for risk of bias: Critical confounding.');
  await sees(page, 'Nothing is left to rate.');
  await audit(page, 'findings');
  await click(page, 'Go to the manuscript');
  assert.match(page.url(), /\/manuscript$/);
});

story("a kept draft takes in a colleague's newer rating, and asks where both changed one domain", async () => {
  const review = await gradedReview(daemon);
  const colleague = await review.member('reconciler');
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const { id } = await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const death = async () => (await summaryOf(review)).tables[0]!.rows[0]!;
  const rate = async (steps: Parameters<typeof judgement>[0]) =>
    body(
      colleague.post(`${review.path}/grade-tables/${id}/rate`, {
        ...seen(await death()),
        judgement: judgement(steps),
      }),
    );
  await rate({});
  const page = await open(review.admin, `/projects/${review.project}/findings`);
  await openRating(page, 'Death');
  await question(page, 'Imprecision').getByRole('radio', { name: 'Down 1' }).check();
  await question(page, 'Imprecision').getByRole('textbox').fill('Few events: 12');
  await click(page, 'Close');

  await rate({ indirectness: [1, 'Only men'] });
  await page.reload();
  await sees(row(page, 'Death'), 'You have unsaved changes');
  await openRating(page, 'Death');
  assert.equal(await question(page, 'Indirectness').getByRole('textbox').inputValue(), 'Only men');

  await rate({ indirectness: [1, 'Only old men'], imprecision: [2, 'Very wide'] });
  await click(page, 'Save the rating');
  await sees(question(page, 'Imprecision'), 'saved this: Down 2: Very wide');
  await click(page, 'Save the rating');
  await sees(page, 'First choose “Keep mine” or “Take that”');
  await audit(page, 'findings-conflict');
  await click(page, 'Keep mine');
  await click(page, 'Save the rating');
  await unfoldNotes(page);
  await sees(page, 'Rated down one level for imprecision: Few events: 12.');
  await sees(page, 'Rated down one level for indirectness: Only old men.');

  await clickMore(row(page, 'Death'), 'Edit the outcome');
  await page.getByLabel('Smallest important effect').fill('10');
  definition.rows[0]!.followUp = '12 weeks';
  // The rating has stored its phrases as version 2.
  await body(colleague.post(`${review.path}/grade-tables/${id}`, { baseVersion: 2, definition }));
  await page.getByRole('combobox', { name: 'Take it from' }).selectOption('median');
  await click(page, 'Save the outcome');
  await sees(page, 'somebody made another change first');
  await click(page, 'Save the outcome');
  await sees(page, 'The smallest important effect was taken to be 10 per 1,000.');
  await sees(row(page, 'Death'), 'Follow-up: 12 weeks');
  await sees(page, 'This is the median of the control arms.');
});

story('the phrases are given once, and the conclusion reads with them', async () => {
  const review = await gradedReview(daemon);
  await rateAll(review, { size: 'moderate' });
  const page = await open(review.admin, `/projects/${review.project}/findings`);
  await clickMore(page, 'Title and wording');
  await page.getByLabel('Comparator in a sentence').fill('placebo');
  await page.getByLabel('Intervention in a sentence').fill('the drug');
  await audit(page, 'findings-wording');
  await click(page.getByRole('dialog'), 'Save');
  await sees(row(page, 'Death'), 'Compared with placebo, the drug reduces');
  await clickMore(row(page, 'Death'), 'Edit the outcome');
  await page.getByLabel('In a sentence').fill('dying');
  await click(page, 'Save the outcome');
  await sees(row(page, 'Death'), 'Compared with placebo, the drug reduces the risk of dying.');

  const printed = paragraphsOf((await savedFile(page, 'Download')).bytes).map(({ text }) => text);
  const { columns } = (await summaryOf(review)).tables[0]!;
  assert.equal(columns.filter((column) => printed.includes(column)).length, 8);
  await click(page, 'Death at 12 weeks');
  await page.locator('.plot').waitFor();
});
