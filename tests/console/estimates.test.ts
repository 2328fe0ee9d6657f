// A crude and an adjusted estimate, from two reviewers' tables to the choice and the results that are not pooled.
import assert from 'node:assert/strict';
import { confirm } from '../http/support/analyses.js';
import { ADJUSTED, COHORTS, CRUDE, ESTIMATE_QUESTIONS, estimates, study } from '../http/support/observational.js';
import { reviewOf } from '../http/support/outcome-form.js';
import { complete } from '../http/support/results.js';
import { audit, card, click, download, picture, question, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { cell, LAPTOP, listing, nameArms, submit, trial } from './tables.js';

setUpStories();

story('a reviewer enters two estimates, which are paired with the other’s whatever their order', async () => {
  const { review, ada, ben, show, effects } = await trial(listing({ Stroke: { type: 'estimate', times: ['1 year'] } }));
  const [outcome, ...rows] = estimates('OR', { ...ADJUSTED, participants: 1010 }, CRUDE);
  await complete(review, ben, review.studies[0]!, study('cohort', [{ ...outcome, listed: 'o0' }, ...rows])());

  const page = await show(ada, 'extract');
  await question(page, 'Study design').getByText('Cohort').click();
  await nameArms(page, 'Drug', 'Placebo');
  await page.getByRole('checkbox', { name: 'Stroke' }).check();
  await page.getByRole('combobox', { name: 'Type of estimate' }).selectOption({ label: 'Odds ratio' });
  for (const [column, arm] of Object.entries({ Treatment: 'Drug', 'Compared with': 'Placebo' })) {
    const arms = question(page, `Stroke, 1 year: ${column}`);
    await arms.locator('summary').click();
    await arms.getByRole('checkbox', { name: arm }).check();
    await arms.locator('summary').click();
  }
  async function enter(row: string, values: Record<string, string>) {
    for (const [column, value] of Object.entries(values)) await cell(page, `${row}: ${column}`).fill(value);
  }
  await enter('Stroke, 1 year', { Estimate: '1.80', 'CI lower': '1.40', 'CI upper': '2.31', n: '1200' });
  await click(page, 'Add a row');
  const adjusted = { Estimate: '1.40', 'CI lower': '1.05', 'CI upper': '1.87', n: '1100', 'Adjusted for': 'age, sex' };
  await enter('Stroke, 1 year, row 2', adjusted);
  await picture(page, 'estimates', LAPTOP.height, LAPTOP.width);
  await audit(page, 'estimates');
  await submit(page, 'Complete');

  const comparison = await show(ada, 'reconcile');
  await sees(comparison, '1 difference left');
  await click(comparison, 'You 1100');
  await submit(comparison, 'Finalise');
  assert.deepEqual(await effects('design', 'estimate', 'ni', 'adjusted_for'), [
    'cohort|1.40|1100|age, sex',
    'cohort|1.80|1200|',
  ]);
});

story('the Analyses page lists what is not pooled, and follows a choice', async () => {
  const studies = [study('cohort', estimates('OR', CRUDE, ADJUSTED)), ...COHORTS];
  const review = await reviewOf(daemon, studies, ESTIMATE_QUESTIONS);
  await confirm(review, { measure: 'OR' });
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await page.setViewportSize(LAPTOP);
  const list = card(page, 'Results that are not pooled');
  await list.getByText('Show the results').click();
  await sees(list.getByRole('row').filter({ hasText: 'HR 1.02 (95% CI 0.95 to 1.10)' }), '48,000');
  await sees(list.getByRole('row').filter({ hasText: 'OR 1.80' }), 'waits for a choice');

  await page.getByRole('radio', { name: 'adjusted for: age, sex' }).check();
  await click(page, 'Save the choice');
  await sees(list.getByRole('row').filter({ hasText: 'OR 1.80' }), 'Another result of this study is pooled instead.');
  assert.equal(await list.getByRole('row').count(), 4);
  assert.match(await download(page, list, 'Download (CSV)'), /RR 0\.99 \(95% CI 0\.90 to 1\.09\),31000,age,/);
  await audit(page, 'not-pooled');
});
