// Starting a project from a sheet of results or a RevMan file.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { Caller } from '../http/support/caller.js';
import { pooled } from './analyses.js';
import { attach, audit, card, click, MARKUP, picture, reloadDuring, sees } from './browser.js';
import { daemon, open, story } from './stories.js';

const ZINC = 'tests/fixtures/revman/zinc.rm5';

async function startPage() {
  const lead = new Caller(daemon, 'evidenced:create-project');
  await lead.ask('PUT', '/v1/me', { body: { name: 'Ada' } });
  const page = await open(lead, '/');
  await click(page, 'Start from your data');
  const projects = async () => (await lead.get('/v1/projects')).json.items.map(({ name }: { name: string }) => name);
  return { page, projects };
}

async function drop(page: Page, name: string, text: string) {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await page.getByRole('heading', { name: 'Start from your data' }).dispatchEvent('drop', { dataTransfer });
}

story('a RevMan file shows what differs and what is not taken, and a reload makes no second project', async () => {
  const { page, projects } = await startPage();
  await audit(page, 'start-empty');
  await attach(page, 'cut.rm5', '<COCHRANE_REVIEW><COVER_SHEET>');
  await sees(page, 'the file is cut off');

  const changed = readFileSync(ZINC, 'latin1').replace('O_E="-4.0"', 'O_E="-5.0"');
  await drop(page, 'changed.rm5', changed.replace('Infants', MARKUP.replaceAll('<', '&lt;')));
  await sees(page, 'Totals and subtotals that differ from the file’s: 1 of 10.');
  await sees(card(page, 'Not taken from the file'), 'The row of Ito 2017 is left out.');
  await audit(page, 'start-revman');

  await page.locator('input[type=file]').setInputFiles(ZINC);
  await sees(page, 'All 10 totals and subtotals come out as in the file.');
  assert.deepEqual(await projects(), []);
  await page.getByLabel('Title of the review').fill('Zinc, updated');
  await reloadDuring(page, 'Create project', /project-imports\?/);
  await sees(page, 'The import of zinc.rm5 was interrupted.');
  await audit(page, 'start-interrupted');
  await page.locator('input[type=file]').setInputFiles(ZINC);
  await pooled(page, '0.54 (95% CI 0.32 to 0.89)');
  assert.deepEqual(await projects(), ['Zinc, updated']);
  await audit(page, 'start-plots');
});
