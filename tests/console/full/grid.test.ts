// A whole table goes into the form through its grid: boxed with the mouse, the keys or two taps, or pasted.
import assert from 'node:assert/strict';
import { upload } from '../../http/support/full_texts.js';
import { complete } from '../../http/support/results.js';
import { body } from '../../http/support/screening.js';
import { audit, click, picture, sees, textbox } from '../browser.js';
import { showForm } from '../comparisons.js';
import { drawBox, gridOf, rowsInForm } from '../grid.js';
import { misnamedPdf } from '../pdfs/misnamed.js';
import { setUpStories, story } from '../stories.js';
import { cell, LAPTOP, listing, nameArms, paste, submit, trial } from '../tables.js';

setUpStories();

const FORM = listing({ Pain: { type: 'meanSd', times: ['12 weeks'] }, Death: { type: 'events' } });
const WHOLE_PAGE = [0.02, 0.02, 0.98, 0.7];

const TABLE = `<b>Table 2. Outcomes</b>
  <table style="width: 100%; font: inherit; text-align: center; border-block: 1px solid">
  <tr><th><th colspan=2>Aspirin (n = 40)<th colspan=2>Placebo (n = 41)<th>
  <tr><th><th>Baseline<th>Week 12<th>Baseline<th>Week 12<th>P
  <tr><td align=left>Pain<sup>a</sup><td>5.1 (1.1)<td>3.2 (1.2)<td>5.0 (1.3)<td>4.8 (1.4)<td>0.01
  <tr><td align=left>Hours of<br>sleep<td>6.1 (0.9)<td>7.2 (1.0)<td>6.0 (0.8)<td>6.3 (0.7)<td>0.04
  </table><small>Values are mean (SD). <sup>a</sup> From 0 to 10.</small>`;
const PAIN = [
  'Pain, Baseline, Aspirin: 5.1 1.1 40',
  'Pain, Baseline, Placebo: 5.0 1.3 41',
  'Pain, 12 weeks, Aspirin: 3.2 1.2 40',
  'Pain, 12 weeks, Placebo: 4.8 1.4 41',
];

/** `paper` is HTML to print, or a PDF. */
async function extracting(paper: string | Buffer) {
  const { review, ada, show } = await trial(FORM);
  async function print(html: string) {
    const printer = await (await show(ada, 'studies')).context().newPage();
    await printer.setContent(`<body style="margin: 36px; font: 13px/1.3 serif">${html}`);
    return printer.pdf({ format: 'A5' });
  }
  const pdf = typeof paper === 'string' ? await print(paper) : paper;
  await body(upload(review, ada, review.studies[0]!, pdf, 'name=paper.pdf'));
  const page = await show(ada, 'extract');
  await page.locator('.textLayer .endOfContent').waitFor({ state: 'attached' });
  return page;
}

story('a boxed table fills the form only when it is confirmed, and one Undo takes it back', async () => {
  const page = await extracting(TABLE);
  await drawBox(page, 1, [0.02, 0.5, 0.9, 0.6]);
  await sees(page, 'There is no text here');
  await click(page, 'Cancel the box');
  await drawBox(page, 1, WHOLE_PAGE);
  await sees(gridOf(page), 'New arms: Aspirin; Placebo (the control).');
  await click(gridOf(page), 'Cancel');
  assert.deepEqual(await rowsInForm(page), []);

  await drawBox(page, 1, WHOLE_PAGE);
  await gridOf(page).getByRole('img').waitFor();
  await audit(page, 'grid');
  await picture(page, 'grid', 480, 1280);
  await page.setViewportSize(LAPTOP);
  await click(gridOf(page), 'Fill in 4 results');
  await sees(page, 'Filled in: 4 results of the table');
  assert.deepEqual(await rowsInForm(page), PAIN);
  await click(page, 'Undo');
  await page.locator('.outcome').waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('textbox', { name: 'Arms: name' }).count(), 0);
});

story('the keys draw a box and correct the grid, and a typed number is replaced only on request', async () => {
  const page = await extracting(TABLE);
  await page.getByRole('radio', { name: 'Parallel groups' }).check();
  await nameArms(page, 'ASA', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  await cell(page, 'Pain, 12 weeks, Placebo: Mean').fill('9');
  await page.getByRole('button', { name: 'Read a table' }).press('Enter');
  await sees(page, 'Drag a box');
  for (const key of ['ArrowDown', 'Shift+ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
  await audit(page, 'grid-box');
  await page.setViewportSize(LAPTOP);
  await page.keyboard.press('Enter');
  const grid = gridOf(page);
  await sees(grid, 'Which arm?');
  await sees(grid, 'The form has Mean 9.');
  await grid.getByLabel('Arm of column 1').press('ArrowDown');
  await grid.getByLabel('Outcome of row 2').press('End');
  await grid.getByRole('textbox').pressSequentially('Sleep\n');
  await grid.getByRole('button', { name: 'Fill in 7 results' }).waitFor();
  await grid.getByRole('checkbox', { name: 'Replace the form’s numbers for 1 cell' }).press('Space');
  await grid.getByRole('button', { name: 'Fill in 8 results' }).press('Enter');
  await sees(page, 'Filled in: 8 results');
  const rows = await rowsInForm(page);
  assert.deepEqual(
    rows.slice(0, 4),
    PAIN.map((row) => row.replace('Aspirin', 'ASA')),
  );
  assert.equal(rows.at(-1), 'Sleep, 12 weeks, Placebo: 6.3 0.7 41');
  await submit(page, 'Complete');
});

story('a sideways table is boxed by two clicks', async () => {
  const page = await extracting(
    `<div style="width: 480px; transform: translateY(480px) rotate(-90deg); transform-origin: 0 0">${TABLE}</div>`,
  );
  await click(page, 'Read a table');
  const sheet = page.locator('.page');
  const { width, height } = (await sheet.boundingBox())!;
  await sheet.click({ position: { x: 0.02 * width, y: 0.02 * height } });
  await sheet.click({ position: { x: 0.6 * width, y: 0.7 * height } });
  await click(gridOf(page), 'Fill in 4 results');
  await sees(page, 'Filled in');
  assert.deepEqual(await rowsInForm(page), PAIN);
});

story('a misnamed sign is asked about once for the whole grid', async () => {
  const lines = ['Mean, SD\tAspirin\tPlacebo', 'Pain, week 12\t−5.1 ± 1.1\t−2.5 ± 1.3'];
  const page = await extracting(misnamedPdf(lines, '2', '6'));
  await drawBox(page, 1, WHOLE_PAGE);
  const grid = gridOf(page);
  await click(grid, 'Answer the questions');
  await grid.getByRole('img', { name: 'The selection as it is printed' }).waitFor();
  await audit(page, 'grid-question');
  await click(grid, '− (minus or dash)');
  await click(grid, '±');
  await click(grid, 'Fill in 2 results');
  await sees(page, 'Filled in');
  assert.deepEqual(await rowsInForm(page), ['Pain, 12 weeks, Aspirin: -5.1 1.1', 'Pain, 12 weeks, Placebo: -2.5 1.3']);
});

story('a minus that is only drawn is asked about, as in a single selection', async () => {
  const minus =
    '<span style="display: inline-block; width: 6px; margin-right: 1px; border-top: 1px solid; vertical-align: 3px"></span>';
  const page = await extracting(TABLE.replace('3.2', `${minus}3.2`));
  await drawBox(page, 1, WHOLE_PAGE);
  await click(gridOf(page), 'Answer the questions');
  await click(gridOf(page), '− (minus or dash)');
  await click(gridOf(page), 'Fill in 4 results');
  await sees(page, 'Filled in');
  assert.equal((await rowsInForm(page))[2], 'Pain, 12 weeks, Aspirin: -3.2 1.2 40');
});

story('a reconciler takes a table into the final answers, and undoes it', async () => {
  const { review, ada, ben, show } = await trial(FORM);
  await complete(review, ada, review.studies[0]!, { design: 'parallel' });
  await complete(review, ben, review.studies[0]!, { design: 'crossover' });
  const page = await show(ada, 'reconcile');
  await showForm(page);
  await paste(textbox(page, 'Add an outcome'), '\tAspirin\tPlacebo\nDeath\t4/40\t8/41');
  await click(gridOf(page), 'Fill in 2 results');
  await sees(page, 'Filled in');
  assert.deepEqual(await rowsInForm(page), ['Death, Aspirin: 4 40', 'Death, Placebo: 8 41']);
  await click(page, 'Undo');
  await page.locator('.outcome').waitFor({ state: 'detached' });
});

story('a pasted range with headings opens the same grid', async () => {
  const { ada, show } = await trial(FORM);
  const page = await show(ada, 'extract');
  await paste(textbox(page, 'Add an outcome'), 'Pain 5 (1) 6 (2)\nDeath 7 (1)');
  await sees(page.getByRole('alertdialog'), 'Some lines have fewer numbers');
  await click(page, 'Close');
  await paste(
    textbox(page, 'Add an outcome'),
    '\tAspirin\t\tPlacebo\r\n\tEvents\tTotal\tEvents\tTotal\r\nDeath\t4\t40\t8\t41\r\n',
  );
  await gridOf(page).waitFor();
  await audit(page, 'grid-pasted');
  await click(gridOf(page), 'Fill in 2 results');
  await sees(page, 'Filled in');
  assert.deepEqual(await rowsInForm(page), ['Death, Aspirin: 4 40', 'Death, Placebo: 8 41']);
});
