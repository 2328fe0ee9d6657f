// Selections in publishers' PDFs, made with the mouse. The labels in papers/cells.tsv are model-labelled.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import { rotated } from '../../../web/src/components/viewer/rectangles.js';
import { testData } from '../../http/support/data.js';
import { click } from '../browser.js';
import { setUpStories, story } from '../stories.js';
import { listing, nameArms, trial } from '../tables.js';

setUpStories();

type Row = Record<
  'id' | 'file' | 'page' | 'printed' | 'shape' | 'values' | 'may_refuse' | 'gesture' | 'turns' | 'from' | 'to',
  string
>;

const papers = testData('papers');

function labelledRows(): Row[] {
  const [names, ...lines] = readFileSync(`${papers.path}/cells.tsv`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));
  return lines.map((line) => Object.fromEntries(names!.map((name, at) => [name, line[at]])) as Row);
}

const cellsOf = (values: string) =>
  values
    .split(' / ')
    .flatMap((arm, row) =>
      arm
        .split(' ')
        .map((pair) => pair.split('='))
        .map(([column, value]) => `${row} ${column} ${Number(value)}`),
    )
    .sort();

async function select(page: Page, row: Row) {
  const sheet = page.locator(`.page[data-page-number="${row.page}"]`);
  const ends = [row.from, row.to]
    .map((point) => point.split(',').map((part) => Number(part) / 10_000))
    .map(([x, y]) => rotated([x!, y!, 0, 0], 90 * Number(row.turns)));
  await sheet.evaluate((element, [x, y]) => {
    const pane = element.closest('.pdf-pane > *')!,
      frame = pane.getBoundingClientRect(),
      box = element.getBoundingClientRect();
    pane.scrollBy(
      box.x + x * box.width - frame.x - frame.width / 2,
      box.y + y * box.height - frame.y - frame.height / 2,
    );
  }, ends[0]!);
  await sheet.locator('.textLayer:not([hidden]) .endOfContent').waitFor({ state: 'attached' });
  const box = (await sheet.boundingBox())!;
  const [[x1, y1], [x2, y2]] = ends.map(([x, y]) => [box.x + x * box.width, box.y + y * box.height]) as [
    [number, number],
    [number, number],
  ];
  if (row.gesture === 'double') return page.mouse.dblclick((x1 + x2) / 2, (y1 + y2) / 2);
  await page.mouse.move(x1, y1);
  await page.mouse.down();
  await page.mouse.move(x2, y2, { steps: 4 });
  await page.mouse.up();
}

/** What a reader of the printed page replies. */
function replyTo(question: string, { shape }: Row, earlier: string[]): string {
  const isAboutArm = (text: string) => text.startsWith('Which arm');
  if (isAboutArm(question)) return ['First', 'Second'][earlier.filter(isAboutArm).length - 1] ?? 'Cancel';
  if (question.startsWith('Which sign')) return question.includes('“□') ? '− (minus or dash)' : '±';
  if (!/^What is .*SD or SE/.test(question)) return 'Cancel';
  return { meanSd: 'SD', meanSe: 'SE' }[shape] ?? 'Cancel';
}

async function tryRow(page: Page, row: Row): Promise<{ result: string; detail: string }> {
  const table = page.getByRole('table', { name: row.shape }),
    bar = page.locator('.cell-tools'),
    asked: string[] = [];
  await table
    .locator(`[data-column=${row.values.split('=')[0]}] input`)
    .first()
    .click();
  await select(page, row);
  await bar.getByRole('button', { name: 'Fill in' }).waitFor();
  await page.keyboard.press('Enter');
  await bar.locator('[role=status], [role=alert], .fill-question').first().waitFor();
  for (const question = bar.locator('.fill-question p'); await question.count();) {
    asked.push(await question.innerText());
    await bar.getByRole('button', { name: replyTo(asked.at(-1)!, row, asked), exact: true }).press('Enter');
  }
  const alerts = await bar.getByRole('alert').allInnerTexts();
  const filled = await table.locator('.number input').evaluateAll((boxes) =>
    boxes
      .filter((box: any) => box.value)
      .map(
        (box: any) => `${box.closest('tr').sectionRowIndex} ${box.closest('td').dataset.column} ${Number(box.value)}`,
      )
      .sort(),
  );
  if (filled[0]) await click(bar, 'Undo');
  else for (const key of ['1', 'Backspace']) await page.keyboard.press(key);
  const isWrong = filled[0] && !row.values.split(' | ').some((values) => isDeepStrictEqual(cellsOf(values), filled));
  return {
    result: isWrong ? 'wrong' : asked[0] ? 'asked' : alerts[0] ? 'refused' : 'right',
    detail: [row.id, row.printed, ...asked, ...alerts, ...filled].join(' | '),
  };
}

if (papers.skip) test("selections in publishers' PDFs", { skip: papers.skip });
else
  for (const file of new Set(labelledRows().map((row) => row.file)))
    story(`selections in ${file} fill the printed numbers`, async () => {
      const rows = labelledRows().filter((row) => row.file === file),
        shapes = [...new Set(rows.map((row) => row.shape))];
      // A paper that names another of the form's outcomes, such as “events”, would raise a doubt.
      const { ada, show } = await trial(
        listing(Object.fromEntries(shapes.map((type) => [`As ${type}`, { type } as any]))),
        `${papers.path}/${file}`,
      );
      const page = await show(ada, 'extract'),
        counts: Record<string, number> = {},
        failures: string[] = [];
      await nameArms(page, 'First', 'Second');
      for (const name of shapes) await page.getByRole('checkbox', { name }).check();
      let turns = 0;
      for (const row of rows) {
        for (; turns % 4 !== Number(row.turns); turns++) await click(page, 'Rotate');
        const { result, detail } = await tryRow(page, row);
        counts[result] = (counts[result] ?? 0) + 1;
        if (result !== 'right') console.log(`${result}: ${detail}`);
        if (result === 'wrong' || (result !== 'right' && row.may_refuse === 'no')) failures.push(detail);
      }
      console.log(file, counts);
      assert.deepEqual(failures, []);
    });
