// Each kind of chart, read with the mouse. Then the charts of published papers, whose values the papers also print.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ANIMAL } from '../templates.js';
import { groupBy } from '../../../web/src/rules/tree.js';
import { testData } from '../../http/support/data.js';
import { CONTINUOUS } from '../../http/support/released-templates.js';
import { flatten } from '../../http/support/results.js';
import { body } from '../../http/support/screening.js';
import { audit, click, question, sees, textbox } from '../browser.js';
import {
  addTable,
  assertNear,
  calibrate,
  chartTrial,
  mark,
  panel,
  pointOf,
  readBars,
  type Chart,
  type Point,
} from '../charts.js';
import { setUpStories, story } from '../stories.js';
import { cell, listing, nameArms, numbers, submit, trial } from '../tables.js';

setUpStories();

const BARS: Chart = {
  ticks: [0, 50],
  bars: [
    [20, 24],
    [35, 29],
  ],
};
const KINDS: Record<string, [Chart, whiskers: string, expected: number[]]> = {
  Logarithmic: [
    {
      ticks: [0.1, 100],
      logarithmic: true,
      bars: [
        [0.5, 0.9, 0.2],
        [30, 12, 70],
      ],
    },
    'CI, both ends',
    [0.5, 0.2, 0.9, 30, 12, 70],
  ],
  Horizontal: [{ ...BARS, degrees: 90 }, 'SD', [20, 4, 35, 6]],
  Leftwards: [{ ...BARS, degrees: 270 }, 'SE or SEM', [20, 4, 35, 6]],
  Reversed: [
    {
      ticks: [0, -50],
      degrees: 180,
      bars: [
        [-20, -24],
        [-35, -41],
      ],
    },
    'CI, symmetric',
    [-20, -24, -16, -35, -41, -29],
  ],
  Sideways: [{ ...BARS, degrees: 270, rotate: 90 }, 'SD', [20, 4, 35, 6]],
  Scanned: [{ ...BARS, scan: true, degrees: 2 }, 'SD', [20, 4, 35, 6]],
  Boxes: [{ ...BARS, bars: [[20, 25, 17, 8, 40]] }, 'Quartiles and range', [20, 17, 25, 8, 40]],
  Turned: [BARS, 'SD', [20, 4, 35, 6]],
};

story('each kind of chart fills its table, and the magnifier shows the line under the pointer', async () => {
  const outcomes = Object.fromEntries(
    Object.keys(KINDS).map((name) => [name, { type: name === 'Boxes' ? 'median' : 'meanSd' } as const]),
  );
  const { ada, show } = await chartTrial(listing(outcomes), ...Object.values(KINDS).map(([chart]) => chart)),
    page = await show(ada, 'extract');
  await addTable(page, ...Object.keys(KINDS));
  await click(page, 'Read a figure');
  for (const [at, [name, [chart, whiskers, expected]]] of Object.entries(KINDS).entries()) {
    const rotation = name === 'Turned' ? 90 : chart.rotate;
    if (name === 'Turned') await click(page, 'Rotate');
    await cell(page, `${name}, Drug: ${name === 'Boxes' ? 'Median' : 'Mean'}`).click();
    await calibrate(page, chart, at + 1, rotation);
    if (chart.scan) {
      await sees(page, 'The ticks are not in line');
      await page.getByRole('checkbox', { name: 'Tilted' }).check();
      for (const end of [-1, 3]) await mark(page, pointOf(chart, end, 0), at + 1);
    }
    await readBars(page, chart, whiskers, at + 1, rotation);
    assertNear(await numbers(page, name), expected, (value) => (chart.logarithmic ? 0.035 * value : 0.35));
    const darkest = await page.locator('.magnifier canvas').evaluate((lens: HTMLCanvasElement) =>
      Math.min(
        ...lens
          .getContext('2d')!
          .getImageData(62, 62, 8, 8)
          .data.filter((_, byte, all) => all[byte | 3] === 255),
      ),
    );
    assert.ok(darkest < 128, `${name}: the magnifier misses the whisker`);
    await click(page, 'New axis');
  }
  await submit(page, 'Complete');
});

story(
  'keys move and undo a mark, a double click marks once, and marks outlast a reload, in a released form',
  async () => {
    const { ada, show } = await chartTrial(CONTINUOUS.definition.questions, BARS, BARS),
      page = await show(ada, 'extract');
    await nameArms(page, 'Drug', 'Placebo');
    await textbox(page, 'Add an outcome').pressSequentially('Pain\n');
    const mean = cell(page, 'Pain, Drug: Mean');
    await mean.fill('7');
    await click(page, 'Read a figure');
    await calibrate(page, BARS);
    await mark(page, pointOf(BARS, 0, 20));
    await sees(page, 'Nothing was filled in. Say what the whiskers show');
    await click(panel(page), 'SD');
    await sees(page, 'This replaces 7.');
    await mark(page, pointOf(BARS, 0, 20), 2);
    await sees(page, 'The axis is on page 1');
    await mark(page, pointOf(BARS, 0, 20));
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await sees(page, 'click the end of its whisker');
    const before = Number(await mean.inputValue());
    for (let count = 0; count < 5; count++) await page.keyboard.press('Shift+ArrowUp');
    assertNear(await numbers(page, 'Pain'), [before + 0.69], () => 0.1);
    await page.keyboard.press('Control+z');
    assert.equal(await mean.inputValue(), '7');
    await readBars(page, BARS, 'SD');
    await click(panel(page), 'SE or SEM');
    await sees(page, 'Numbers of another kind');
    await click(page, 'Zoom in');
    await page.locator('.figure-marks .read').nth(3).waitFor();
    await page.reload();
    await mean.click();
    assertNear(await numbers(page, 'Pain'), [20, 4, 35, 6], () => 0.25);
    await page.getByRole('button', { name: 'Read from a figure' }).click();
    await sees(page.locator('.figure-marks'), await mean.inputValue());
  },
);

story('a series is filled time by time, and the next cohort keeps the axis and the times', async () => {
  const chart: Chart = {
    ticks: [0, 50],
    bars: [
      [10, 12],
      [20, 23],
      [40, 35],
    ],
  };
  const { review, ada, ben, show, effects } = await chartTrial(ANIMAL.definition.questions, chart);
  const cohort = (name: string) => ({
    cohort: name,
    cohortIsControl: name === 'Sham',
    assessment: { instances: [{ assessment: 'Pain', animals: 9, errorType: 'sd' }] },
  });
  for (const [person, shift] of [
    [ada, 0],
    [ben, 0.2],
  ] as const) {
    const answers = flatten({ species: 'Rat', cohort: { instances: [cohort('Drug'), cohort('Sham')] } });
    await body(person.post(`${review.session()}/save`, review.body({}, { answers })));
    const page = await show(person, 'extract');
    for (const isFirst of [true, false]) {
      await click(question(page, 'Time, mean and SD').first(), 'Read from a figure');
      if (isFirst) await calibrate(page, chart);
      if (isFirst) await textbox(page, 'Times').fill('0, 7, 14');
      await readBars(
        page,
        { ...chart, bars: chart.bars.map((bar) => bar.map((value) => value + shift + (isFirst ? 0 : 5))) },
        'SE or SEM',
      );
    }
    await audit(page, 'figure-series');
    await submit(page, 'Complete');
  }
  const page = await show(ada, 'reconcile');
  for (const at of [0, 1]) await page.getByRole('button', { name: 'Their mean at each time' }).nth(at).click();
  await submit(page, 'Finalise');
  assertNear(
    (await effects('time', 'm1i', 'sd1i', 'm2i')).join('|'),
    [0, 10.1, 6, 15.1, 14, 40.1, 15, 45.1, 7, 20.1, 9, 25.1],
    () => 0.5,
  );
  assert.doesNotMatch((await review.admin.get(`${review.path}/checks`)).text, /notInQuote/);
});

const papers = testData('papers');
if (papers.skip) test('the charts of published papers', { skip: papers.skip });
else {
  const [names, ...lines] = readFileSync(`${papers.path}/figures.tsv`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));
  const rows = lines.map((line) => (name: string) => line[names!.indexOf(name)]!);
  const point = (text: string): Point => [Number(text.split(',')[0]), Number(text.split(',')[1])];
  for (const [name, points] of groupBy(rows, (row) => `${row('file')}, figure ${row('figure')}`))
    story(`${name}: each point is within 1% of the axis`, async () => {
      const first = points[0]!,
        number = Number(first('page')),
        groups = [...new Set(points.map((row) => row('group')))];
      const { ada, show } = await trial(listing({ Pain: { type: 'meanSd' } }), `${papers.path}/${first('file')}`),
        page = await show(ada, 'extract');
      await nameArms(page, ...groups);
      await textbox(page, 'Add an outcome').pressSequentially('Pain\n');
      await cell(page, `Pain, ${groups[0]}: Mean`).click();
      await click(page, 'Read a figure');
      for (const tick of ['tick1', 'tick2']) {
        await mark(page, point(first(tick)), number);
        await page.keyboard.type(first(`${tick}_value`));
      }
      await click(panel(page), points.length > groups.length ? 'CI, both ends' : 'None, or not stated');
      for (const row of points) await mark(page, point(row('point')), number);
      assertNear(
        await numbers(page, 'Pain'),
        points.map((row) => Number(row('value'))),
        () => Number(first('tolerance')),
      );
    });
}
