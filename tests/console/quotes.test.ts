// A quote, from the PDF to the export.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { sha256, upload } from '../http/support/full_texts.js';
import { cells } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, boxOf, click, download, question, sees } from './browser.js';
import { voteByKeys } from './keyboard.js';
import { unfoldExports } from './exports.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const line = (page: Page, text: string) => page.locator('.textLayer > span', { hasText: text }).first();

async function select(page: Page, text: string): Promise<string> {
  await line(page, text).selectText();
  await page.locator('.pdf-marks.selected > div').first().waitFor();
  return (await line(page, text).textContent())!;
}

async function assertShows(page: Page, quote: Locator, text: string) {
  await quote.press('Enter');
  await line(page, text).locator('..').locator('.endOfContent').waitFor({ state: 'attached' });
  const mark = page.locator('.pdf-marks.shown > div');
  await mark.waitFor();
  const [a, b] = [await boxOf(mark), await boxOf(line(page, text))];
  for (const side of ['x', 'y', 'width', 'height'] as const)
    assert.ok(Math.abs(a[side] - b[side]) < 5, JSON.stringify([a, b]));
}

story('a quote survives reload, reconciliation and export', async () => {
  const review = await Review.create(daemon),
    bytes = readFileSync('tests/console/pdfs/text.pdf');
  await review.addForm({ target: 2 }, [
    { id: 'n', label: 'Participants', kind: 'integer' },
    { id: 'arm', label: 'Arms', kind: 'unit' },
    { id: 'size', label: 'Size', kind: 'integer', unit: 'arm' },
    { id: 'events', label: 'Events', kind: 'integer', unit: 'arm' },
  ]);
  await review.addStudies([{ title: 'Breathing exercises' }]);
  const [study] = review.studies as [string],
    [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }),
    project = `/projects/${review.project}`;
  await body(upload(review, ada, study, bytes, 'name=text.pdf'));
  const path = [{ question: 'arm', element: randomUUID() }],
    quotes = [{ sha256: sha256(bytes), page: 1, text: 'Another passage' }];
  const arm = [
    { question: 'arm', path, value: 'Exercises', baseRevision: null },
    { question: 'size', path, value: 60, baseRevision: null },
  ];
  await body(
    ben.post(
      `${review.session()}/complete`,
      review.body({}, { answers: [...arm, { question: 'n', value: 12, quotes, baseRevision: null }] }),
    ),
  );
  await body(ada.post(`${review.session()}/save`, review.body({}, { answers: arm })));
  await body(screening.decide(ben, study, 'include'));

  const page = await open(ada, `${project}/extract/${review.stage}/${study}`),
    participants = question(page, 'Participants');
  await participants.getByRole('textbox').fill('1');
  await click(participants, 'Add quote');
  await sees(participants, 'Select a passage in the PDF first.');
  const table = await select(page, 'Table 1');
  await question(page, 'Exercises: Size').getByRole('textbox').focus();
  for (const field of [question(page, 'Current cell'), participants])
    await field.getByRole('button', { name: 'Add quote' }).press('Enter');
  for (const value of ['', '120']) await participants.getByRole('textbox').fill(value);
  await page.reload();
  await assertShows(page, participants.getByRole('button', { name: table }), 'Table 1');
  await audit(page, 'quotes-extraction');
  await click(page, 'Complete');
  await sees(page, 'Nothing to review');
  await page.goto(`${daemon.api}/app/#${project}/screen/${screening.stage}/${study}`);
  await page.getByRole('button', { name: 'Add quote for exclusion' }).waitFor();
  const mice = await select(page, 'Mice were');
  await page.keyboard.press('q');
  await page.getByRole('button', { name: mice }).waitFor();
  await audit(page, 'quotes-screening');
  await Promise.all([
    page.waitForResponse((response) => response.url().endsWith('/decision') && response.ok()),
    voteByKeys(page, 'e'),
  ]);

  const lead = await open(review.admin, `${project}/adjudicate/${screening.stage}/${study}`);
  await assertShows(lead, lead.getByRole('button', { name: mice }), 'Mice were');
  await lead.goto(`${daemon.api}/app/#${project}/reconcile/${review.stage}/${study}`);
  const disputed = question(lead, 'Participants');
  await sees(disputed, 'Another passage');
  await sees(disputed, table);
  await lead.locator('.quote-marks > div').first().waitFor();
  await disputed.getByRole('button', { name: /^Reviewer . 120 / }).click();
  await audit(lead, 'quotes-reconciliation');
  await click(lead, 'Finalise');
  await sees(lead, 'No extractions are waiting');
  await lead.goto(`${daemon.api}/app/#${project}/exports`);
  await unfoldExports(lead);
  const row = (hasText: string) => lead.getByRole('listitem').filter({ hasText });
  assert.deepEqual(
    cells(await download(lead, row('behind each answer'), 'Final'), 'answer/value', 'quote/page', 'quote/text'),
    [`120|2|${table}`, `60|2|${table}`],
  );
  assert.deepEqual(cells(await download(lead, row('Quotes for exclusions'), 'CSV'), 'quote/page', 'quote/text'), [
    `1|${mice}`,
  ]);
});
