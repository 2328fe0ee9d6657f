// Each kind of printed result, from a generated PDF into the form.
import assert from 'node:assert/strict';
import { click, question, sees } from '../browser.js';
import { misnamedPdf } from '../pdfs/misnamed.js';
import { beside } from '../selections.js';
import { setUpStories, story } from '../stories.js';
import { cell, numbers, paste } from '../tables.js';

setUpStories();

story('the results of a table and of a sentence fill their columns', async () => {
  const { page, enter } =
    await beside(`Table 1. Results<table style="border-spacing: 28px 0"><tr><td>Outcome<td>Placebo<td>Aspirin
    <tr><td>Pain, mean [SD]<td>54.7 [7.1]<td>− 4.6<sup>8</sup> [3.9]<tr><td>Sleep, mean ± SEM<td>6.5 ± 0.2<td>6.8 ± 0.3<tr><td>Mood<td>11.1<td>13.3
    <tr><td>Stay, median (IQR)<td>35 (30–47)<td>31 (28–40)<tr><td>Death<td>58 (19%)<td>34 (65.4)<tr><td>Stroke (yes/no)<td>7/18<td>9/16</table>
    <p>In all, 202 of 215 survived (ratio, 2.53; 95% CI, 1.20 to 5.31).<p>It was <b>−</b>9<b>⋅</b>75 kg (SD 2.25).`);
  for (const name of ['Death', 'Stay', 'Survival']) await page.getByRole('checkbox', { name }).check();
  for (const [name, first, last, result] of [
    ['Pain', '54.7', '3.9]', 'Aspirin: Mean -4.6, SD 3.9; Placebo: Mean 54.7, SD 7.1.'],
    ['Pain', '6.5', '0.2', 'The paper seems to say SE.'],
    ['Pain', '11.1', '13.3', 'Aspirin: Mean 13.3; Placebo: Mean 11.1.'],
    ['Pain', '75', '2.25', 'Mean -9.75, SD 2.25.'],
    ['Stay', '35', '47)', 'Median 35, Q1 30, Q3 47.'],
    ['Death', '58', '19%)', 'Events 58.'],
    ['Death', '7/', '18', 'Events 7, n 25 (7 + 18).'],
    ['Death', '202', '215', 'Events 202, n 215.'],
    ['Death', '34', '65.4)', '34 of 215 is 15.8%'],
    ['Survival', '2.53', '5.31', 'Estimate 2.53, CI lower 1.20, CI upper 5.31.'],
  ] as const)
    await enter(first, last, result, page.getByRole('table', { name }).locator('.number input').first());
});

for (const [kind, minus, plusMinus] of [
  ['control characters', '\u0003', '\u0004'],
  ['letters', 'K', 'G'],
  ['invisible characters', '\u00ad', '\f'],
] as const)
  story(`signs that are stored as ${kind} are asked about`, async () => {
    const { page, enter } = await beside(misnamedPdf(['Rest, mean (SD)\t−12.1 ± 3.4'], minus, plusMinus));
    await enter('12.1', '3.4', 'Which sign');
    for (const reply of ['− (minus or dash)', '±']) await click(page, reply);
    await sees(page, 'Filled in: Mean -12.1, SD 3.4.');
  });

const LINE =
  '<span style="display: inline-block; width: 8px; margin-right: 1px; border-top: 1px solid; vertical-align: 4px"></span>';
const SCAN = `<canvas width=600 height=60 style="position: absolute; width: 300px"></canvas>
  <pre style="margin: 0; font: 16px/24px monospace; color: #00000001">Pain  12.1 (SD 3.4)</pre><script>
  const context = document.querySelector('canvas').getContext('2d');
  Object.assign(context, { font: '32px monospace', filter: 'blur(0.7px)' }).fillText('Pain -12.1 (SD 3.4)', 0, 34);</script>`;

for (const [kind, html] of Object.entries({
  'drawn as a line': `<p>Pain ${LINE}12.1 (SD 3.4)`,
  'drawn in sideways text': `<p style="width: 200px; margin-top: 100px; rotate: -90deg">Pain ${LINE}12.1 (SD 3.4)`,
  'aligned far from its digits': `<p>Pain ${LINE.replace('right: 1px', 'right: 22px')}12.1 (SD 3.4)`,
  'drawn thick and high': `<p>Pain ${LINE.replace('1px solid', '4px solid').replace('align: 4px', 'align: 5px')}12.1 (SD 3.4)`,
  'drawn faintly': `<p>Pain ${LINE.replace('solid', 'solid #ccc')}12.1 (SD 3.4)`,
  "missing from a scan's text": SCAN,
}))
  story(`a minus that is ${kind} is asked about`, async () => {
    const { page, enter } = await beside(html);
    await enter('2.1', '3.4)', 'Which sign is printed at the box in “□12.1”?');
    await click(page, 'Nothing');
    await sees(page, 'Filled in: Mean 12.1, SD 3.4.');
    for (const reply of ['Ask again', '− (minus or dash)']) await click(page, reply);
    await sees(page, 'Filled in: Mean -12.1, SD 3.4.');
    await page.getByTitle('Page 1: −12.1').first().waitFor();
  });

story('the hyphen of a wrapped label is no sign of the number beside it', async () => {
  const { enter } = await beside(
    '<table cellspacing=12><tr valign=top><td>Pain on walk-<br>ing<td>12.1 (SD 3.4)</table>',
  );
  await enter('12.1', '3.4)', 'Filled in: Mean 12.1, SD 3.4.');
});

story('a refusal keeps its quote for the typed numbers, and a paste replaces the old quote', async () => {
  const { page, mean, select, enter, copyTo } = await beside(
    '<p>It was 8.5 (7.5 to 9.5).<p>Later it was 4.6 (SD 3.9).',
  );
  const quotes = () =>
    page
      .getByRole('img', { name: 'Has a quote' })
      .evaluateAll((marks) => marks.map((mark) => mark.getAttribute('title')));
  await enter('8.5', '9.5)', 'There is no column for the confidence interval');
  assert.equal(await numbers(page, 'Pain'), '|||||');
  await page.keyboard.type('8.5');
  assert.deepEqual(await quotes(), ['Page 1: 8.5 (7.5 to 9.5)']);
  await select('4.6', '3.9)');
  await copyTo(mean);
  await sees(page, 'Filled in: Mean 4.6, SD 3.9.');
  assert.deepEqual(await quotes(), ['Page 1: 4.6 (SD 3.9)', 'Page 1: 4.6 (SD 3.9)']);
  await paste(mean, '5');
  assert.deepEqual(await quotes(), ['Page 1: 4.6 (SD 3.9)']);
  await paste(mean, '6 (2)');
  assert.deepEqual(await quotes(), []);
});

story('a drag may start and end just beside the text', async () => {
  const { page } = await beside(misnamedPdf(['Rest\t12.1 (3.4)\t40'], '−', '±'));
  const { x, y, width, height } = (await page.locator('.textLayer span', { hasText: '12.1' }).boundingBox())!;
  await page.mouse.move(x - 4, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width + 4, y + height + 2);
  await page.mouse.up();
  await sees(page, 'Fill in “12.1 (3.4)”');
});

story('a series takes pasted, typed and selected results', async () => {
  const { page, enter } = await beside('<p>It was − 4.6 ± 3.9.<p>Or was it 7.5 ± 1.5?'),
    boxes = cell(page, 'Course');
  await click(question(page, 'Course'), 'Add a time point');
  await paste(boxes.first(), '1\t12.1 ± 3.4\n7\n14');
  await enter('7.5', '1.5', 'Filled in: Average 7.5, Error 1.5.', boxes.nth(4));
  await enter('4.6', '3.9', 'Filled in: Average -4.6, Error 3.9.', boxes.nth(4));
  await page.keyboard.type('2 (0.5)\n');
  assert.equal(
    await boxes.evaluateAll((all) => all.map((box: any) => box.value).join(' ')),
    '1 12.1 3.4 7 -4.6 3.9 14 2 0.5',
  );
  await sees(question(page, 'Course'), '− 4.6 ± 3.9');
  assert.equal(await question(page, 'Course').getByText('7.5 ± 1.5').count(), 0);
});
