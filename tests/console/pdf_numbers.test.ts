// Numbers on their way from the PDF into the form: by Enter, by the clipboard and by dragging.
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { audit, click, sees } from './browser.js';
import { misnamedPdf } from './pdfs/misnamed.js';
import { beside } from './selections.js';
import { setUpStories, story } from './stories.js';
import { cell, numbers } from './tables.js';

setUpStories();

story('a part of a number fills all of it and a citation mark nothing, however it is moved', async () => {
  const { page, mean, select, copyTo, dragTo } = await beside(
    '<p>It was −7·5 with placebo<sup>12</sup> and 4.6<sup>8</sup> (3.9) without.',
  );
  const change = cell(page, 'Change');
  const enter = () => page.keyboard.press('Enter'),
    copyPlain = (box: Locator) => copyTo(box, 'Control+Shift+v');
  for (const [box, move] of [
    [mean, enter],
    [mean, copyTo],
    [mean, dragTo],
    [change, enter],
    [change, copyPlain],
    [change, dragTo],
  ] as const) {
    await box.fill('40');
    for (const [text, shown, result, value] of [
      ['12', '^12', 'is a footnote mark', '40'],
      ['7', '−7·5', 'Filled in', '-7.5'],
    ] as const) {
      await select(text, text, shown, box);
      await move(box);
      await sees(page, result);
      assert.equal(await box.inputValue(), value);
    }
  }

  await select('4.6', '(3.9)', '4.6^8 (3.9)');
  await copyTo(page.getByLabel('Search the PDF'));
  assert.equal(await page.getByLabel('Search the PDF').inputValue(), '4.6^8 (3.9)');
});

story('a misnamed sign is asked about once in a paper, and SD or SE once in a table', async () => {
  const { page, enter } = await beside(
    misnamedPdf(['Table 1. Pain', 'Rest\t−12.1 ± 3.4\t−15.3±3.9', 'Table 2. Sleep', 'Night\t7.5 ± 1.5'], '2', '6'),
  );
  await enter('12.1', '3.4', 'Which sign is printed at the box in “□12.1”?');
  await page.getByRole('img', { name: 'The selection as it is printed' }).waitFor();
  await audit(page, 'fill-question');
  for (const reply of ['− (minus or dash)', '±', 'SE', 'Ask again', '− (minus or dash)', '±', 'SD'])
    await click(page, reply);
  await sees(page, 'Filled in: Mean -12.1, SD 3.4.');
  await page.getByTitle('Page 1: −12.1 ± 3.4').first().waitFor();
  await sees(page, 'Draft saved');
  await page.reload();
  await enter('15.3', '3.9', 'Filled in: Mean -15.3, SD 3.9.');
  await enter('7.5', '1.5', 'What is 1.5: SD or SE?');
});

story('a citation mark is recognised in sideways text', async () => {
  const { page, select } = await beside(
    '<p style="width: 200px; margin-top: 100px; rotate: -90deg">Placebo<sup>12</sup> 40',
  );
  await select('12', '12', '^12');
  await select('40');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Mean 40.');
});

story('columns one space apart fill a row where the PDF tags them as cells', async () => {
  const { page, mean, select, copyTo } = await beside(
    `<table><tr><th>M<th>SD<th>n<tr><td>62<td>139<td>411</table>
    <p style="word-spacing: 0.6em">58 127 402<p>73 155 390`,
    true,
  );
  await page.locator('.structTree').waitFor({ state: 'attached' });
  await select('62', '411', '62 139 411');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Mean 62, SD 139, n 411');
  await select('58', '402', '58 127 402');
  await copyTo(mean);
  await sees(page, 'Filled in: Mean 58, SD 127, n 402');
  await select('73', '390', '73 155 390');
  await page.keyboard.press('Enter');
  await sees(page, 'Is “73 155 390” one number or several?');
  assert.equal(await numbers(page, 'Pain'), '58|127|402|||');
});

story('a page is measured once for all selections', async () => {
  const { page, select } = await beside('<p>It fell from 41 to 38. Then it rose.<p>Elsewhere');
  await select('41');
  const measured = await page.locator('.textLayer span[role]', { hasText: 'Elsewhere' }).evaluateHandle((span) => {
    const calls = { count: 0 },
      measure = span.getBoundingClientRect.bind(span);
    span.getBoundingClientRect = () => (calls.count++, measure());
    return calls;
  });
  await select('38');
  assert.deepEqual(await measured.jsonValue(), { count: 0 });
});

story('a number fills a cell without its full stop, or the dash of the empty cell before it', async () => {
  const { page, select } = await beside(
    '<p>It fell to 38. Then it rose.<table cellpadding=20><tr><td>12<td>–<td>15.7<td>– 4.2</table>',
  );
  for (const [text, shown, result] of [
    ['38.', '38', 'Filled in: Mean 38.'],
    ['15.7', '15.7', 'Filled in: Mean 15.7.'],
    ['4.2', '– 4.2', 'Filled in: Mean -4.2.'],
  ] as const) {
    await select(text, text, shown);
    await page.keyboard.press('Enter');
    await sees(page, result);
  }
});
