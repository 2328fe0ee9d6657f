// Numbers on their way from the PDF into the form: by Enter, by the clipboard and by dragging.
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { upload } from '../http/support/full_texts.js';
import { body } from '../http/support/screening.js';
import { question, sees } from './browser.js';
import { story } from './stories.js';
import { cell, listing, nameArms, numbers, trial } from './tables.js';

const PAIN = listing({ Pain: { type: 'meanSd', times: ['4 weeks'] } });

async function beside(html: string, tagged = false) {
  const { review, ada, show } = await trial([{ id: 'change', label: 'Change', kind: 'decimal' }, ...PAIN]);
  const printer = await (await show(ada, 'studies')).context().newPage();
  await printer.setContent(`<body style="margin: 36px; font: 16px/1.5 serif">${html}`);
  await body(upload(review, ada, review.studies[0]!, await printer.pdf({ format: 'A5', tagged }), 'name=paper.pdf'));
  const page = await show(ada, 'extract'), mean = cell(page, 'Pain, 4 weeks, Aspirin: Mean');
  await nameArms(page, 'Aspirin');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  await mean.click();
  const run = (text: string) => page.locator('.textLayer span[role]', { hasText: text }).first();

  /** Selects from `first` to `last`, and waits for the offer to fill in `shown`. */
  async function select(first: string, last = first, shown = first) {
    await mean.click();
    await page.locator('.textLayer').click({ position: { x: 5, y: 5 } });
    await run(first).evaluate((from, { to, first, last }) => getSelection()!.setBaseAndExtent(
      from.firstChild!, from.textContent.indexOf(first), to!.firstChild!, to!.textContent.indexOf(last) + last.length,
    ), { to: await run(last).elementHandle(), first, last });
    await sees(page, `Fill in “${shown}”`);
  }
  async function copyTo(box: Locator, keys = 'Control+v') {
    await page.keyboard.press('Control+c');
    await box.press(keys);
  }
  async function dragTo(box: Locator) {
    await box.scrollIntoViewIfNeeded();
    const { x, y, width, height } = await page.evaluate(() => getSelection()!.getRangeAt(0).getBoundingClientRect().toJSON());
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    const target = (await box.boundingBox())!;
    await page.mouse.move(target.x + target.width / 2, target.y + target.height / 2, { steps: 3 });
    await box.hover();
    await page.mouse.up();
  }
  return { page, mean, select, copyTo, dragTo };
}

story('a part of a number or a citation mark fills nothing, however it is moved', async () => {
  const { page, mean, select, copyTo, dragTo } = await beside('<p>It was −7·5 with placebo<sup>12</sup> and 4.6<sup>8</sup> (3.9) without.');
  const change = cell(page, 'Change'), refusal = page.getByText('Nothing was filled in.');
  const enter = () => page.keyboard.press('Enter'), copyPlain = (box: Locator) => copyTo(box, 'Control+Shift+v');
  let typed = 40;
  for (const [box, move] of [[mean, enter], [mean, copyTo], [mean, dragTo], [change, copyTo], [change, copyPlain], [change, dragTo]] as const)
    for (const [text, shown, cause] of [['7', '7', 'Only a part of “−7·5”'], ['12', '^12', 'raised or lowered digits']] as const) {
      await box.fill(String(++typed));
      await select(text, text, shown);
      await move(box);
      await sees(page, cause);
      assert.equal(await box.inputValue(), String(typed));
      await box.clear();
      await refusal.waitFor({ state: 'detached' });
    }

  await select('4.6', '(3.9)', '4.6^8 (3.9)');
  await copyTo(page.getByLabel('Search the PDF'));
  assert.equal(await page.getByLabel('Search the PDF').inputValue(), '4.6^8 (3.9)');
});

story('a whole number is pasted, and replaces the number that it is dropped on', async () => {
  const { page, mean, select, copyTo, dragTo } = await beside('<p>It was <b>−</b>7<b>⋅</b>5 and 4.6<sup>8</sup> then −2·1.');
  await select('−', '5', '−7·5');
  await copyTo(cell(page, 'Change'));
  await sees(question(page, 'Change'), 'Read as -7.5');
  await select('4.6');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Mean 4.6.');
  await select('−2·1');
  await dragTo(mean);
  await sees(page, 'Read as -2.1');
});

story('a citation mark is recognised in sideways text', async () => {
  const { page, select } = await beside('<p style="width: 200px; margin-top: 100px; rotate: -90deg">Placebo<sup>12</sup> 40');
  await select('12', '12', '^12');
  await select('40');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Mean 40.');
});

story('columns one space apart fill a row where the PDF tags them as cells', async () => {
  const { page, mean, select, copyTo } = await beside(`<table><tr><th>M<th>SD<th>n<tr><td>62<td>139<td>411</table>
    <p style="word-spacing: 0.6em">58 127 402<p>73 155 390`, true);
  await page.locator('.structTree').waitFor({ state: 'attached' });
  await select('62', '411', '62 139 411');
  await page.keyboard.press('Enter');
  await sees(page, 'Filled in: Mean 62, SD 139, n 411');
  await select('58', '402', '58 127 402');
  await copyTo(mean);
  await sees(page, 'Filled in: Mean 58, SD 127, n 402');
  await select('73', '390', '73 155 390');
  await page.keyboard.press('Enter');
  await sees(page, '“73 155 390” can be one number or several');
  assert.equal(await numbers(page, 'Pain'), '58|127|402');
});

story('a page is measured once for all selections', async () => {
  const { page, select } = await beside('<p>It fell from 41 to 38. Then it rose.<p>Elsewhere');
  await select('41');
  const measured = await page.locator('.textLayer span[role]', { hasText: 'Elsewhere' }).evaluateHandle(span => {
    const calls = { count: 0 }, measure = span.getBoundingClientRect.bind(span);
    span.getBoundingClientRect = () => (calls.count++, measure());
    return calls;
  });
  await select('38');
  assert.deepEqual(await measured.jsonValue(), { count: 0 });
});

story('a number fills a cell without its full stop, or the dash of the empty cell before it', async () => {
  const { page, select } = await beside('<p>It fell to 38. Then it rose.<table cellpadding=20><tr><td>12<td>–<td>15.7<td>– 4.2</table>');
  for (const [text, shown, result] of [['38.', '38', 'Filled in: Mean 38.'], ['15.7', '15.7', 'Filled in: Mean 15.7.'], ['4.2', '4.2', 'may be a minus sign']] as const) {
    await select(text, text, shown);
    await page.keyboard.press('Enter');
    await sees(page, result);
  }
});
