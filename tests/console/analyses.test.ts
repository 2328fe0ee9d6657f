// From final answers to a forest plot, from the plot to the paper, and back with a correction.
import assert from 'node:assert/strict';
import { analysedReview, plotRow, pooled } from './analyses.js';
import { body } from '../http/support/screening.js';
import { audit, boxOf, card, click, picture, question, sees, visit } from './browser.js';
import { setUpStories, story } from './stories.js';
import { countActions, listing } from './tables.js';
import { giveReason } from './reasons.js';

setUpStories();

story('a plot takes two clicks and its source a third, and it follows a correction', async () => {
  const { page, add, addMisread } = await analysedReview();
  await addMisread('Abbott');
  await add({ Baker: {}, Chen: { arms: { 'Ibuprofen 200 mg': 35, Placebo: 47 } }, Diaz: { time: '3 months' } });
  const clicks = await countActions(page);
  await visit(page, 'Analyses');
  await sees(page, '6 weeks (3 studies). You can add later: 3 months (1 study)');
  await click(page, 'Create the forest plot');
  // −8, −10 and −12, each with a standard error of 3.
  await pooled(page, '−10.00 (95% CI −13.39 to −6.61), 3 studies');
  assert.equal(await clicks(), 2);
  await audit(page, 'analysis');
  await picture(page, 'analysis', 768, 1366);

  await plotRow(page, 'Abbott').getByText('32', { exact: true }).click();
  const source = question(page, 'Source of the number');
  await source.getByAltText('Page 2, around “Mean pain was 23 mm (SD 15) with ibuprofen.”').waitFor();
  assert.equal(await clicks(), 3);
  await audit(page, 'analysis-source');
  for (const [key, text] of [
    ['ArrowRight', 'Ibuprofen 400 mg, SD: 15'],
    ['ArrowDown', 'Baker 2020'],
    ['ArrowUp', 'Abbott 2020'],
    ['ArrowLeft', 'Ibuprofen 400 mg, Mean: 32'],
  ]) {
    await page.keyboard.press(key!);
    await sees(source, text!);
  }
  await click(source, 'Open the paper');
  const mark = page.locator('[data-page-number="2"] .pdf-marks.shown > div');
  await mark.waitFor();
  const { y } = await boxOf(mark);
  assert.ok(
    y > (await page.locator('.pdf-pane').boundingBox())!.y && y < page.viewportSize()!.height,
    'the passage is in view',
  );

  await click(question(page, 'Ibuprofen 400 mg: Mean'), 'Change');
  await question(page, 'Pain, 6 weeks, Ibuprofen 400 mg: Mean').locator('input:focus').waitFor();
  await page.keyboard.type('23');
  await click(page, 'Finalise');
  await giveReason(page);
  await plotRow(page, 'Abbott', '−17.00').waitFor();
  await pooled(page, '−13.00');
});

story('two clicks lead from the Overview to the protocol’s analysis, and a later arm joins with one', async () => {
  const template = listing({ Death: { type: 'events', event: { name: 'death', is: 'unwanted' } } });
  const { review, page, add } = await analysedReview({ template });
  const statements = { kind: 'intervention', subjects: 'people', intervention: 'SGLT2 inhibitors' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  const deaths = (time: string, arms: Record<string, number>, study = {}) => ({
    arms,
    time,
    study,
    format: 'events',
    outcome: { listed: 'o0' },
    rows: Object.values(arms).map((events) => ({ events, participants: 100 })),
  });
  await add({
    Abbott: deaths('3.1 years', { 'Empagliflozin 10 mg': 9, 'Empagliflozin 25 mg': 11, Placebo: 20 }),
    Baker: deaths('36 weeks', { Dapagliflozin: 5, 'Matching placebo': 10 }),
    Chen: deaths('2 years', { Canagliflozin: 8, 'Usual care': 16 }, { design: 'cohort' }),
  });
  await visit(page, 'Overview');
  await page.reload();
  const clicks = await countActions(page);
  await page.getByRole('link', { name: 'Summarise the studies' }).click();
  await sees(page, 'Risk ratio, from 3 studies');
  await sees(page.getByRole('row', { name: 'Baker 2020 Dapagliflozin Matching placebo' }), '36 weeks');
  assert.equal(await page.getByRole('button', { name: 'Create the forest plot' }).count(), 1);
  await audit(page, 'protocol-analysis');
  await click(page, 'Create the forest plot');
  await pooled(page, /0\.50 .*3 studies/);
  assert.equal(await clicks(), 2);
  await sees(page, 'Death at 36 weeks to 3.1 years: SGLT2 inhibitors versus Control');
  await sees(page, 'Mixes 2 trials and 1 observational study');
  await page.getByText('What do REML and Wald mean?').press('Enter');
  await sees(page, 'Restricted maximum likelihood. A random-effects model');

  await add({ Diaz: deaths('1 year', { Ertugliflozin: 4, Placebo: 8 }) });
  await page.reload();
  await click(question(page, 'Where does “Ertugliflozin” belong?'), 'SGLT2 inhibitors');
  await pooled(page, '4 studies');

  await add({ Evans: deaths('1 year', { 'Cana 100': 3, 'Cana 300': 4, 'Standard care': 8 }) });
  await page.reload();
  await page.getByRole('link', { name: 'Group the arms' }).first().click();
  await sees(page, '2 interventions');
  await click(page, 'Save');
  await pooled(page, '5 studies');
});

story('the proposal lists every arm that it would group, also one of a study without its outcome', async () => {
  const template = listing({ Death: { type: 'events' }, Stroke: { type: 'events' }, Falls: { type: 'events' } });
  const { review, page, add } = await analysedReview({ template });
  const counted = (listed: string, arm: string) => ({
    arms: { [arm]: 5, Placebo: 9 },
    format: 'events',
    outcome: { listed },
    rows: [5, 9].map((events) => ({ events, participants: 100 })),
  });
  await add({ Abbott: counted('o0', 'Aspirin'), Baker: counted('o0', 'Heparin'), Chen: counted('o1', 'Warfarin') });
  const interventions = ['Drugs', 'No drug'].map((name, at) => ({ id: `i${at}`, name }));
  const planned = { name: 'Falls', formId: review.form, outcomes: ['Falls'], times: ['1 year'], measure: 'RR' };
  await body(
    review.admin.post(`${review.path}/analyses`, {
      definition: { ...planned, interventionId: 'i0', comparatorId: 'i1' },
      sorting: { version: 0, interventions, arms: [] },
    }),
  );
  await page.goto(page.url().replace(/#.*/, `#/projects/${review.project}/analyses/proposals`));
  await page.reload();
  await sees(card(page, 'The protocol’s analysis'), 'Warfarin');
});
