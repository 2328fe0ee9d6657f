// The question about files that are not UTF-8.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { External } from '../http/support/adoption.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { audit, card, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

const QUESTION = 'Which of these looks right?';
const DVORAK = 'Dvo\xf8\xe1k';
const SHEET = `Study,Outcome,logOR,SE\n${DVORAK} 2019,Pain,0.2,0.1\nLund 2020,Pain,0.4,0.3\n`;

const fileOf = (name: string, text: string, encoding: 'latin1' | 'utf8' = 'latin1') => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(text, encoding),
});
const choices = (page: Page) => card(page, QUESTION).getByRole('button');
const chooseCentral = (page: Page) => choices(page).filter({ hasText: 'Dvořák' }).click();

story('a batch asks once, and only its files that are not UTF-8 take the answer', async () => {
  const review = await Review.create(daemon);
  const page = await open(review.admin, `/projects/${review.project}/import`);
  await page
    .locator('[type=file]')
    .setInputFiles([
      fileOf('a.csv', 'title,doi\nM\xfcller on zinc,10.5555/1\n'),
      fileOf('b.csv', 'title,doi\n王伟 on honey,10.5555/2\n', 'utf8'),
      fileOf('c.csv', `title,doi\n${DVORAK} on salt,10.5555/3\n`),
    ]);
  await click(page, 'Check the files');
  await sees(card(page, QUESTION), 'a.csv, c.csv do not say');
  assert.match(await choices(page).first().innerText(), /^Western European\s+Müller on zinc.*\s+Dvoøák on salt/);
  await audit(page, 'import-encoding');
  await choices(page).first().click();
  await sees(card(page, 'c.csv · Preview: nothing has changed yet'), 'New studies');
  await click(page, 'Choose again');
  await chooseCentral(page);
  await sees(page, 'c.csv is read as Central European.');
  await click(page, 'Import 3 files');
  await sees(card(page, 'c.csv · Finished'), 'New studies1');
  const { items } = await body(review.admin.get(`${review.path}/studies`));
  assert.deepEqual(items.map(({ title }: { title: string }) => title).sort(), [
    'Dvořák on salt',
    'Müller on zinc',
    '王伟 on honey',
  ]);
  const { steps } = await body(review.admin.get(`${review.path}/overview`));
  assert.deepEqual(
    steps.flatMap(({ missingFiles = [] }) => missingFiles),
    [],
  );
});

story('a sheet that starts a project asks before its columns', async () => {
  const { admin } = await Review.create(daemon);
  const page = await open(admin, '/start');
  await page.locator('[type=file]').setInputFiles(fileOf('results.csv', SHEET));
  await sees(page, QUESTION);
  await audit(page, 'start-encoding');
  await chooseCentral(page);
  await sees(page, 'Say what your columns are');
  await sees(page, 'Dvořák 2019');
});

story('a table that is moved in asks as soon as it is chosen', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 });
  const { stage } = await External.ofForm(review);
  const page = await open(review.admin, `/projects/${review.project}/move-in/${stage}`);
  await page.locator('[type=file]').setInputFiles(fileOf('results.csv', SHEET));
  await chooseCentral(page);
  await click(page, 'Say which columns hold results');
  await sees(page, 'Dvořák 2019');
});
