// A published review is updated, and its changes lead to their causes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { strFromU8 } from 'fflate';
import type { Page } from 'playwright-core';
import { sha256, upload } from '../http/support/full_texts.js';
import { operate } from '../http/support/merging.js';
import { Rated } from '../http/support/rated.js';
import { body } from '../http/support/screening.js';
import { Published } from '../http/support/versions.js';
import { attach, audit, card, click, download, MARKUP, picture, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { filesIn, savedFile } from './word_file.js';

setUpStories();

const NAME = 'Published 2024';
const LATER = `Update ${MARKUP}`;
const UNDER_WAY = `An update of “${NAME}” is under way.`;
const SEARCH = 'TY  - JOUR\nTI  - A later trial\nAU  - Newman, B.\nPY  - 2026\nER  - \n';
const PDF = readFileSync('tests/console/pdfs/text.pdf');
const QUOTE = {
  sha256: sha256(PDF),
  page: 1,
  text: 'We randomised 212 adults with asthma.',
  rectangles: [{ x: 1000, y: 2680, width: 4900, height: 210 }],
};

const rowsOf = async (page: Page, title: string) =>
  (await card(page, title).locator('tbody tr').allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());

async function save(page: Page, name: string) {
  await click(page, 'Save a version');
  await sees(page, /The manuscript has \d+ gaps/);
  await sees(page, /problems? to fix|found no problems/);
  await page.getByRole('textbox', { name: /^Name/ }).fill(name);
  await audit(page, 'version-save');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name, level: 1 }).waitFor();
}

async function downloadManuscript(page: Page) {
  assert.match(await download(page, page, 'Download › Paper Word'), /^PK/);
  const files = filesIn((await savedFile(page, 'Download › Everything ZIP')).bytes, 'manuscript');
  const linked = strFromU8(files['manuscript.md']!).match(/figures\/[\w-]+\.svg/g)!;
  assert.deepEqual(Object.keys(files).sort(), [...linked, 'manuscript.docx', 'manuscript.md'].sort());
}

async function startAndImport(page: Page) {
  await visit(page, 'Versions');
  await click(page, 'Start an update');
  await sees(page, /3 stages were reopened: .*Extraction\./);
  await audit(page, 'versions');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Import', level: 1 }).waitFor();
  await attach(page, 'embase.ris', SEARCH);
  await page.getByLabel('Source name').fill('Embase');
  await click(page, 'Check the file');
  await click(page, 'Import 1 record');
  await sees(card(page, 'Sources').getByRole('row', { name: /^Embase/ }), 'Searched again');
  await audit(page, 'update-import');
}

async function seeTheUpdateEverywhere(page: Page) {
  for (const name of ['Overview', 'Checks', 'Exports', 'Manuscript', 'PRISMA']) {
    await visit(page, name);
    await (name === 'Overview' ? page.locator('.funnel') : page.getByRole('heading', { name, level: 1 })).waitFor();
    await sees(page, UNDER_WAY);
  }
  await card(page, 'No longer included').getByRole('link', { name: 'Trial 0' }).waitFor();
  await sees(card(page, 'No longer included'), 'Author0 2000');
  await audit(page, 'update-prisma');
  const marked = page.locator('tr', { has: page.locator('.badge', { hasText: /^New$/ }) });
  await visit(page, 'Studies');
  assert.match(await marked.innerText(), /A later trial/);
  await visit(page, 'Analyses');
  await page.getByText('Table', { exact: true }).click();
  assert.match(await marked.innerText(), /Newman 2026/);
}

story('an update shows what moved the result, and a correction leads to its quote', async () => {
  const published = await Published.of(daemon, [43, 38, 39, 38], { model: 'inverseVariance', name: 'Pain' });
  const { review } = published;
  const [excluded, corrected] = review.studies as [string, string];
  await body(upload(review, published.reviewer, corrected, PDF, 'name=text.pdf'));
  for (const stage of [published.abstracts.stage, published.fullTexts.stage, review.stage])
    await operate(review, `stages/${stage}/complete`);
  const page = await open(review.admin, `/projects/${review.project}/manuscript`);
  await save(page, NAME);
  await downloadManuscript(page);
  await page.getByText('A page for readers').click();
  assert.match(await download(page, page, 'Download the reader’s page'), new RegExp(NAME));
  await audit(page, 'version');

  await startAndImport(page);
  const { items } = await published.get('studies');
  await published.include(items.find((study: { new?: boolean }) => study.new).id, 33);
  await published.exclude(excluded);
  await published.correct(corrected, 36, QUOTE);
  await seeTheUpdateEverywhere(page);

  await visit(page, 'Overview');
  const { todo } = await published.get('overview?complete=true');
  await sees(page, `${todo.find(({ kind }: { kind: string }) => kind === 'findings').count} problem`);
  await click(page, 'See the changes');
  await sees(card(page, 'No longer included'), 'Not randomised');
  await sees(card(page, 'Added'), 'Newman 2026');
  // With equal weights, each estimate is the mean of the trials' differences from 40.
  await sees(card(page, 'Pain').locator('dd').first(), '−0.50');
  await sees(card(page, 'Pain').locator('dd').last(), '−3.50');
  await sees(card(page, 'Pain').getByRole('status'), /no longer/);
  const steps = await rowsOf(page, 'Pain');
  assert.equal(steps.length, 3);
  for (const [at, step] of [/Author0 2000.* −1\.67 /, /Author1 2001.* −2\.33 /, /Newman 2026.* −3\.50 /].entries())
    assert.match(steps[at]!, step);
  assert.match((await rowsOf(page, 'Corrected or added numbers')).join(), /^Author1 2001 .* 38 36 .*Table 2 differs/);
  await audit(page, 'changes');
  await picture(page, 'changes', 1060, 1366);

  await page.getByRole('link', { name: 'Quote on page 1' }).press('Enter');
  await sees(page.getByRole('list', { name: 'Quotes' }), QUOTE.text);
  await page.locator('.pdf-marks.shown > div').first().waitFor();
  await audit(page, 'correction');

  await click(page, 'Back to the changes');
  await visit(page, 'Versions');
  await save(page, LATER);
  await published.exclude(corrected);
  await visit(page, 'Overview');
  await sees(page, `It was saved as “${LATER}”.`);
  await click(page, 'See the changes');
  await sees(card(page, 'No longer included'), 'Author1 2001');
  await page.getByRole('combobox', { name: 'To' }).selectOption(LATER);
  await sees(card(page, 'Pain').locator('dl'), LATER);
  assert.deepEqual(await rowsOf(page, 'Pain'), steps);

  await visit(page, 'Versions');
  await click(page, 'Stop the update');
  await card(page, `Update of “${NAME}”`).waitFor({ state: 'detached' });
});

story('a frozen report is a version that says it is recomputed', async () => {
  const published = await Published.of(daemon, [36]);
  const { id } = await published.post('prisma/reports', { name: 'Frozen' });
  const page = await open(published.review.admin, `/projects/${published.review.project}/versions`);
  await sees(page, 'its results are recomputed');
  await page.goto(page.url().replace(/versions.*/, `versions/${id}`));
  await sees(page, 'Only the PRISMA numbers of this version were stored');
  await page.getByAltText('PRISMA flow diagram').waitFor();
  await audit(page, 'version-recomputed');
  await page.getByText('The numbers as a table').click();
  await page.getByRole('row', { name: 'Total studies included in meta-analysis 0' }).waitFor();

  await visit(page, 'Versions');
  await click(page, 'Save a version');
  await page.getByText('The review was published earlier').click();
  await page.getByLabel('As of an earlier day').fill('2020-01-01');
  await sees(page, 'Only the PRISMA numbers');
  await page.getByRole('textbox', { name: /^Name/ }).fill('Earlier');
  const [request] = await Promise.all([page.waitForRequest(/prisma\/reports/), click(page, 'Save this version')]);
  assert.match(request.url(), /asOf=2020-01-01/);
  await page.getByRole('heading', { name: 'Earlier', level: 1 }).waitFor();
});

story('a reversed conclusion is the first thing on the Changes page', async () => {
  const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance', better: 'lower' });
  const rated = await Rated.of(published, { importantDifference: '5' });
  const version = await published.save(NAME);
  await published.redefine({ better: 'higher' });
  await rated.rate();
  const page = await open(published.review.admin, `/projects/${published.review.project}/versions/${version}/changes`);
  await sees(card(page, 'Conclusions'), 'Changed: direction');
  assert.equal(await page.locator('main h2').first().innerText(), 'Conclusions');
  assert.match((await rowsOf(page, 'Conclusions')).join(), /better outcome\. High certainty\. .* worse outcome/);
  await audit(page, 'changes-conclusions');
});
