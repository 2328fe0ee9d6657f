// Fills that used to go wrong, the doubts that stay with a cell, and an arm's n: each with a generated PDF.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { audit, click, question, sees } from '../browser.js';
import { difference, showForm } from '../comparisons.js';
import { beside } from '../selections.js';
import { setUpStories, story } from '../stories.js';
import { cell, LAPTOP, nameArms, numbers, submit } from '../tables.js';

setUpStories();

const table = (...rows: string[]) =>
  `<table style="border-spacing: 16px 0; font-size: 11px; white-space: nowrap">${rows.map((row) => `<tr>${row}`).join('')}</table>`;
const firstCell = (page: Page, name: string) => page.getByRole('table', { name }).locator('.number input').first();
const doubts = (page: Page) => page.locator('.doubt > span').allInnerTexts();

const BEFORE_AND_AFTER = `Table 1. Results, mean (SD)${table(
  '<td><th colspan=2>Placebo (n = 41)<th colspan=2>Aspirin (n = 40)',
  '<td>Outcome<td>Before<td>After<td>Before<td>After',
  '<td>Pain<td>51.1 (6.1)<td>42.2 (6.2)<td>53.3 (6.3)<td>34.4 (6.4)',
  '<td>Sleep<td>7.1 (1.1)<td>7.2 (1.2)<td>7.3 (1.3)<td>7.4 (1.4)',
)}`;

async function withBaseline(paper: string) {
  const form = await beside(paper);
  await form.page.getByRole('textbox', { name: 'Add a time point' }).fill('Baseline');
  await form.page.keyboard.press('Enter');
  return { ...form, baseline: cell(form.page, 'Pain, Baseline, Aspirin: Mean') };
}

story('a row of arms before and after fills four rows, and a follow-up result asks for its row', async () => {
  const { page, enter, baseline } = await withBaseline(BEFORE_AND_AFTER);
  await enter('34.4', '6.4)', 'The paper gives this for “After”, and the cursor is in “Baseline”.', baseline);
  await audit(page, 'fill-which-time');
  await click(page.locator('.fill-question'), '4 weeks');
  assert.equal(await numbers(page, 'Pain'), '||||||34.4|6.4||||');
  await enter('51.1', '6.4)', 'Filled in: 8 cells.', baseline);
  assert.equal(await numbers(page, 'Pain'), '53.3|6.3||51.1|6.1||34.4|6.4||42.2|6.2|');
  assert.deepEqual(await doubts(page), []);
});

story('a doubt stays until it is settled, and Complete asks about an open one', async () => {
  const { page, enter, baseline } = await withBaseline(BEFORE_AND_AFTER);
  const open = [
    'Pain, Baseline, Aspirin: Mean, SD. This is from the row “Sleep”, and the table has another for “Pain”. Check the outcome.',
  ];
  await enter('7.3', '1.3)', 'Check the outcome.', baseline);
  await cell(page, 'Pain, Baseline, Aspirin: n').fill('40');
  await sees(page, 'Draft saved');
  await page.reload();
  await sees(page, 'Check the outcome.');
  assert.deepEqual(await doubts(page), open);
  await page.locator('.doubt').scrollIntoViewIfNeeded();
  await page.setViewportSize({ width: 375, height: 720 });
  await page.getByText('Form', { exact: true }).click();
  await page.locator('.doubt').scrollIntoViewIfNeeded();
  await audit(page, 'fill-doubt');
  await page.setViewportSize(LAPTOP);
  await question(page, 'Study design').getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, '1 doubt is still open.');
  await page.keyboard.press('Escape');

  await baseline.fill('53.3');
  await sees(page, 'Pain, Baseline, Aspirin: SD.');
  await page.getByRole('button', { name: 'Checked' }).press('Enter');
  await page.locator('.doubt').waitFor({ state: 'detached' });
  await submit(page, 'Complete');
});

story('person-years, a 99% interval, an interval in its own columns and a bare 0 are read as printed', async () => {
  const { page, enter } = await beside(
    `Table 1. Deaths${table('<td>Outcome<td>Aspirin<td>Placebo', '<td>Death<td>3 (7.5%)<td>0')}
    <br>Table 2. Rates${table('<td>Outcome<td>events/person-years', '<td>Death<td>31/1,240 (2.5)')}
    <br>Table 3. Survival${table(
      '<td>Model<td>HR<th colspan=2>95% CI',
      '<td>Crude<td>1.74<td>1.65<td>1.85',
      '<td>Adjusted<td>2.81<td colspan=2>2.62–3.17<sup>a</sup>',
    )}<span style="font-size: 10px"><sup>a</sup>99 % confidence interval.</span>`,
  );
  for (const name of ['Death', 'Survival']) await page.getByRole('checkbox', { name }).check();
  await enter('31/', '2.5)', 'The paper gives 1,240 as person-time', firstCell(page, 'Death'));
  await firstCell(page, 'Death').click();
  await page.locator('.textLayer span[role]', { hasText: '3 (7.5%)' }).evaluate((from) => {
    const to = [...from.closest('.textLayer')!.querySelectorAll('span[role]')].find(
      (span) => span.textContent === '0',
    )!;
    getSelection()!.setBaseAndExtent(from.firstChild!, 0, to.firstChild!, 1);
  });
  await page.getByRole('button', { name: /^Fill in “3/ }).click();
  await sees(page, 'Aspirin: Events 3; Placebo: Events 0.');
  await enter('1.74', '1.85', 'Estimate 1.74, CI lower 1.65, CI upper 1.85.', firstCell(page, 'Survival'));
  assert.deepEqual(await doubts(page), []);
  await enter('2.81', '3.17', 'This is a 99% interval', firstCell(page, 'Survival'));
});

story('an arm’s n goes into its results with its quote, unless a result has its own', async () => {
  const { page, enter, baseline, effects, ben, ada, show } = await withBaseline(BEFORE_AND_AFTER);
  await enter('51.1', '6.2)', 'Filled in', baseline);
  await enter('n = 41', '40', 'Filled in: Aspirin: n 40; Placebo: n 41.', cell(page, 'Aspirin: n'));
  assert.equal(await numbers(page, 'Pain'), '|||51.1|6.1|41||||42.2|6.2|41');
  await question(page, 'Pain, 4 weeks, Placebo: n').getByTitle('n = 41').waitFor();
  await audit(page, 'arm-n');
  await enter('53.3', '6.4)', 'Filled in', baseline);
  await cell(page, 'Pain, 4 weeks, Aspirin: n').fill('38');
  assert.equal(await question(page, 'Pain, 4 weeks, Aspirin: n').getByTitle('n = 4').count(), 0);
  await cell(page, 'Aspirin: n').fill('39');
  await sees(page, 'Draft saved');
  await page.reload();
  assert.equal(await cell(page, 'Aspirin: n').inputValue(), '39');
  assert.equal(await numbers(page, 'Pain'), '53.3|6.3|39|51.1|6.1|41|34.4|6.4|38|42.2|6.2|41');
  await question(page, 'Study design').getByRole('radio').first().check();
  await submit(page, 'Complete');

  // Ben types the same numbers, apart from one arm's n. The reconciler settles that once, except where Ben gave a result's own.
  const other = await show(ben, 'extract');
  await nameArms(other, 'Aspirin', 'Placebo');
  await question(other, 'Study design').getByRole('radio').first().check();
  await other.getByRole('checkbox', { name: 'Pain' }).check();
  await other.getByRole('textbox', { name: 'Add a time point' }).fill('Baseline');
  await other.keyboard.press('Enter');
  await cell(other, 'Aspirin: n').fill('39');
  await cell(other, 'Placebo: n').fill('14');
  await cell(other, 'Pain, Baseline, Aspirin: Mean').pressSequentially(
    '53.3 (6.3)\n51.1 (6.1)\n34.4 (6.4) 38\n42.2 (6.2) 37\n',
  );
  await submit(other, 'Complete');
  const comparison = await show(ada, 'reconcile');
  await sees(comparison, '2 differences left');
  await showForm(comparison);
  await cell(comparison, 'Placebo: n').fill('41');
  await sees(comparison, '1 difference left');
  await audit(comparison, 'arm-n-compared');
  await difference(comparison, 'Pain, 4 weeks, Placebo: n').getByRole('button', { name: /37/ }).click();
  await submit(comparison, 'Finalise');
  assert.deepEqual(await effects('time', 'n1i', 'n2i'), ['4 weeks|38|37', 'Baseline|39|41']);
});
