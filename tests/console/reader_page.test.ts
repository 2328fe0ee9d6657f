// The reader's page of the example review, opened from disk.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { audit, click, faults, launch, MARKUP, newProfile, picture, sees, skip, visit } from './browser.js';
import { savedFile } from './word_file.js';

async function downloadFromExample(page: Page, directory: string): Promise<Buffer> {
  const env = { ...process.env, PATH: `${process.env['EVIDENCED_BIN']}:${process.env['PATH']}` };
  const child = spawn('bin/evidenced-local', [directory, '0'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const lines: string[] = [];
  try {
    for await (const line of createInterface(child.stdout))
      if (lines.push(line) && line.startsWith('To be her colleague')) break;
    await page.goto(lines.find((line) => line.startsWith('http://127.0.0.1:')) ?? assert.fail('no link was printed'));
    await click(page, 'Sign in as Ada (fictional)');
    await click(page, 'Self-management for adults with asthma (fictional example)');
    await visit(page, 'Protocol');
    await sees(page, 'Usual care, with or without a leaflet');
    await picture(page, 'protocol', 760, 1366);
    await visit(page, 'Summary of findings');
    await sees(page, 'probably reduces the risk of exacerbations');
    await picture(page, 'findings', 700, 1366);
    await visit(page, 'Manuscript');
    await page.getByRole('button', { name: /^Results/ }).click();
    await page.getByRole('link', { name: /^Study selection/ }).click();
    await click(page, 'Download');
    await picture(page, 'manuscript', 768, 1366);
    await visit(page, 'Exports');
    await page.getByRole('textbox', { name: 'Authors (optional)' }).fill(MARKUP);
    return (await savedFile(page, 'Download the reader’s page')).bytes;
  } finally {
    await page.goto('about:blank');
    child.kill();
    await exited;
  }
}

test('the example’s page works offline, and leads from a finding to a quote in two clicks', { skip }, async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-reader-'));
  const browser = await launch();
  t.after(() => browser.close().then(() => rmSync(directory, { recursive: true })));
  const bytes = await downloadFromExample(await newProfile(browser), join(directory, 'data'));
  assert.ok(bytes.length < 2_000_000, `${bytes.length} bytes`);
  const file = join(directory, 'review.html');
  writeFileSync(file, bytes);

  const page = await newProfile(browser);
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(pathToFileURL(file).href);
  assert.equal(await page.locator('.authors').innerText(), MARKUP);
  assert.doesNotMatch(await page.content(), /\bAda\b/);
  await audit(page, 'reader-page');
  await page.locator('.authors').evaluate((authors) => authors.remove());
  await picture(page, 'reader-page', 760);

  await page
    .locator('.findings')
    .getByRole('link', { name: /^Asthma control/ })
    .click();
  await page.locator('figure:target svg').getByText('Elstowe 2021', { exact: true }).first().click();
  const quote = page.locator('.source:target p:has(q)').filter({ hasText: '1.18 (SE 0.11)' }).first();
  assert.match(await quote.innerText(), /page \d+$/);
  const box = (await quote.boundingBox())!;
  assert.ok(box.y > 0 && box.y + box.height < page.viewportSize()!.height, 'the quote is on the screen');
  assert.deepEqual(
    requests.filter((url) => !url.startsWith(pathToFileURL(file).href)),
    [],
  );

  const table = await savedFile(page, 'extracted-numbers.csv');
  assert.match(table.bytes.toString(), /Elstowe 2021,.*,quote,\d+,.*1\.18 \(SE 0\.11\)/);

  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('q:visible').count(), await page.locator('q').count());
  assert.ok(await quote.isVisible());
  assert.deepEqual(faults, []);
});
