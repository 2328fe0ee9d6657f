// The workspace: how much of the window the paper gets, the record behind it, and the form's outline.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { upload } from '../http/support/full_texts.js';
import { body, Screening } from '../http/support/screening.js';
import { analysedReview, plotRow } from './analyses.js';
import { audit, boxOf, click, question, sees, textbox, visit } from './browser.js';
import { press } from './keyboard.js';
import { daemon, setUpStories, story } from './stories.js';
import { cell, LAPTOP, listing, nameArms, trial } from './tables.js';

setUpStories();

const PDF = 'tests/console/pdfs/text.pdf';
const PHONE = { width: 390, height: 844 };
const MOST_PIXELS_ABOVE = 140;

async function assertPaperFills(page: Page, name: string) {
  await page.setViewportSize(LAPTOP);
  await page.locator('.textLayer .endOfContent').first().waitFor({ state: 'attached' });
  const pane = await boxOf(page.locator('.pdf-pane'));
  const inset = await page
    .locator('.pdfViewer .page')
    .first()
    .evaluate((sheet: HTMLElement) => sheet.offsetTop);
  assert.ok(pane.y + inset <= MOST_PIXELS_ABOVE, `${name}: the page starts at ${pane.y + inset}`);
  assert.equal(Math.round(pane.y + pane.height), LAPTOP.height, `${name}: the bottom of the paper`);
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), LAPTOP.height, `${name}: scrolls`);
  await audit(page, `workspace-${name}`);
}

type Invalidation = { name: string; args: { data?: { reason?: string; selectorPart?: string } } };

/** The names of the elements that Chromium restyles wherever they are, when `change` adds something to the page. */
async function restyledTags(page: Page, change: () => Promise<unknown>): Promise<Set<string | undefined>> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline.invalidationTracking'] });
  await change();
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: Invalidation[] };
  const byTag = traceEvents.filter(({ args }) => args.data?.reason === 'Invalidation set matched tagName');
  return new Set(byTag.map(({ args }) => args.data!.selectorPart));
}

// Chromium merges the selectors to the right of every :has(), and restyles their matches below any element that has one.
story('a change in the workspace does not restyle the controls of its form', async () => {
  const { review, page, add } = await analysedReview();
  await add({ Baker: {} });
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/extract/${review.stage}/${review.studies[0]}`);
  await page.locator('.answer-table input').first().waitFor();
  const addButton = () =>
    page.locator('.workspace').evaluate((workspace) => {
      const button = Object.assign(document.createElement('button'), { className: 'primary' });
      return workspace.appendChild(button).offsetTop;
    });
  const restyled = await restyledTags(page, addButton);
  assert.ok(restyled.has('main'), 'the trace has the restyled elements');
  assert.deepEqual([...restyled.intersection(new Set(['input', 'select', 'button', 'label', 'td', 'th']))], []);
});

story('the paper has the height of the window in screening, extraction, comparison and sources', async () => {
  const { review, page, add, addMisread } = await analysedReview();
  await addMisread('Abbott');
  await add({ Baker: {} });
  const go = (path: string) => page.goto(`${daemon.api}/app/#/projects/${review.project}/${path}`);
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await plotRow(page, 'Abbott').getByText('32', { exact: true }).click();
  await click(page, 'Open the paper');
  await assertPaperFills(page, 'sources');

  await go(`extract/${review.stage}/${review.studies[0]}`);
  await page.getByRole('button', { name: 'Complete' }).waitFor();
  await assertPaperFills(page, 'extraction');

  await go(`reconcile/${review.stage}/${review.studies[0]}`);
  await page.getByRole('button', { name: 'Finalise' }).waitFor();
  await assertPaperFills(page, 'comparison');

  const earlier = await review.member('reviewer');
  const abstracts = await Screening.add(review, { agreement: { mode: 'single' } });
  const { stage } = await Screening.add(
    review,
    { agreement: { mode: 'single' }, criteria: 'Randomised trials in adults. '.repeat(80) },
    { name: 'Full text', requiresInclude: abstracts.profile },
  );
  await body(abstracts.decide(earlier, review.studies[0]!, 'include'));
  await go(`next/${stage}`);
  await sees(page, 'Eligibility criteria');
  await assertPaperFills(page, 'screening');
});

story('the record is one key press away, and the paper keeps its place behind it', async () => {
  const { review, ada, show } = await trial([{ id: 'n', label: 'Participants', kind: 'integer', required: true }]);
  await body(upload(review, ada, review.studies[0]!, readFileSync(PDF), 'name=paper.pdf'));
  const page = await show(ada, 'extract');
  const paper = page.locator('.pdf-pane > div');
  const record = page.getByRole('region', { name: 'Record' });
  await page.locator('.textLayer .endOfContent').first().waitFor({ state: 'attached' });

  await press(page, 'Record');
  for (const text of ['Abbott · 2020', 'Reports of this study', 'paper.pdf']) await sees(record, text);
  await audit(page, 'workspace-record');
  await page.setViewportSize(LAPTOP);
  await paper.evaluate((element) => element.scrollTo(0, 120));
  await press(page, 'Record');
  await record.waitFor({ state: 'detached' });
  assert.equal(await paper.evaluate(({ scrollTop }) => scrollTop), 120);

  await page.setViewportSize(PHONE);
  assert.deepEqual([await paper.isVisible(), await textbox(page, 'Participants').isVisible()], [true, false]);
  await click(page, 'Form');
  assert.deepEqual([await paper.isVisible(), await textbox(page, 'Participants').isVisible()], [false, true]);
  await click(page, 'Paper');
  await click(page, 'Complete');
  await question(page, 'Participants').locator('input:focus').waitFor();
});

story('the outline names what is missing, and goes there', async () => {
  const { ada, show } = await trial([
    ...listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['6 weeks'] } }),
    { id: 'funder', section: 'Funding', label: 'Funder', kind: 'text', required: true },
  ]);
  const page = await show(ada, 'extract');
  const outline = question(page, 'Outline');
  const unfold = () => outline.getByRole('button', { name: /^Outline/ }).press('Enter');
  await nameArms(page, 'Drug', 'Placebo');
  await page.getByRole('checkbox', { name: 'Pain' }).check();
  await cell(page, 'Pain, 6 weeks, Drug: Mean').fill('12');

  await unfold();
  await sees(outline, '3 empty cells');
  await audit(page, 'workspace-outline');
  await press(outline, 'Pain 3 empty cells, 1 row without n');
  await page
    .getByRole('group', { name: /^Pain, 6 weeks, Placebo/ })
    .locator('input:focus')
    .waitFor();

  await unfold();
  await press(outline, 'Funder required');
  await page.keyboard.type('A charity');
  assert.equal(await textbox(page, 'Funder').inputValue(), 'A charity');
  await outline.getByRole('button', { name: 'Funding', exact: true }).waitFor();
});
