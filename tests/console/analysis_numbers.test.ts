// An analysis's number has a field of its own, beside the name.
import assert from 'node:assert/strict';
import { importFile, revManFile } from '../http/support/revman.js';
import { audit, click, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

function importTwoPlots() {
  const rows = { 'Aas 1957': [10, 20] as [number, number] };
  return importFile(daemon, revManFile(['Death', 'Stroke'].map((name) => ({ drug: 'Aspirin', name, rows }))));
}

story('an imported analysis is renamed, renumbered and copied, and never shows two numbers', async () => {
  const { review, get } = await importTwoPlots();
  const [{ id }, { id: strokeId }] = (await get('/analyses')).items;
  const page = await open(review.admin, `/projects/${review.project}/analyses/${id}/edit`);
  const name = page.getByRole('textbox', { name: 'Title', exact: true });
  const number = page.getByLabel('Number in the paper');
  const list = page.getByRole('group', { name: 'Analyses' });
  const edit = () => page.getByRole('link', { name: 'Edit', exact: true }).click();
  const save = () => click(page, 'Save and show the plot');
  assert.deepEqual([await name.inputValue(), await number.inputValue()], ['Death', '1.1']);
  await audit(page, 'analysis-number');

  await name.fill('');
  await name.pressSequentially('1.1 Death rate');
  assert.equal(await name.inputValue(), '1.1 Death rate');
  await name.fill('1.1 mg');
  await save();
  await sees(list, /1\.1 1\.1 mg/);
  await edit();
  assert.equal(await name.inputValue(), '1.1 mg');
  await name.fill('2.5 Gy');
  await number.fill('2.1');
  await save();
  await sees(page, '“2.1 Stroke” already has the number 2.1.');
  await number.and(page.locator(':focus[aria-invalid=true]')).waitFor({ timeout: 5000 });
  await number.fill('10.1');
  await save();
  await sees(list, /2\.1 Stroke.*10\.1 2\.5 Gy/s);
  const heading = page.locator('.analysis h2').first();
  await sees(heading, /^10\.1 2\.5 Gy/);
  await audit(page, 'analysis-numbered');
  const protocol = await open(review.admin, `/projects/${review.project}/protocol`);
  await protocol.getByRole('link', { name: '10.1 2.5 Gy', exact: true }).waitFor();
  await protocol.getByRole('link', { name: '2.1 Stroke', exact: true }).waitFor();

  const stroke = await open(review.admin, `/projects/${review.project}/analyses/${strokeId}`);
  await stroke.getByLabel('Role in the paper').selectOption({ label: 'Subgroup analysis' });
  await stroke.getByLabel('Belongs to').selectOption({ label: '10.1 2.5 Gy' });

  await edit();
  await number.fill('');
  await save();
  await list.getByRole('link', { name: /^2\.5 Gy/ }).waitFor();

  await list.getByRole('link', { name: /^2\.1 Stroke/ }).click();
  await sees(heading, /^2\.1 Stroke/);
  await click(page, 'More › Copy');
  assert.deepEqual([await name.inputValue(), await number.inputValue()], ['Stroke (copy)', '']);
});

story('another outcome leaves the title of an imported analysis as it is', async () => {
  const { review, get } = await importTwoPlots();
  const [{ id }] = (await get('/analyses')).items;
  const page = await open(review.admin, `/projects/${review.project}/analyses/${id}/edit`);
  await page.getByRole('checkbox', { name: /^Stroke/ }).check();
  await page.getByRole('checkbox', { name: /^Death/ }).uncheck();
  assert.equal(await page.getByRole('textbox', { name: 'Title', exact: true }).inputValue(), 'Death');
  await click(page, 'Save and show the plot');
  await page.locator('.analysis h2').first().waitFor();
  const { name, outcomes } = (await get('/analyses')).items[0].definition;
  assert.deepEqual([name, outcomes], ['1.1 Death', ['Stroke']]);
});
