// Shams, the normalised mean difference, and three levels without a correlation.
import assert from 'node:assert/strict';
import { questionsOf } from '../../../web/src/rules/templates.js';
import { analysedReview, pooled } from '../analyses.js';
import { audit, click, question, sees, visit } from '../browser.js';
import { setUpStories, story } from '../stories.js';
import { nameArms, trial } from '../tables.js';
import { SERVED } from '../templates.js';

setUpStories();

story('with three arms, a reviewer of animal studies can name a sham', async () => {
  const { ada, show } = await trial(questionsOf(SERVED, 'animals'));
  const page = await show(ada, 'extract');
  await nameArms(page, 'Sham', 'Drug', 'Vehicle');
  await question(page, 'Drug: Its sham').getByRole('combobox').selectOption({ label: 'Sham' });
  await audit(page, 'sham-of-arm');
});

story('a lead states the healthy value, and pools each dose with a t interval and the logarithm of age', async () => {
  const { page, add, stored } = await analysedReview({ questions: [{ id: 'age', label: 'Age', kind: 'decimal' }] });
  await add({
    Abbott: { study: { age: '2' }, arms: { 'Drug 1 mg': 31, 'Drug 10 mg': 22, Vehicle: 40 } },
    Baker: { study: { age: '8' }, arms: { 'Drug 1 mg': 31, 'Drug 10 mg': 13, Vehicle: 40 } },
    Chen: { study: { age: '32' }, arms: { Drug: 13, Vehicle: 40 } },
  });
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await click(page, 'Edit');
  await page.getByLabel('Effect measure').selectOption({ label: 'Normalised mean difference' });
  await page.locator('summary', { hasText: 'Model, subgroups' }).click();
  await page.getByLabel('Model').selectOption({ label: 'Three levels: several effects, on different participants' });
  await page.getByLabel('Interval from the t distribution').check();
  await page.locator('summary', { hasText: 'Meta-regression' }).click();
  await page.getByRole('group', { name: 'What may explain' }).getByLabel('Age').check();
  await page.getByLabel('Use the logarithm of Age').check();
  await audit(page, 'three-levels-editor');
  await click(page, 'Save and show the plot');

  const waiting = page.locator('.analysis-study', { hasText: 'Abbott' });
  await waiting.getByLabel('Healthy value').fill('4');
  await waiting.getByLabel('For all studies without a sham').check();
  await audit(page, 'healthy-value');
  await click(waiting, 'Use this value');
  await pooled(page, /5 comparisons/);
  await sees(page, 'NMD (%)');
  await audit(page, 'normalised-mean-difference');
  const { healthyValues, resultsApart, hartungKnapp, logModerators } = (await stored()).items[0]!.definition;
  assert.deepEqual(
    [healthyValues, resultsApart, hartungKnapp, logModerators],
    [[{ unit: 'mm', value: '4' }], true, true, ['age']],
  );
});
