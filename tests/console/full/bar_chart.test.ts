// From two reviewers' clicks on a bar chart to the forest plot, and back to their marks.
import assert from 'node:assert/strict';
import { confirm } from '../../http/support/analyses.js';
import { plotRow } from '../analyses.js';
import { audit, click, question, sees } from '../browser.js';
import { difference, showForm } from '../comparisons.js';
import { addTable, assertNear, calibrate, chartTrial, mark, panel, pointOf, readBars, type Chart } from '../charts.js';
import { open, setUpStories, story } from '../stories.js';
import { cell, countActions, listing, numbers, submit } from '../tables.js';

setUpStories();

story('two bars with whiskers take 11 actions, and close readings are settled by their mean', async () => {
  const chart: Chart = {
    ticks: [0, 50],
    bars: [
      [20, 24],
      [35, 41],
    ],
  };
  const { review, ada, ben, show, effects } = await chartTrial(
    listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower' } }),
    chart,
  );
  for (const [person, bars] of [
    [ada, chart.bars],
    [
      ben,
      [
        [20.3, 24.3],
        [35, 43],
      ],
    ],
  ] as [typeof ada, number[][]][]) {
    const page = await show(person, 'extract');
    await addTable(page, 'Pain');
    const actions = await countActions(page);
    await cell(page, 'Pain, Drug: Mean').click();
    await click(page, 'Read a figure');
    await calibrate(page, chart);
    await readBars(page, { ...chart, bars }, 'SE or SEM');
    await sees(panel(page), 'That was the last');
    assert.equal(await actions(), 11);
    assertNear(
      await numbers(page, 'Pain'),
      bars.flatMap(([mean, end]) => [mean!, end! - mean!]),
      () => 0.25,
    );
    if (person === ada) await audit(page, 'figure-reading');
    for (const arm of ['Drug', 'Placebo']) await cell(page, `Pain, ${arm}: n`).fill('9');
    await submit(page, 'Complete');
  }

  const page = await show(ada, 'reconcile'),
    apart = difference(page, 'Pain, Placebo: SE');
  await click(apart, 'Marks on page 1');
  await sees(page.locator('.figure-marks .reader-1'), /: ±\d/);
  await sees(page.locator('.figure-marks'), /You: ±[56]/);
  assert.equal(await apart.getByText('Their mean').count(), 0);
  await audit(page, 'figure-comparison');
  await apart.getByRole('button', { name: /^You/ }).click();
  // The reconciler's own marks, once withdrawn, leave the cells undecided and the other choices made.
  const left = page.getByText(/\d differences? left/),
    before = await left.textContent();
  await showForm(page);
  await cell(page, 'Pain, Drug: Mean').click();
  await click(page, 'Read a figure');
  await calibrate(page, chart);
  await readBars(page, chart, 'SE or SEM');
  await left.waitFor({ state: 'detached' });
  await click(page, 'Correct axis');
  assert.equal(await left.textContent(), before);
  await click(page, 'Stop reading');
  await sees(question(page, 'Pain, Drug: Mean'), 'Their mean');
  for (const offer of await page.getByRole('button', { name: 'Their mean' }).all()) await offer.click();
  await submit(page, 'Finalise');
  assertNear((await effects('m1i', 'se1i', 'm2i', 'se2i'))[0]!, [20.15, 4, 35, 6], () => 0.25);
  assert.deepEqual(await effects('from_figure1', 'from_figure2'), ['mean; se|mean; se']);
  assert.doesNotMatch((await review.admin.get(`${review.path}/checks`)).text, /notInQuote|likelySlip/);

  const id = await confirm(review);
  const lead = await open(review.admin, `/projects/${review.project}/analyses/${id}`);
  await sees(lead, '^ Numbers were read from a figure.');
  await plotRow(lead, 'Abbott').getByText(/^20\./).click();
  await click(lead, 'Open the paper');
  await sees(lead.locator('.figure-marks .read'), /^(19\.9|20\.\d)$/);
  await audit(lead, 'figure-sources');
});

story('a scanned logarithmic axis is recognised by a third tick, and no message moves the chart', async () => {
  const chart: Chart = { ticks: [0.2, 5], logarithmic: true, scan: true, degrees: 0.9, bars: [[0.55], [2]] };
  const { ada, show } = await chartTrial(listing({ Pain: { type: 'meanSd' } }), chart),
    page = await show(ada, 'extract');
  await addTable(page, 'Pain');
  await cell(page, 'Pain, Drug: Mean').click();
  await click(page, 'Read a figure');
  const heights = new Set<number>();
  async function markAt(bar: number, value: number) {
    await mark(page, pointOf(chart, bar, value));
    if (bar < 0) await page.keyboard.type(String(value).replace(/^0/, ''));
    heights.add(Math.round((await panel(page).boundingBox())!.height));
  }
  for (const value of chart.ticks) await markAt(-1, value);
  await sees(panel(page), 'Is the axis logarithmic?');
  await audit(page, 'figure-scale');
  await markAt(-1, 1);
  assert.ok(await page.getByRole('checkbox', { name: 'Logarithmic' }).isChecked());
  await sees(panel(page), 'The ticks are not in line');
  await markAt(0, 0.55);
  await sees(panel(page), 'Nothing was filled in');
  await click(panel(page), 'None, or not stated');
  for (const [bar, [value]] of chart.bars.entries()) await markAt(bar, value!);
  assertNear(await numbers(page, 'Pain'), [0.55, 2], (value) => 0.04 * value);
  assert.equal(heights.size, 1, [...heights].join());
});
