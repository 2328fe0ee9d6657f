// Publishers' PDFs are compared with their studies.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { Chain } from '../../http/support/chain.js';
import { testData } from '../../http/support/data.js';
import { filesOf } from '../../http/support/full_texts.js';
import { Review } from '../../http/support/review.js';
import { audit, card, click, sees } from '../browser.js';
import { pdf } from '../pdf_pages.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

const papers = testData('papers');
const paper = (name: string) => readFileSync(`${papers.path}/${name}.pdf`);
const paperStory: typeof story = (name, run) =>
  void (papers.skip ? test(name, { skip: papers.skip }) : story(name, run));

const DOIS = {
  'lee-2021': '10.1161/CIRCULATIONAHA.120.052186',
  'inzucchi-2020': '10.1210/clinem/dgaa321',
  'williams-2015': '10.1016/S0140-6736(15)00257-3',
  'caramelli-2022': '10.1186/s12916-022-02563-2',
  'kerrigan-2014': '10.1016/j.neuropharm.2013.09.004',
  'rao-2018': '10.1155/2018/9412167',
  'chu-2022': '10.3389/fimmu.2022.915001',
  'soler-2014': '10.1371/journal.pone.0107412',
};

async function choose(page: Page, button: string, name: string, buffer: Buffer) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, button)]);
  await chooser.setFiles({ name, mimeType: 'application/pdf', buffer });
}

paperStory('a partner sees that a PDF is another paper, and replaces it', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain;
  await review.addStudies([
    { title: 'Stable dust and asthma in riders' },
    {
      title: 'Mutagenicity and Acute Oral Toxicity Test for Herbal Poultry Feed Supplements',
      year: 2018,
      doi: DOIS['rao-2018'],
    },
  ]);
  const study = review.studies[1]!;
  await chain.include(study);
  const adas = await open(ada, `/projects/${review.project}/full-texts`);
  await choose(adas, 'Attach a PDF', 'download-7.pdf', paper('rao-2018'));
  await sees(
    adas.getByRole('alertdialog'),
    'It matches “Mutagenicity and Acute Oral Toxicity Test for Herbal Poultry Feed Supplements” (2018)',
  );
  await click(adas.getByRole('alertdialog'), 'Attach it anyway');
  await sees(adas, 'No study is waiting');

  const page = await open(ben, `/projects/${review.project}/extract/${review.stage}/${study}`);
  await sees(page, 'download-7.pdf may be another paper');
  await audit(page, 'other-paper');
  await click(page, 'Flag it as wrong');
  await sees(page, 'The full text is missing: download-7.pdf is flagged');
  await page.getByRole('region', { name: 'download-7.pdf' }).waitFor({ state: 'detached' });
  await audit(page, 'other-paper-flagged');
  await click(page, 'Open download-7.pdf anyway');
  await sees(page, 'It stays until an administrator, or whoever attached it, deletes it.');
  await choose(page, 'Attach the right one', 'scan.pdf', pdf('fax'));
  await page.getByRole('region', { name: 'scan.pdf' }).waitFor();
  const checks = async () => (await filesOf(review, study)).map(({ check }) => check);
  assert.deepEqual(await checks(), ['flagged', undefined]);
  await page.getByLabel('File', { exact: true }).selectOption('download-7.pdf (another paper)');
  await sees(page, 'download-7.pdf is flagged as another paper');
  await adas.goto(`${daemon.api}/app/#/projects/${review.project}/studies/${study}`);
  await sees(adas, 'Delete it');
  await audit(adas, 'other-paper-study');
  await click(page, 'It is the right one');
  await page.getByText('flagged as another paper').waitFor({ state: 'detached' });
  assert.deepEqual(await checks(), ['confirmed', undefined]);
});

paperStory('in a folder, each paper fits its own DOI and is doubted under another study’s name', async () => {
  const review = await Review.create(daemon);
  const names = Object.keys(DOIS);
  await review.addStudies(
    Object.entries(DOIS).map(([name, doi]) => ({ customId: name, doi, title: `A translated title, of ${name}` })),
  );
  for (const [shift, expected] of [
    [0, 'Matched by its name'],
    [1, 'May be another paper'],
  ] as const) {
    const page = await open(review.admin, `/projects/${review.project}/full-texts`);
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, 'Choose files')]);
    await chooser.setFiles(
      names.map((name, at) => ({
        name: `${name}.pdf`,
        mimeType: 'application/pdf',
        buffer: paper(names[(at + shift) % names.length]!),
      })),
    );
    await sees(page, '8 files');
    assert.deepEqual(
      await card(page, 'Upload a folder').locator('.badge').allInnerTexts(),
      names.map(() => expected),
    );
    await audit(page, `other-paper-folder-${shift}`);
  }
});
