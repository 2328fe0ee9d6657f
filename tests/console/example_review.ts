// The way through the example review to a paper, for each way of starting it.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestContext } from 'node:test';
import type { Page } from 'playwright-core';
import { click, sees } from './browser.js';

/** Runs the example until the test ends. */
export async function startExample(t: TestContext) {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-numbers-'));
  const env = { ...process.env, PATH: `${process.env['EVIDENCED_BIN']}:${process.env['PATH']}` };
  const child = spawn('bin/evidenced-local', [directory, '0'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  t.after(async () => {
    child.kill();
    await exited;
    rmSync(directory, { recursive: true });
  });
  let origin = '';
  for await (const line of createInterface(child.stdout)) {
    origin ||= /^http:\/\/127.0.0.1:\d+/.exec(line)?.[0] ?? '';
    if (line.startsWith('To be her colleague')) break;
  }
  const read = (name: string) => readFileSync(join(directory, name), 'utf8').trim();
  return { origin, token: read('ada.token'), project: read('project-id') };
}

/** Follows the printed link, signs in and opens the review. */
export async function openExample(page: Page, link: string) {
  await page.goto(link);
  await click(page, 'Sign in as Ada (fictional)');
  await click(page, 'Self-management for adults with asthma (fictional example)');
}

/** From the overview to the passage behind a row of the forest plot. */
export async function showPassage(page: Page) {
  await page.getByRole('link', { name: /^Asthma control/ }).click();
  await sees(page, 'Check the numbers of Elstowe 2021');
  await page.locator('.plot').getByText('Elstowe 2021', { exact: true }).click();
  await page.getByAltText('around “1.18 (SE 0.11)”').waitFor();
}

/** From that passage to its mark in the paper. */
export async function openPaper(page: Page) {
  await click(page, 'Open the paper');
  await page.locator('.pdf-marks.shown > div').waitFor();
  await page.locator('.textLayer').getByText('1.18 (SE 0.11)').waitFor();
}
