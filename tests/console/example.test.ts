// A newcomer's first minutes in the example review of evidenced-local.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { until } from '../http/locks/cluster.js';
import { itemsWith } from '../http/support/manuscript.js';
import {
  audit,
  boxOf,
  card,
  click,
  faults,
  launch,
  newProfile,
  picture,
  question,
  sees,
  skip,
  visit,
} from './browser.js';
import { openExample, openPaper, showPassage } from './example_review.js';
import { voteByKeys } from './keyboard.js';
import { giveReason } from './reasons.js';

/** Clicks twice, to sign in and to open the review. `use` gets the printed shell commands. */
async function withExample(page: Page, directory: string, use: (commands: string) => Promise<void>) {
  const env = { ...process.env, PATH: `${process.env['EVIDENCED_BIN']}:${process.env['PATH']}` };
  const child = spawn('bin/evidenced-local', [directory, '0'], { env, stdio: ['ignore', 'pipe', 'inherit'] }),
    exited = once(child, 'exit');
  const lines: string[] = [];
  try {
    for await (const line of createInterface(child.stdout))
      if (lines.push(line) && line.startsWith('To be her colleague')) break;
    const link = lines.find((line) => line.startsWith('http://127.0.0.1:')) ?? assert.fail('no link was printed');
    await openExample(page, link);
    assert.doesNotMatch(page.url(), /sign-in/);
    await use(lines.filter((line) => /^(export|curl) /.test(line)).join('\n'));
  } catch (error) {
    throw new Error(`${(error as Error).stack}\n${(await page.locator('body').innerText()).replace(/\s+/g, ' ')}`, {
      cause: error,
    });
  } finally {
    await page.goto('about:blank');
    child.kill();
    await exited;
  }
}

const run = (commands: string) =>
  JSON.parse(execFileSync('sh', ['-c', commands], { encoding: 'utf8', env: { ...process.env, no_proxy: '*' } }));

/** Takes the first item of the to-do list, which must have this button. */
async function follow(page: Page, button: string) {
  await visit(page, 'Overview');
  await page.locator('.todo .button.primary').first().filter({ hasText: button }).click();
}

/** Drags over the printed text and presses Enter. */
async function fill(page: Page, cell: string, printed: string) {
  await question(page, cell).getByRole('textbox').click();
  const run = page.locator('.textLayer').getByText(printed, { exact: true });
  await run.evaluate((text) => text.scrollIntoView({ block: 'center' }));
  await run.hover();
  const { x, y, width, height } = await boxOf(run);
  await page.mouse.move(x + 1, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width - 0.25, y + height / 2, { steps: 3 });
  await page.mouse.up();
  const offer = page.getByRole('button', { name: `Fill in “${printed}”` });
  await offer.waitFor();
  await page.keyboard.press('Enter');
  // An edit would cancel the fill while the paper is still being read.
  await offer.waitFor({ state: 'detached' });
}

const [TREATED, CONTROL] = ['6 months, Self-management', '6 months, Usual care'];

async function screen(page: Page) {
  await follow(page, 'Check the pairs');
  await click(page, 'Merge, keep A');
  await sees(page, 'No pairs are waiting');
  await follow(page, 'Screen studies');
  for (let votes = 0; votes < 3; votes++) {
    const abstract = await page.locator('.abstract').innerText();
    await voteByKeys(page, 'e');
    await page.getByText(abstract).waitFor({ state: 'detached' });
  }
  await follow(page, 'Resolve conflicts');
  await card(page, 'You').waitFor();
  await voteByKeys(page, 'e');
  await sees(page, 'No other conflict waits for you');
}

async function extract(page: Page) {
  await follow(page, 'Finish your form');
  for (const [row, mean, n] of [
    [TREATED, '1.24 (0.86)', '(n = 68)'],
    [CONTROL, '1.58 (0.93)', '(n = 70)'],
  ]) {
    await fill(page, `Asthma control, ${row}: Mean`, mean!);
    await fill(page, `Asthma control, ${row}: n`, n!);
  }
  await click(page, 'Complete');
  await sees(page, 'Nothing to review');
  await follow(page, 'Compare');
  await click(page, 'Finalise all that agree');
  await sees(page, 'No extractions are waiting');
}

async function correct(page: Page) {
  await follow(page, 'See the checks');
  await sees(page, '1 problem to fix');
  await sees(page, 'An SD may be a standard error');
  await audit(page, 'example-checks');
  await picture(page, 'checks', 420, 1366);
  await click(page, 'Correct the number');
  await sees(page, 'Correct the final answers');
  await sees(page, 'The quote says standard error');
  await audit(page, 'example-correction');
  await fill(page, `Asthma control, ${TREATED}: Mean`, '1.18 (0.88)');
  await question(page, `Asthma control, ${CONTROL}: SD`).getByRole('textbox').fill('0.97');
  await click(page, 'Finalise');
  const dialog = page.getByRole('dialog');
  await sees(dialog, '“1.18 (0.88)”');
  await sees(dialog, '1 typed number loses its old quote');
  await audit(page, 'example-reason');
  await giveReason(page, 'We entered the SEs. Table 2 has the SDs.');
  await sees(page, 'The checks found no problems');
}

/** Rates the outcome that is left, and downloads the Word file with two more clicks. */
async function publish(page: Page, commands: string) {
  await visit(page, 'Overview');
  await sees(page, '1 outcome is not rated');
  await click(page, 'Rate the certainty');
  await page.getByRole('button', { name: /^Rate Asthma control/ }).click();
  await page.getByRole('combobox', { name: 'Study design' }).selectOption('randomised');
  for (const domain of ['Risk of bias', 'Inconsistency', 'Indirectness', 'Imprecision', 'Publication bias'])
    await question(page, domain).getByRole('radio').first().check();
  await question(page, 'Size of the effect').getByRole('radio', { name: 'Trivial' }).check();
  await click(page, 'Save the rating');
  await click(page, 'Go to the manuscript');
  await Promise.all([page.waitForEvent('download'), click(page, 'Download › Paper Word')]);
  const manuscript = run(commands.replace('studies?limit=2', 'exports/manuscript.json'));
  // Of PRISMA's 27 items, the other four are the authors' to write.
  assert.deepEqual([itemsWith(manuscript, 'filled').length, itemsWith(manuscript, 'authors').length], [23, 4]);
  await visit(page, 'Protocol');
  await sees(card(page, 'Amendments'), 'a leaflet is part of usual care');
  await audit(page, 'example-protocol');
  await visit(page, 'Overview');
  await sees(page.locator('.main-result'), /^Main result · Asthma control.*High certainty.*Moderate certainty$/);
  assert.deepEqual(await page.locator('.todo li p').allInnerTexts(), ['See the manuscript']);
  await audit(page, 'example-finished');
}

test('the example shows a passage after four clicks, and its overview leads to a Word file', { skip }, async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced local ')),
    browser = await launch(),
    page = await newProfile(browser);
  t.after(() => browser.close().then(() => rmSync(directory, { recursive: true })));
  await withExample(page, directory, async (commands) => {
    assert.equal(run(commands).items.length, 2);
    await sees(page, '1 problem to fix');
    await audit(page, 'example');
    await sees(
      page.getByRole('region', { name: 'Main result' }),
      /probably reduces the risk of exacerbations.*Moderate certainty.*83 fewer per 1,000/,
    );
    await picture(page, 'overview', 768, 1366);
    await showPassage(page);
    const frame = page.getByRole('group', { name: 'The quoted passage' });
    await until('the quoted line is whole', () => frame.evaluate((each) => each.scrollWidth <= each.clientWidth));
    const fillOf = (light: string) =>
      page
        .locator(`circle.light.${light}`)
        .first()
        .evaluate((each) => getComputedStyle(each).fill);
    assert.deepEqual([await fillOf('bad'), await fillOf('warn')], ['rgb(150, 43, 36)', 'rgb(253, 242, 216)']);
    await picture(page, 'example', 768, 1366);
    await openPaper(page);
    await click(page, 'Back to the plot');
    await screen(page);
    await extract(page);
    await correct(page);
  });
  await withExample(page, directory, async (commands) => {
    await sees(page, 'Nothing is waiting, and the checks are clean.');
    await visit(page, 'Results');
    // metafor's results for the papers' tables.
    await sees(page, '−0.30 (95% CI −0.38 to −0.22), 12 studies');
    await page.getByRole('link', { name: 'Exacerbations at 6 months' }).click();
    await sees(page, '0.70 (95% CI 0.60 to 0.82), 11 studies');
    await publish(page, commands);
  });
  assert.deepEqual(faults, []);
});
