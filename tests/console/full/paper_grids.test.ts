// The tables of publishers' PDFs, boxed with the mouse. Boxes and values are model-labelled, against pictures of the pages.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { Schemas } from '../../http/support/caller.js';
import { testData } from '../../http/support/data.js';
import { body } from '../../http/support/screening.js';
import { audit, click, sees } from '../browser.js';
import { drawBox, gridOf, rowsInForm } from '../grid.js';
import { setUpStories, story } from '../stories.js';
import { countActions, LAPTOP, listing, submit, trial } from '../tables.js';

setUpStories();

const papers = testData('papers');

/** The edges of `box` are in points. `results` is how many a form without outcomes gets before any correction or reply. */
type Table = [name: string, page: number, box: number[], size: string, results: number];

const TABLES: Record<string, Table[]> = {
  'lee-2021': [
    ['1', 4, [80, 56, 505, 738], '40×3', 80],
    ['2', 5, [45, 56, 540, 512], '13×10', 52],
    ['3', 7, [45, 56, 540, 502], '12×10', 46],
  ],
  'caramelli-2022': [
    ['1', 6, [52, 84, 545, 535], '27×2', 54],
    ['2', 7, [52, 84, 545, 406], '12×7', 24],
  ],
  'chu-2022': [
    ['1', 4, [52, 86, 545, 334], '13×4', 24],
    ['2', 5, [52, 86, 545, 344], '13×4', 24],
    ['3', 5, [52, 352, 545, 513], '8×3', 16],
    ['4', 5, [52, 526, 545, 755], '8×4', 0],
    ['5', 7, [52, 586, 545, 755], '4×6', 4],
    ['6', 8, [52, 86, 545, 255], '4×6', 4],
  ],
  'inzucchi-2020': [['1', 4, [32, 64, 544, 722], '44×3', 132]],
  'kerrigan-2014': [['1', 4, [297, 582, 558, 743], '12×3', 0]],
  'rao-2018': [
    ['1, first part', 4, [195, 572, 412, 745], '16×2', 0],
    ['3', 6, [200, 66, 405, 745], '10×9', 80],
    ['4', 7, [180, 66, 425, 745], '10×8', 80],
    ['5', 8, [180, 66, 425, 745], '10×8', 80],
    ['6', 9, [180, 66, 425, 745], '10×8', 80],
    ['8', 10, [46, 312, 554, 524], '12×6', 0],
  ],
  'soler-2014': [['1', 4, [58, 585, 558, 735], '4×4', 0]],
  'williams-2015': [
    ['1', 4, [118, 128, 335, 440], '17×1', 0],
    ['2', 5, [261, 365, 569, 560], '8×2', 4],
    ['3', 5, [261, 568, 569, 753], '8×2', 4],
    ['4', 6, [118, 236, 335, 345], '4×2', 4],
    ['5', 6, [27, 655, 335, 753], '3×5', 12],
  ],
};

async function opened(file: string, outcomes: Parameters<typeof listing>[0] = {}) {
  const { review, ada, show } = await trial(listing(outcomes), `${papers.path}/${file}.pdf`);
  const page = await show(ada, 'extract');
  await page.locator('.textLayer .endOfContent').first().waitFor({ state: 'attached' });
  const session = review.session(review.studies[0]);
  return { page, stored: async (): Promise<Schemas['AnswerView'][]> => (await body(ada.get(session))).answers };
}

async function box(page: Page, number: number, edges: number[]): Promise<void> {
  const [width, height] = await page.locator(`.page[data-page-number="${number}"]`).evaluate((sheet) => {
    const scale = Number(getComputedStyle(sheet).getPropertyValue('--scale-factor'));
    return [sheet.clientWidth / scale, sheet.clientHeight / scale];
  });
  await drawBox(
    page,
    number,
    edges.map((edge, at) => edge / (at % 2 ? height! : width!)),
  );
  await gridOf(page).waitFor();
}

/** The digits of the page's text that a quote's rectangles cover. */
const digitsUnder = (page: Page, { page: number, rectangles }: Schemas['QuoteInput']) =>
  page.locator(`.page[data-page-number="${number}"]`).evaluate((sheet, areas) => {
    const own = sheet.getBoundingClientRect();
    const range = document.createRange();
    return [...sheet.querySelectorAll('.textLayer span[role]')]
      .flatMap(({ firstChild, textContent }) =>
        [...textContent.matchAll(/\d/g)].filter(({ index }) => {
          range.setStart(firstChild!, index);
          range.setEnd(firstChild!, index + 1);
          const { x, y, width, height } = range.getBoundingClientRect();
          const [across, down] = [(x + width / 2 - own.x) / own.width, (y + height / 2 - own.y) / own.height].map(
            (part) => part * 10_000,
          );
          return areas.some(
            (area) =>
              across! > area.x && across! < area.x + area.width && down! > area.y && down! < area.y + area.height,
          );
        }),
      )
      .join('');
  }, rectangles ?? []);

/** Each number is in its one quote, and that marks its own digits on the page. Returns how many quotes there are. */
async function checkQuotes(page: Page, stored: () => Promise<Schemas['AnswerView'][]>): Promise<number> {
  await page.getByRole('radio', { name: 'Parallel groups' }).check();
  await click(page, 'Save');
  await sees(page, /^Saved/);
  const numbers = (await stored()).filter(({ question }) => ['mean', 'sd', 'se', 'participants'].includes(question));
  const quotes = new Map<string, Schemas['QuoteInput']>();
  for (const answer of numbers) {
    const [quote, other] = answer.quotes ?? [];
    assert.ok(quote && !other, JSON.stringify(answer));
    assert.ok(quote.text.replace(/[−–]/g, '-').split(/[ ()]/).includes(String(answer.value)), JSON.stringify(answer));
    quotes.set(JSON.stringify(quote), quote);
  }
  for (const quote of quotes.values()) assert.equal(await digitsUnder(page, quote), quote.text.replace(/\D/g, ''));
  return quotes.size;
}

const LEE = {
  'LV end-systolic volume index': ['80.8 37.2', '76.6 29.3', '72.9 37.0', '75.2 29.2'],
  'LV global longitudinal strain': ['-7.04 2.11', '-7.79 2.54', '-7.09 2.11', '-7.97 2.31'],
  'LV end-diastolic volume index': ['114.7 37.0', '111.4 29.2', '105.7 37.6', '110.9 28.3'],
  'LV ejection fraction': ['31.7 9.9', '33.0 9.5', '33.5 10.3', '34.2 9.7'],
  'LV mass index': ['61.2 16.1', '65.4 19.6', '58.6 16.2', '64.1 18.3'],
  'LV global function index': ['23.4 7.7', '23.6 7.4', '24.4 7.9', '24.8 7.5'],
};
const KERRIGAN =
  `-80.8 0.8|-80.5 0.7|-11.5 3.2|-12.1 3.8|1.6 0.7|1.6 0.8|96.6 25.5|102.1 31.7|122.1 36.1|128.2 46.8|16.7 4.0|16.3 7.2
15.7 3.9|15.0 5.8|20.2 5.7|18.9 8.2|26.9 7.4|25.6 7.2|451.7 80.5|468.2 93.4|0.7 0.1|0.6 0.1|-59.6 4.1|-60.6 3.4`.split(
    /[|\n]/,
  );

function stories(): void {
  story('6 outcomes, 2 arms and 2 times take 3 actions', async () => {
    const listed = Object.keys(LEE).map((name) => [name, { type: 'meanSd', times: ['Baseline', '36 weeks'] }]);
    const { page, stored } = await opened('lee-2021', Object.fromEntries(listed));
    const actions = await countActions(page);
    await box(page, 5, [45, 56, 540, 512]);
    await gridOf(page).getByRole('img').waitFor();
    await audit(page, 'grid-lee');
    await page.setViewportSize(LAPTOP);
    await click(gridOf(page), 'Fill in 24 results');
    await sees(page, 'Filled in');
    assert.equal(await actions(), 3);
    const rows = ['Baseline, Empagliflozin', 'Baseline, Placebo', '36 weeks, Empagliflozin', '36 weeks, Placebo'];
    assert.deepEqual(
      await rowsInForm(page),
      Object.entries(LEE).flatMap(([name, values]) =>
        values.map((value, at) => `${name}, ${rows[at]}: ${value} ${at % 2 ? 50 : 42}`),
      ),
    );
    assert.equal(await checkQuotes(page, stored), 36);
    await submit(page, 'Complete');
  });

  story('24 cells with misnamed signs take 6 actions', async () => {
    const { page, stored } = await opened('kerrigan-2014');
    const actions = await countActions(page);
    await box(page, 4, [297, 582, 558, 743]);
    for (const name of ['Answer the questions', '− (minus or dash)', '±', 'Fill in 24 results'])
      await click(gridOf(page), name);
    await sees(page, 'Filled in');
    assert.equal(await actions(), 6);
    const rows = await rowsInForm(page);
    assert.deepEqual(
      rows.map((row) => row.split(', ').at(-1)),
      KERRIGAN.map((values, at) => `${at % 2 ? 'PDAPP' : 'WT'}: ${values}`),
    );
    assert.equal(await checkQuotes(page, stored), 24);
  });

  for (const [file, tables] of Object.entries(TABLES))
    story(`the tables of ${file} have their grids`, async () => {
      const { page } = await opened(file);
      const found: string[] = [];
      for (const [name, number, edges] of tables) {
        await box(page, number, edges);
        const grid = gridOf(page);
        const size = [await grid.locator('tbody tr').count(), (await grid.locator('thead th').count()) - 1].join('×');
        found.push(`${name}: ${size}, ${await grid.getByRole('button', { name: 'Fill in' }).innerText()}`);
        await click(grid, 'Cancel');
      }
      assert.deepEqual(
        found,
        tables.map(([name, , , size, results]) => `${name}: ${size}, Fill in ${results} results`),
      );
    });
}

if (papers.skip) test("tables in publishers' PDFs", { skip: papers.skip });
else stories();
