// The PDF viewer beside screening and extraction, and the upload of a folder.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, click, sees } from './browser.js';
import { daemon, open, story } from './stories.js';

const TITLE = 'Breathing exercises for adults with asthma';
const pdf = (name: string) => readFileSync(`tests/console/pdfs/${name}.pdf`);

async function choose(page: Page, button: string, name: string, buffer: Buffer) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, button)]);
  await chooser.setFiles({ name, mimeType: 'application/pdf', buffer });
}

/** The share of dark pixels in the left and the right half of the first page, once it is drawn. */
async function ink(page: Page, file: string): Promise<number[]> {
  const first = page.getByRole('region', { name: file }).locator('.page').first();
  await first.locator('.endOfContent').waitFor({ state: 'attached' });
  return first.locator('canvas').first().evaluate((canvas: HTMLCanvasElement) => [0, 1].map(half => {
    const { data } = canvas.getContext('2d')!.getImageData(half * canvas.width / 2, 0, canvas.width / 2, canvas.height);
    return data.filter((value, at) => at % 4 === 0 && value < 128).length / (data.length / 4);
  }));
}

async function assertCovers(mark: Locator, text: Locator) {
  const [a, b] = [(await mark.boundingBox())!, (await text.boundingBox())!];
  for (const side of ['x', 'y', 'width', 'height'] as const) assert.ok(Math.abs(a[side] - b[side]) < 5, JSON.stringify([a, b]));
}

story('full texts are attached and read', async () => {
  const review = await Review.create(daemon), ada = await review.member('reviewer', 'admin');
  await review.addStudies([
    { title: TITLE, doi: '10.1000/breath.2019.7', abstract: 'Adults were randomised. '.repeat(30) },
    { title: 'A scanned trial', pdfRelativePath: 'old/scan.pdf' },
    { title: 'A faxed trial', pmid: '31986264' },
    { title: 'A trial that nobody can find' },
  ]);
  const [trial, , , lost] = review.studies as [string, string, string, string];
  const abstracts = await Screening.add(review, { agreement: { mode: 'single' } });
  const fullTexts = await Screening.add(review, { agreement: { mode: 'single' } }, { name: 'Full text', requiresInclude: abstracts.profile });
  for (const study of review.studies) await body(abstracts.decide(ada, study, 'include'));
  await body(ada.post(`${review.path}/highlights`, { include: ['random*'], exclude: ['mice were not studied'], baseVersion: 0 }));
  const { stage: extraction } = await review.addForm();
  const page = await open(ada, `/projects/${review.project}/screen/${fullTexts.stage}/${trial}`);
  const go = (path: string) => page.goto(`${daemon.api}/app/#/projects/${review.project}/${path}`);

  await choose(page, 'Attach a PDF', 'sign-in.pdf', Buffer.from('<!doctype html><title>Sign in</title>'));
  await sees(page.getByRole('alert'), /web page/);
  assert.equal(page.workers().length, 0, 'pdf.js is loaded on demand');
  await choose(page, 'Attach a PDF', 'text.pdf', pdf('text'));
  assert.ok((await ink(page, 'text.pdf')).every(share => share > 0.001 && share < 0.1));
  assert.equal(page.workers().length, 1);
  const line = (text: string) => page.locator('.textLayer > span', { hasText: text });
  await assertCovers(page.locator('.pdf-marks .exclude'), line('Mice were'));
  await audit(page, 'viewer');

  const search = page.getByRole('searchbox', { name: 'Search the PDF' }), selected = page.locator('.pdf-marks.selected > div');
  await search.fill('asthma');
  await sees(page, '1 of 3');
  await search.fill('哮喘');
  await sees(page, '1 of 1');
  await line('Table 1').selectText();
  await selected.waitFor();
  await search.fill('');
  const { width } = (await selected.boundingBox())!;
  await click(page, 'Zoom in');
  await line('Table 1').waitFor();
  await assertCovers(selected, line('Table 1'));
  assert.ok((await selected.boundingBox())!.width > 1.1 * width, 'the selection outlasts typing and zooming');

  for (const name of ['jpeg2000', 'fax', 'damaged', 'encrypted']) {
    const headers = { Authorization: `Bearer ${ada.token}`, ...review.header(), 'Content-Type': 'application/pdf' };
    const url = `${daemon.api}${review.path}/studies/${trial}/files?name=${name}.pdf&kind=supplement`;
    assert.equal((await fetch(url, { method: 'POST', headers, body: pdf(name) })).status, 200);
  }
  await go(`extract/${extraction}/${trial}`);
  await sees(page, 'Was the study randomised?');
  await ink(page, 'text.pdf');
  await audit(page, 'viewer-extraction');
  const show = (name: string) => page.getByLabel('File', { exact: true }).selectOption({ label: `${name} (supplement)` });
  for (const scan of ['jpeg2000.pdf', 'fax.pdf']) {
    await show(scan);
    assert.deepEqual((await ink(page, scan)).map(share => Math.round(10 * share)), [10, 0], scan);
  }
  await show('damaged.pdf');
  await sees(page, 'This PDF is damaged');
  await show('encrypted.pdf');
  await sees(page, 'This PDF is protected by a password');

  await go(`screen/${fullTexts.stage}/${lost}`);
  await click(page, 'Cannot be retrieved');
  await page.waitForURL(/next/);
  assert.equal((await body(ada.get(`${review.path}/studies/${lost}`))).retrieval, 'notRetrieved');
});
