// A form's indicator agrees with what Complete and Finalise then do.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { body } from '../http/support/screening.js';
import { audit, click, question, sees, textbox } from './browser.js';
import { showForm } from './comparisons.js';
import { setUpStories, story } from './stories.js';
import { cell, LAPTOP, listing, nameArms, submit, trial } from './tables.js';

setUpStories();

const PAIN = listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['6 weeks'] } });

const indicates = (page: Page, text: string) =>
  question(page, 'Outline')
    .getByRole('button', { name: `Outline ${text}`, exact: true })
    .waitFor();

async function completeAsks(page: Page, text: string) {
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, text);
  await click(page, 'Cancel');
}

async function completeRefuses(page: Page, marked: number) {
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, 'Check the marked questions');
  assert.equal(await page.locator('.question.invalid, .cell.invalid').count(), marked);
}

story('the indicator is green only when Complete neither refuses nor asks', async () => {
  const { ada, show } = await trial(PAIN);
  const page = await show(ada, 'extract');
  const pain = (name: string) => cell(page, `Pain, 6 weeks, ${name}`);
  await indicates(page, '1 to do 2 to check');
  await completeRefuses(page, 1);

  await page.getByLabel('Parallel groups').check();
  await indicates(page, '2 to check');
  await completeAsks(page, 'You entered no arms and no results.');

  await nameArms(page, 'Drug', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  await indicates(page, '6 to check');
  await completeAsks(page, 'You entered no numbers for “Pain”.');

  await pain('Drug: Mean').fill('12 mm');
  await pain('Drug: SD').fill('4');
  await pain('Drug: n').fill('-3');
  await indicates(page, '2 to do 3 to check');
  await question(page, 'Outline')
    .getByRole('button', { name: /^Outline/ })
    .click();
  await sees(page, '2 answers to correct, 3 empty cells');
  await audit(page, 'indicator');
  await page.setViewportSize(LAPTOP);
  await completeRefuses(page, 2);

  await pain('Drug: Mean').fill('12');
  await pain('Drug: n').fill('30');
  await pain('Placebo: Mean').fill('NR');
  await indicates(page, 'Nothing missing');

  await cell(page, 'Placebo: n').first().fill('many');
  await indicates(page, '1 to do');
  await completeRefuses(page, 1);
  await cell(page, 'Placebo: n').first().fill('');
  await indicates(page, 'Nothing missing');
  await submit(page, 'Complete');
});

story('the indicator is not green while the server cannot check the answers', async () => {
  const { ada, show } = await trial([{ id: 'n', label: 'Participants', kind: 'integer', min: '1' }]);
  const page = await show(ada, 'extract');
  await indicates(page, 'Nothing missing');
  await page.route('**/validation', (route) => route.abort());
  await textbox(page, 'Participants').fill('0');
  await indicates(page, 'Not checked');
  await page.unroute('**/validation');
  await indicates(page, '1 to do');
});

story('in a comparison, the indicator counts the differences and then what Finalise refuses', async () => {
  const { review, ada, ben, show } = await trial([
    { id: 'n', label: 'Participants', kind: 'integer', min: '1', required: true },
    { id: 'dose', label: 'Dose', kind: 'decimal' },
  ]);
  await body(ada.post(`${review.session()}/complete`, review.body({ n: 30, dose: '5' })));
  await body(ben.post(`${review.session()}/complete`, review.body({ n: 40, dose: '5' })));
  const page = await show(ada, 'reconcile');
  await showForm(page);
  await indicates(page, '1 to do');
  await textbox(page, 'Participants').fill('0');
  await textbox(page, 'Dose').fill('5 mg');
  await sees(page, 'No differences left');
  await indicates(page, '2 to do');
  await textbox(page, 'Participants').fill('30');
  await textbox(page, 'Dose').fill('5');
  await indicates(page, 'Nothing missing');
  await submit(page, 'Finalise');
});
