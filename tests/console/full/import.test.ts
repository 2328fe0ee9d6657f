// Several search files at once, and how their records are shown.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { titleOf } from '../../../web/src/rules/format.js';
import { Review } from '../../http/support/review.js';
import { importText, studiesOf } from '../../http/support/references.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, click, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

test('a stored title is shown without formatting tags', () => {
  assert.equal(
    titleOf({ title: '<i>E. coli</i> at 10<sup>6</sup>, a<b and c>d <img src="x">' }),
    'E. coli at 10^6, a<b and c>d <img src="x">',
  );
});

story('each file is imported under its own source, and a retraction shows', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer', 'admin');
  const page = await open(ada, `/projects/${review.project}/import`);
  const files = {
    'a.csv': 'title,pmid\nHoney for coughs,90000034\n',
    'b.txt': '90000034\n90000035\n',
    'c.nbib': 'PMID- 90000034\nTI  - Honey for coughs\nPT  - Retracted Publication\n',
  };
  await page
    .locator('[type=file]')
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    );
  await page.getByRole('group', { name: 'a.csv' }).getByLabel('Source name').fill('Embase');
  await page.getByRole('group', { name: 'c.nbib' }).getByLabel('Source name').fill('PubMed');
  await click(page, 'Check the files');
  await sees(page, 'b.txt · Failed');
  await sees(page, 'Import 2 of 3 files');
  await audit(page, 'import-several');
  await click(page, 'Import 2 of 3 files');
  await sees(page, 'Merged 0 duplicates');
  const [study] = (await body(ada.get(`${review.path}/studies`))).items;
  const { items } = await body(ada.get(`${review.path}/studies/${study.id}/citations`));
  assert.deepEqual(
    items.map(({ source }: { source: string }) => source),
    ['Embase', 'PubMed'],
  );
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies`);
  await click(page, '[Retracted] Honey for coughs');
  await page.locator('.badge.bad', { hasText: 'Retracted' }).waitFor();
  await click(page, 'Details');
  await sees(page, 'Check the publisher’s notice');
  await audit(page, 'study-retracted');
});

story('a screener sees the type, language and a concern, and opens the fields that hold no decision', async () => {
  const review = await Review.create(daemon),
    ben = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await importText(
    review,
    [
      'PMID- 7',
      'TI  - Honey for coughs',
      'AB  - Children coughed less.',
      'FAU - Lund, Ada',
      'LA  - ger',
      'PT  - Letter',
      'MH  - Child',
      'OT  - honey',
      'IS  - 1234-5678',
      `AD  - ${'Fjord'.repeat(30)}`,
      'GN  - Ada says no',
      'ECI - Cough. 2021;4:1.',
      '',
    ].join('\n'),
  );
  const page = await open(
    ben,
    `/projects/${review.project}/screen/${screening.stage}/${(await studiesOf(review))[0]!['id'] as string}`,
  );
  for (const text of [
    'Type: Letter · Language: German',
    'Expression of concern.',
    'Keywords: honey',
    'Subject headings: Child',
  ])
    await sees(page, text);
  await page.getByText('More fields').click();
  await sees(page, 'ISSN or ISBN: 1234-5678');
  assert.equal(await page.getByText('Ada says no').count(), 0);
  await audit(page, 'screening-whole-record');
});
