// Small PDFs with a bar chart, and the gestures that read one.
import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import type { Schemas } from '../http/support/caller.js';
import { upload } from '../http/support/full_texts.js';
import { body } from '../http/support/screening.js';
import { click, question, textbox } from './browser.js';
import { nameArms, trial } from './tables.js';

/** In ten-thousandths of the unrotated page, from its top left corner. */
export type Point = readonly [x: number, y: number];
export type Chart = {
  ticks: [number, number];
  /** Each bar's value, and then the ends of its whiskers. */
  bars: number[][];
  logarithmic?: boolean;
  /** Clockwise: 90 gives horizontal bars, 180 a reversed axis and 2 a careless scan. */
  degrees?: number;
  /** The page's own /Rotate. */
  rotate?: number;
  /** One bitmap, without text or paths. */
  scan?: boolean;
};

const [WIDTH, HEIGHT] = [500, 360];

/** The axis is bar -1. */
export function pointOf(
  { ticks: [first, second], logarithmic, degrees = 0 }: Chart,
  bar: number,
  value: number,
): Point {
  const fraction = logarithmic
    ? Math.log(value / first) / Math.log(second / first)
    : (value - first) / (second - first);
  const [x, y, angle] = [70 * bar - 60, 130 - 260 * fraction, (degrees * Math.PI) / 180];
  return [
    5000 + (1e4 * (x * Math.cos(angle) - y * Math.sin(angle))) / WIDTH,
    5000 + (1e4 * (x * Math.sin(angle) + y * Math.cos(angle))) / HEIGHT,
  ];
}

function linesOf(chart: Chart): number[][] {
  const [first, second] = chart.ticks;
  const line = (...ends: Point[]) =>
    ends.map((end) => pointOf(chart, ...end)).flatMap(([x, y]) => [(x * WIDTH) / 1e4, (y * HEIGHT) / 1e4]);
  const across = (bar: number, value: number, half: number) => line([bar - half, value], [bar + half, value]);
  return [
    line([-1, first], [-1, second]),
    line([-1.1, first], [3, first]),
    across(-1, second, 0.1),
    ...chart.bars.flatMap(([value, ...ends], bar) => [
      across(bar, value!, 0.3),
      ...[bar - 0.3, bar + 0.3].map((side) => line([side, first], [side, value!])),
      ...ends.flatMap((end) => [line([bar, value!], [bar, end]), across(bar, end, 0.1)]),
    ]),
  ];
}

function scanned(lines: number[][]): string {
  const pixels = Buffer.alloc(WIDTH * HEIGHT, 240);
  for (const [x, y, toX, toY] of lines as [number, number, number, number][])
    for (let part = 0; part <= 1; part += 0.001)
      pixels[Math.floor(y + part * (toY - y)) * WIDTH + Math.floor(x + part * (toX - x))] = 0;
  return `${WIDTH} 0 0 ${HEIGHT} 0 0 cm BI /W ${WIDTH} /H ${HEIGHT} /CS /G /BPC 8 /F [/AHx /Fl] ID ${deflateSync(pixels).toString('hex')}> EI`;
}

/** A page for each chart. */
export function chartPdf(...charts: Chart[]): Buffer {
  const drawn = (lines: number[][]) =>
    `1 0 0 -1 0 ${HEIGHT} cm ${lines.map((ends) => ends.map((n, at) => n.toFixed(2) + ['', ' m', '', ' l S'][at]).join(' ')).join('\n')}`;
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Count ${charts.length} /Kids [${charts.map((_, at) => `${3 + 2 * at} 0 R`).join(' ')}] >>`,
    ...charts.flatMap((chart, at) => {
      const content = (chart.scan ? scanned : drawn)(linesOf(chart));
      return [
        `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 ${WIDTH} ${HEIGHT}] /Rotate ${chart.rotate ?? 0} /Resources << >> /Contents ${4 + 2 * at} 0 R >>`,
        `<< /Length ${content.length} >>\nstream\n${content}\nendstream`,
      ];
    }),
  ];
  let text = '%PDF-1.4\n',
    table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of objects.entries()) {
    table += `${String(text.length).padStart(10, '0')} 00000 n \n`;
    text += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  return Buffer.from(
    `${text}${table}trailer << /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${text.length}\n%%EOF\n`,
  );
}

export async function chartTrial(questions: Schemas['QuestionInput'][], ...charts: Chart[]) {
  const made = await trial(questions);
  await body(upload(made.review, made.ada, made.review.studies[0]!, chartPdf(...charts), 'name=paper.pdf'));
  return made;
}

export async function addTable(page: Page, ...outcomes: string[]): Promise<void> {
  await page.getByRole('radio', { name: 'Parallel groups' }).check();
  await nameArms(page, 'Drug', 'Placebo');
  for (const outcome of outcomes) await textbox(page, 'Add an outcome').pressSequentially(`${outcome}\n`);
}

/** Scrolls to the point, and clicks the nearest whole pixel. `rotation` is that of the page as it is shown. */
export async function mark(page: Page, point: Point, number = 1, rotation = 0): Promise<void> {
  if (rotation > 0) return mark(page, [1e4 - point[1], point[0]], number, rotation - 90);
  const [left, top] = await page.locator(`.page[data-page-number="${number}"]`).evaluate((sheet, [x, y]) => {
    const pane = sheet.closest('.pdf-pane > div')!,
      frame = pane.getBoundingClientRect();
    const find = (box = sheet.getBoundingClientRect()) =>
      [box.x + (x * box.width) / 1e4, box.y + (y * box.height) / 1e4] as const;
    if (!sheet.contains(document.elementFromPoint(...find())))
      pane.scrollBy(find()[0] - frame.x - frame.width / 2, find()[1] - frame.y - frame.height / 2);
    return find();
  }, point);
  await page.mouse.click(Math.round(left), Math.round(top));
}

export const panel = (page: Page) => question(page, 'Read a figure');

export async function calibrate(page: Page, chart: Chart, number = 1, rotation = 0): Promise<void> {
  for (const value of chart.ticks) {
    await mark(page, pointOf(chart, -1, value), number, rotation);
    await page.keyboard.type(String(value));
  }
  if (chart.logarithmic) await panel(page).getByRole('checkbox', { name: 'Logarithmic' }).check();
}

export async function readBars(page: Page, chart: Chart, whiskers: string, number = 1, rotation = 0): Promise<void> {
  await click(panel(page), whiskers);
  for (const [bar, values] of chart.bars.entries())
    for (const value of values) await mark(page, pointOf(chart, bar, value), number, rotation);
}

/** `found` is joined by `|`, and its empty cells are passed over. */
export function assertNear(found: string, expected: number[], tolerance: (value: number) => number): void {
  const values = found.split('|').filter(Boolean).map(Number);
  assert.ok(
    values.length === expected.length &&
      expected.every((value, at) => Math.abs(values[at]! - value) <= tolerance(value)),
    `${found} is not ${expected.join('|')}`,
  );
}
