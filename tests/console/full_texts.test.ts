// The PDF viewer beside screening and extraction, and the upload of a folder.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { cluesOf, doubtOf, needsWeighing, weigh } from '../../web/src/components/full-texts/clues.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { audit, boxOf, card, click, download, sees } from './browser.js';
import { unfoldExports } from './exports.js';
import { ink, pdf } from './pdf_pages.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { stageStep } from './study_page.js';

setUpStories();

const TITLE = 'Breathing exercises for adults with asthma';

async function choose(page: Page, button: string, name: string, buffer: Buffer) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, button)]);
  await chooser.setFiles({ name, mimeType: 'application/pdf', buffer });
}

/** To within a full stop, at any zoom. */
async function assertCovers(mark: Locator, text: Locator) {
  const [a, b] = [await boxOf(mark), await boxOf(text)];
  for (const side of ['x', 'y', 'width', 'height'] as const)
    assert.ok(Math.abs(a[side] - b[side]) < b.height / 3, JSON.stringify([a, b]));
}

test('the first pages establish a study only when no other fits as well', () => {
  const [own, twin, cited] = [
    { id: 'own', title: TITLE },
    { id: 'twin', title: TITLE },
    { id: 'cited', title: 'An earlier trial of yoga for asthma' },
  ];
  const clues = cluesOf({
    pages: [
      [
        { text: 'The Journal of Examples\n', size: 30 },
        { text: `${TITLE}\n`, size: 18 },
        { text: `doi:10.1000/a-\n7 (10.1000/b). ${'Text. '.repeat(100)}${cited.title}`, size: 9 },
      ],
    ],
  });
  assert.deepEqual(
    [clues.dois, clues.titles],
    [
      ['10.1000/a-', '10.1000/a-7', '10.1000/b'],
      ['The Journal of Examples', TITLE],
    ],
  );
  for (const [byDoi, byTitle, expected] of [
    [[own, cited], [own], own],
    [[own], [own, twin], own],
    [[own, cited], [], own],
    [[], [own, own], own],
    [[cited], [], undefined],
    [[cited], [own], undefined],
    [[], [own, twin], undefined],
    [[own, twin], [own, twin], undefined],
  ] as const)
    assert.equal(weigh(clues, [...byDoi], [...byTitle]).match, expected, JSON.stringify([byDoi, byTitle]));
});

test('a PDF is doubted unless it fits its study, or there is nothing to compare', () => {
  const study = { id: 'own', title: `<i>${TITLE}</i>` };
  const other = { id: 'other', title: 'Stable dust and asthma in riders' };
  const paper = (heading: string, text = 'Text. '.repeat(200)) =>
    cluesOf({
      pages: [
        [
          { text: `${heading}\n`, size: 18 },
          { text, size: 9 },
        ],
      ],
    });
  assert.equal(needsWeighing(paper(TITLE.toUpperCase()), study), false);
  assert.equal(needsWeighing(paper('Supplied by the library', ''), study), false, 'a scan');
  assert.equal(needsWeighing(paper(other.title), { id: 'label', title: 'Lund 2020' }), false);
  assert.equal(needsWeighing(paper(other.title), study), true);
  const [wrong, citing] = [paper(other.title), paper(other.title, 'Text. '.repeat(200) + TITLE)];
  const doubt = (clues: typeof wrong, byDoi: (typeof study)[], byTitle: (typeof study)[]) =>
    doubtOf(clues, study, weigh(clues, byDoi, byTitle));
  assert.deepEqual(doubt(wrong, [], []), { isMentioned: false, other: undefined });
  assert.deepEqual(doubt(citing, [], [other]), { isMentioned: true, other });
  assert.equal(doubt(wrong, [study], []), undefined, 'a translated title, with the right DOI');
});

test('a paper that prints another DOI first is doubted, unless its heading is the title', () => {
  const study = { id: 'a', title: 'Supervised walking after hip surgery: a randomised trial', doi: '10.5555/gait.114' };
  function doubted(doi: string, heading: string, ending = '') {
    const page = [
      { text: `Journal, doi:${doi}\n`, size: 8 },
      { text: `${heading}\n`, size: 18 },
      { text: 'Staff recorded the distance. '.repeat(30) + ending, size: 10 },
    ];
    const clues = cluesOf({ pages: [page] });
    const byDoi = clues.dois.includes(study.doi) ? [study] : [];
    return needsWeighing(clues, study) && doubtOf(clues, study, weigh(clues, byDoi, [])) !== undefined;
  }
  assert.ok(doubted('10.5555/gait.900', `Correction to: ${study.title}`, `See doi:${study.doi}`));
  assert.ok(doubted('10.5555/trials.7', `${study.title}: study protocol`));
  assert.ok(doubted('10.5555/cold.9', 'Zinc lozenges for the common cold', `1. Lund A. doi:${study.doi}`));
  assert.ok(!doubted('10.5555/template.1', study.title));
  assert.ok(!doubted('10.5555/gait.\n114', `Research. ${study.title}`));
  assert.ok(!doubted('', study.title.replace('randomised', 'randomized')));
});

const folder = mkdtempSync(join(tmpdir(), 'evidenced-pdfs-'));
after(() => rmSync(folder, { recursive: true }));

story('full texts are attached and read', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer', 'admin');
  await review.addStudies([
    { title: TITLE, doi: '10.1000/breath.2019.7', abstract: 'Adults were randomised. '.repeat(30) },
    { title: 'A scanned trial', pdfRelativePath: 'old/scan.pdf' },
    { title: 'A faxed trial', pmid: '31986264' },
    { title: 'A trial that nobody can find', pdfRelativePath: 'a/twin.pdf' },
    { title: 'A locked trial', pdfRelativePath: 'b/twin.pdf' },
  ]);
  const [trial, , , lost] = review.studies as [string, string, string, string];
  const abstracts = await Screening.add(review, { agreement: { mode: 'single' } });
  const fullTexts = await Screening.add(
    review,
    { agreement: { mode: 'single' } },
    { name: 'Full text', requiresInclude: abstracts.profile },
  );
  for (const study of review.studies) await body(abstracts.decide(ada, study, 'include'));
  await body(
    ada.post(`${review.path}/highlights`, { include: ['random*'], exclude: ['mice were not studied'], baseVersion: 0 }),
  );
  const { stage: extraction } = await review.addForm();
  const page = await open(ada, `/projects/${review.project}/screen/${fullTexts.stage}/${trial}`);
  const go = (path: string) => page.goto(`${daemon.api}/app/#/projects/${review.project}/${path}`);

  await choose(page, 'Attach a PDF', 'sign-in.pdf', Buffer.from('<!doctype html><title>Sign in</title>'));
  await sees(page.getByRole('alert'), /web page/);
  assert.equal(page.workers().length, 0, 'pdf.js is loaded on demand');
  await choose(page, 'Attach a PDF', 'text.pdf', pdf('text'));
  assert.ok((await ink(page, 'text.pdf')).every((share) => share > 0.001 && share < 0.1));
  assert.equal(page.workers().length, 1);
  const line = (text: string) => page.locator('.textLayer > span', { hasText: text });
  await assertCovers(page.locator('.pdf-marks .exclude'), line('Mice were'));
  await audit(page, 'viewer');

  const search = page.getByRole('searchbox', { name: 'Search the PDF' }),
    selected = page.locator('.pdf-marks.selected > div');
  await search.fill('asthma');
  await sees(page, '1 of 3');
  await search.fill('哮喘');
  await sees(page, '1 of 1');
  await line('Table 1').selectText();
  await selected.waitFor();
  await search.fill('');
  const { width } = await boxOf(selected);
  await click(page, 'Zoom in');
  await line('Table 1').waitFor();
  await assertCovers(selected, line('Table 1'));
  assert.ok((await boxOf(selected)).width > 1.1 * width, 'the selection outlasts typing and zooming');

  for (const name of ['jpeg2000', 'fax', 'damaged', 'encrypted']) {
    const headers = { Authorization: `Bearer ${ada.token}`, ...review.header(), 'Content-Type': 'application/pdf' };
    const url = `${daemon.api}${review.path}/studies/${trial}/files?name=${name}.pdf&kind=supplement`;
    assert.equal((await fetch(url, { method: 'POST', headers, body: pdf(name) })).status, 200);
  }
  await go(`extract/${extraction}/${trial}`);
  await sees(page, 'Was the study randomised?');
  await ink(page, 'text.pdf');
  await audit(page, 'viewer-extraction');
  const show = (name: string) =>
    page.getByLabel('File', { exact: true }).selectOption({ label: `${name} (supplement)` });
  for (const scan of ['jpeg2000.pdf', 'fax.pdf']) {
    await show(scan);
    assert.deepEqual(
      (await ink(page, scan)).map((share) => Math.round(10 * share)),
      [10, 0],
      scan,
    );
  }
  await show('damaged.pdf');
  await sees(page, 'This PDF is damaged');
  await show('encrypted.pdf');
  await sees(page, 'This PDF is protected by a password');

  await go(`screen/${fullTexts.stage}/${lost}`);
  await click(page, 'Cannot be retrieved');
  await page.waitForURL(/next/);
  await sees(page, 'You recorded that the previous study cannot be retrieved.');
  assert.equal((await body(ada.get(`${review.path}/studies/${lost}`))).retrieval, 'notRetrieved');

  await go(`studies/${lost}`);
  const deleteFile = async (name: string) => {
    await click(page, 'More for this report');
    await page.getByRole('button', { name: `Delete ${name}` }).click();
  };
  await sees(page, 'Full text: not retrieved.');
  await choose(page, 'Attach a PDF', 'wrong.pdf', pdf('fax'));
  await page.getByText('Full text: not retrieved.').waitFor({ state: 'detached' });
  await deleteFile('wrong.pdf');
  await sees(page.getByRole('alertdialog'), 'choose “Mark as not retrieved”');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete' }).click();
  await sees(page, 'Full text: retrieved.');
  await click(page, 'More for this report › Mark as not retrieved');
  await sees(stageStep(page, 'Full text'), 'not retrieved');

  await go(`studies/${trial}`);
  assert.equal(await download(page, page, 'More for this report › Download text.pdf'), pdf('text').toString());
  await audit(page, 'files');
  await deleteFile('text.pdf');
  await sees(page.getByRole('alertdialog'), 'It holds no saved quotes');
  await click(page.getByRole('alertdialog'), 'Delete');
  await page.getByText('text.pdf', { exact: true }).first().waitFor({ state: 'detached' });

  mkdirSync(join(folder, 'old'));
  const files = {
    'download.pdf': 'text',
    'old/scan.pdf': 'jpeg2000',
    'Doe 31986264.pdf': 'fax',
    'twin.pdf': 'encrypted',
    'old/31986264.pdf': 'damaged',
    '.hidden': 'fax',
  };
  for (const [path, name] of Object.entries(files)) writeFileSync(join(folder, path), pdf(name));
  await go('full-texts');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, 'Choose a folder')]);
  await chooser.setFiles(folder);
  await sees(page, '5 files: 3 ready to upload, 2 unreadable.');
  assert.deepEqual(await card(page, 'Upload a folder').locator('.badge').allInnerTexts(), [
    'Cannot be read',
    'Cannot be read',
    'Matched by its name',
    'Matched by DOI and title',
    'Matched by its path',
  ]);
  await audit(page, 'folder');
  await page.route(/name=scan/, (route) => route.fulfill({ status: 400 }), { times: 1 });
  await click(page, 'Upload 3 files');
  await sees(page, '2 attached, 1 with a problem');
  await page.reload();
  const { x, y } = (await page.getByText('Drop a folder').boundingBox())!,
    devTools = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', {
      type,
      x: x + 5,
      y: y + 5,
      data: { items: [], files: [folder], dragOperationsMask: 1 },
    });
  await sees(page, '2 attached, 1 ready to upload');
  await click(page.getByRole('listitem').filter({ hasText: 'twin.pdf' }), 'Find a study');
  await page.getByRole('searchbox').fill('locked');
  await click(page, 'Find');
  await click(page, 'Choose');
  await click(page, 'Upload 2 files');
  await sees(page, '5 files: 4 attached, 1 unreadable.');
  const reports = await Promise.all(
    review.studies.map(async (study) => (await body(ada.get(`${review.path}/studies/${study}/files`))).items[0]?.name),
  );
  assert.deepEqual(reports, ['download.pdf', 'scan.pdf', 'Doe 31986264.pdf', undefined, 'twin.pdf']);
  assert.deepEqual((await download(page, page, 'Export as RIS')).match(/(?<=^TI {2}- ).*/gm), [
    'A trial that nobody can find',
  ]);

  await go(`screen/${fullTexts.stage}/${review.studies[4]!}`);
  await sees(page, 'This PDF is protected by a password');
  await page.getByRole('button', { name: 'Cannot be retrieved' }).waitFor();
  await audit(page, 'unreadable');
  await choose(page, 'Attach a PDF', 'unlocked.pdf', pdf('text'));
  await ink(page, 'unlocked.pdf');

  const [, scanned, faxed] = review.studies as [string, string, string];
  await body(ada.post(`${review.path}/studies/${faxed}/link`, { mainReportId: scanned }));
  const choices = page.getByLabel('File', { exact: true }).locator('option');
  await go(`screen/${fullTexts.stage}/${scanned}`);
  await ink(page, 'scan.pdf');
  assert.deepEqual(await choices.allTextContents(), ['scan.pdf']);
  await go(`extract/${extraction}/${faxed}`);
  await sees(page, 'This study is extracted under its main report');
  assert.deepEqual(
    [await page.getByRole('alert').count(), await page.getByRole('button', { name: 'Complete' }).isDisabled()],
    [0, true],
  );
  await click(page, 'A scanned trial');
  await page.getByLabel('File', { exact: true }).selectOption({ label: 'A faxed trial: Doe 31986264.pdf' });
  await ink(page, 'Doe 31986264.pdf');
  assert.equal(await choices.count(), 2);

  const archive = (name: string) => download(page, page, name).then((zip) => zip.includes('files.csv'));
  await go('exports');
  await unfoldExports(page);
  assert.deepEqual([await archive('ZIP'), await archive('ZIP with PDFs')], [false, true]);
});
