// What the console says about files that are imported, and about the studies and answers that they brought.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Caller } from '../http/support/caller.js';
import { Review } from '../http/support/review.js';
import { Screening, body } from '../http/support/screening.js';
import { search, studyIds } from '../http/support/sources.js';
import { audit, card, click, sees, visit } from './browser.js';
import { clickInMenu } from './comparisons.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { studyTab } from './study_page.js';

setUpStories();

function searchFile(name: string, ...numbers: number[]) {
  const rows = numbers.map((n) => `Trial ${n},10.5555/${n}`);
  return { name, mimeType: 'text/csv', buffer: Buffer.from(['title,doi', ...rows].join('\n')) };
}

story('overlapping files promise no exact number, Undo says what it removes, and DOIs are listed', async () => {
  const review = await Review.create(daemon);
  const page = await open(review.admin, `/projects/${review.project}/import`);
  await page.locator('[type=file]').setInputFiles([searchFile('a.csv', 1, 2, 3), searchFile('b.csv', 2, 3, 4)]);
  await page.getByRole('group', { name: 'b.csv' }).waitFor();
  assert.equal(await page.locator('form :is(input:not([type=file]), select, textarea):visible').count(), 2);
  await page.getByRole('group', { name: 'b.csv' }).locator('input:visible').fill('Embase');
  await click(page, 'Check the files');
  await sees(card(page, 'a.csv · Preview: nothing has changed yet'), 'New studies3');
  await sees(card(page, 'b.csv · Preview: nothing has changed yet'), 'New studiesUp to 3');
  await sees(page, 'Fewer will be new if it shares records with a.csv');
  await audit(page, 'import-overlap');
  await click(page, 'Import 2 files');
  await sees(card(page, 'b.csv · Finished'), 'New studies1');
  await sees(page, 'Merged 0 duplicates');

  await card(page, 'History').getByRole('listitem').filter({ hasText: 'b.csv' }).getByText('Undo').click();
  const question = page.getByRole('alertdialog', { name: 'Undo the import of “b.csv (Embase)”?' });
  await sees(question, 'This removes 1 study.');
  await sees(question, 'It also takes back 2 duplicate records');
  await audit(page, 'import-undo');
  await click(question, 'Undo');
  await sees(page, 'Studies removed1');

  await visit(page, 'Full texts');
  const doi = card(page, 'Studies without a full text').getByRole('link', { name: 'DOI 10.5555/2' });
  assert.equal(await doi.getAttribute('href'), 'https://doi.org/10.5555/2');
  await audit(page, 'full-texts-missing');
});

story('Undo promises no study that stays, and Sources, the list and History say what was kept', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await search(review, 'Embase', [1, 2, 3]);
  await search(review, 'Scopus', [2, 3]);
  await body(screening.decide(await review.member('reviewer'), (await studyIds(review))(1), 'include'));
  const page = await open(review.admin, `/projects/${review.project}/import`);
  const row = (source: string) => card(page, 'History').getByRole('listitem').filter({ hasText: source });
  const question = page.getByRole('alertdialog');

  await row('Embase').getByRole('button', { name: 'Undo' }).click();
  await sees(question, 'This removes no study.');
  await sees(question, '1 study stays, because somebody has worked on it.');
  await sees(question, '2 studies stay, because another import also found them.');
  await sees(question, '“Embase” remains a source in PRISMA and the manuscript, with 1 study');
  await click(question, 'Undo');
  await sees(row('Embase'), 'Undone, 3 studies kept');
  await sees(card(page, 'Sources'), 'Embase');

  await row('Scopus').getByRole('button', { name: 'Undo' }).click();
  await click(question, 'Undo');
  await sees(row('Scopus'), 'Undone');
  await row('Embase').getByRole('button', { name: 'Undo again' }).click();
  await sees(question, 'This removes 2 studies.');
  await click(question, 'Undo');
  await sees(row('Embase'), 'Undone, 1 study kept');

  await search(review, 'CINAHL', [4]);
  await visit(page, 'Studies');
  await sees(page, 'Study 4');
  await page.getByRole('combobox', { name: 'Source' }).selectOption('Embase');
  await page.getByText('Study 4').waitFor({ state: 'detached' });
  await sees(page, 'Study 1');
  await audit(page, 'studies-by-source');
});

story('an imported review’s data are not shown as the importer’s work, and need no PDFs', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  const file = { text: readFileSync('tests/fixtures/revman/zinc.rm5'), headers: { 'Content-Type': 'application/xml' } };
  const { id } = await body(lead.ask('POST', '/v1/project-imports?fileName=zinc.rm5', file));
  const items = async (path: string) => (await body(lead.get(`/v1/projects/${id}/${path}`))).items;
  const stage = (await items('stages')).find(({ formId }: { formId?: string }) => formId);
  const study = (await items('studies')).find(({ forms }: { forms: { own?: object }[] }) => forms[0]?.own);

  const page = await open(lead, `/projects/${id}/studies/${study.id}`);
  await sees(page, 'One was imported with the project.');
  await studyTab(page, 'Answers');
  await card(page, `Imported answers: ${stage.name}`).waitFor();
  await studyTab(page, 'History');
  await sees(card(page, 'History'), 'answers imported with the project');
  assert.doesNotMatch(await card(page, 'History').innerText(), /You|completed|finalised/);
  await audit(page, 'imported-history');

  await visit(page, 'Full texts');
  await sees(card(page, 'Imported studies'), 'they need no PDF');

  await page.goto(`${daemon.api}/app/#/projects/${id}/reconcile/${stage.id}/${study.id}`);
  await clickInMenu(page, 'Ask for another review');
  const options = page.getByRole('dialog').locator('option');
  await options.getByText('Imported', { exact: true }).waitFor({ state: 'attached' });
  assert.equal(await options.getByText('You', { exact: true }).count(), 0);
});
