// What a new project gives without a visit to the form builder.
import assert from 'node:assert/strict';
import { complete, outcomeTables } from '../http/support/results.js';
import { plotRow, pooled } from './analyses.js';
import { click, question, sees, textbox, visit } from './browser.js';
import { analysisRows, biasFigure, judgeAll, ROB_LOW, startedReview } from './new_review.js';
import { setUpStories, story } from './stories.js';
import { cell, nameArms, submit } from './tables.js';

setUpStories();

story('a new project with every default gives a forest plot and a bias figure', async () => {
  const { review, lead, ben, cleo, show } = await startedReview(),
    [abbott, baker] = review.studies as [string, string];
  const deaths = (events: number, bias = {}) =>
    outcomeTables([
      [
        { outcome: 'Death', listed: 'other', format: 'events', ...ROB_LOW, ...bias },
        { events, participants: 100 },
        { events: 2 * events, participants: 100 },
      ],
    ]);
  for (const person of [ben, cleo])
    await complete(review, person, baker, deaths(20, { 'rob.missing': 'high', 'rob.overall': 'high' }));
  await complete(review, cleo, abbott, deaths(10));

  const page = await show(ben, 'extract', review.stage, abbott);
  await page.getByLabel('Parallel groups').check();
  await nameArms(page, 'Drug', 'Placebo');
  await textbox(page, 'Add an outcome').pressSequentially('Death\n');
  await question(page, 'Reported as').getByRole('combobox').selectOption({ label: 'Events and participants' });
  await textbox(page, 'Time point').pressSequentially('1 year\n');
  await cell(page, 'Death, 1 year, Drug: Events').pressSequentially('10\n100\n20\n100');
  await judgeAll(page, 'Death', 'Low');
  await submit(page, 'Complete');

  await visit(lead, 'Comparisons');
  await click(lead, 'Compare'); // which reserves the study
  await sees(lead, 'No differences left');
  await visit(lead, 'Comparisons');
  await click(lead, 'Finalise all that agree');
  await sees(lead, 'Finalised 2 studies');
  await visit(lead, 'Analyses');
  await click(lead, 'Create the forest plot');
  // Both risk ratios are 0.5, and their logarithms have the variances 0.13 and 0.055.
  await pooled(lead, '0.50 (95% CI 0.34 to 0.74), 2 studies');
  await plotRow(lead, 'Baker', '0.50').waitFor();
  assert.match(await analysisRows(lead), /Abbott.*Low.*\nBaker.*High/);
  await click(lead, 'New analysis');
  await click(lead, 'Define your own');
  assert.equal(await lead.getByLabel('Risk of bias from').inputValue(), review.form);
  assert.match(await biasFigure(lead), /Abbott 2020 \(Death\).*Baker 2020 \(Death\)/s);
});
