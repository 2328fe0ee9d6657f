// A script's folder goes through the real R, and its run into the paper. Then a study is corrected.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { skip as lacksR } from '../../analysis/r.js';
import { Folder } from '../../analysis/script_folder.js';
import { smokingReview } from '../../analysis/smoking.js';
import { correct } from '../../http/support/scripts.js';
import { audit, click, MARKUP, question, sees, skip, visit } from '../browser.js';
import { checked, commentsOf } from '../checked_document.js';
import { daemon, open, setUpStories } from '../stories.js';
import { paragraphsOf, partOf, savedFile, savedWord } from '../word_file.js';

setUpStories();

async function runScript(page: Page, edit = (script: string) => script): Promise<void> {
  const folder = Folder.unzipped((await savedFile(page, 'Download the folder')).bytes);
  folder.write('analysis.R', edit(folder.read('analysis.R')));
  await folder.run();
  await page.locator('.output-drop input').setInputFiles(join(folder.path, 'output'));
  await page.getByRole('dialog', { name: 'Add this run?' }).waitFor();
}

async function moveToPaper(page: Page, name: string): Promise<void> {
  await click(page, `${name}: In the supplement › In the paper`);
  await page.getByRole('button', { name: `${name}: In the paper` }).waitFor();
}

async function rate(page: Page): Promise<void> {
  await click(page, 'Rate it: Pooled effect');
  await page.getByRole('textbox', { name: 'What the studies found' }).fill('Counselling helps people to stop');
  await click(page, 'Save the outcome');
  await page.getByRole('combobox', { name: 'Study design' }).selectOption('randomised');
  for (const domain of ['Risk of bias', 'Inconsistency', 'Indirectness', 'Imprecision', 'Publication bias'])
    await question(page, domain).getByRole('radio').first().check();
  await click(page, 'Save the rating');
  await page.getByRole('button', { name: 'Review Pooled effect: High' }).waitFor();
}

async function openScript(page: Page): Promise<void> {
  await visit(page, 'Analyses');
  await page.getByRole('link', { name: /^Influence of each study/ }).click();
}

test('a run reaches the paper, is outdated by a correction, and is replaced', { skip: skip || lacksR }, async () => {
  const { review, studies } = await smokingReview(daemon);
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await click(page, 'New analysis › Use your own script');
  await audit(page, 'script-editor');
  await click(page, 'Save');
  await sees(page, 'There is no run yet');
  await audit(page, 'script-without-run');

  await runScript(page, (script) => script.replace('Influential =', `"${MARKUP}" =`));
  await sees(page.getByRole('dialog'), /2\.11 \(95% CI/);
  await audit(page, 'script-preview');
  await click(page, 'Add the run');
  await sees(page, 'Up to date · 1 value');
  for (const name of ['Pooled effect', 'Influence of each study', 'Baujat plot']) await moveToPaper(page, name);
  await click(page.getByRole('figure', { name: 'Influence of each study' }), 'Write a caption');
  await page.getByRole('textbox', { name: /^Caption/ }).fill(`Each trial ${MARKUP}`);
  await click(page, 'Save the caption');
  await sees(page.locator('figcaption'), `Each trial ${MARKUP}`);
  await audit(page, 'script-run');
  await click(page, 'Your text and method');
  await page.getByRole('textbox', { name: /^Method/ }).fill('We used metafor.');
  await page.getByRole('textbox', { name: /^Result/ }).fill('No trial decided the result.');
  await click(page, 'Save the text');
  await sees(page, /^Saved$/);
  await click(page, 'Data that it read');
  await audit(page, 'script-data');
  await click(page, 'Script');
  await sees(page, 'diagnostics <- influence(fit)');
  await audit(page, 'script-text');
  await click(page.getByRole('navigation', { name: 'Parts of the run' }), 'Results');
  await rate(page);

  await visit(page, 'Manuscript');
  const paper = await savedWord(page);
  const text = paragraphsOf(paper).map((paragraph) => paragraph.text);
  for (const pattern of [
    /We used metafor\./,
    /No trial decided/,
    /Pooled effect.*2\.11 \(95% CI/,
    /^Figure \d+\..*caption for “Baujat plot”/,
  ])
    assert.ok(
      text.some((line) => pattern.test(line)),
      `${pattern}`,
    );
  assert.ok(text.some((line) => line.startsWith('Table') && line.includes(`Each trial ${MARKUP}`)));
  const table = partOf(paper)
    .match(/<w:tbl>.*?<\/w:tbl>/gs)!
    .find((each) => each.includes('Studentised residual'))!;
  assert.equal(table.match(/<w:tr>/g)!.length, 16);
  assert.ok(text.includes(MARKUP));

  await correct(review, studies.get('Jamrozik 1984')!, 'events', 237, 700);
  await click(page, 'Check my document');
  await checked(page, paper);
  await sees(page, /Influence of each study.* is outdated/);
  await sees(page, 'Your scripts’ tables are checked only in rows that you have not rewritten.');
  await openScript(page);
  await sees(page, 'Outdated: one study has changed since the script read it');
  assert.deepEqual(await page.locator('.study-changes dt').allInnerTexts(), ['Jamrozik 1984']);
  await sees(page, 'The paper marks this result and its rating as outdated.');
  await audit(page, 'script-outdated');

  await runScript(page);
  const [, was, now] = await page.getByRole('dialog').getByRole('cell').allInnerTexts();
  assert.match(was!, /2\.11/);
  await click(page, 'Add the run');
  await sees(page, 'The results have changed since');
  await sees(page.locator('figcaption'), `Each trial ${MARKUP}`);
  await click(page, 'The text is still right');
  await page.getByText('The results have changed since').waitFor({ state: 'detached' });

  await visit(page, 'Manuscript');
  await click(page, 'Check my document');
  const comments = commentsOf(await checked(page, paper));
  const [estimate] = /\d\.\d\d/.exec(now!)!;
  assert.ok(
    comments.some((comment) => comment.includes('Pooled effect') && comment.includes(`is now ${estimate}`)),
    comments.join('\n'),
  );
  assert.equal(await page.getByText(/is outdated, so its numbers/).count(), 0);
});
