// The example's paper goes through LibreOffice, a study is corrected, and the paper is checked.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { Schemas } from '../../http/support/caller.js';
import { fixed } from '../../../web/src/rules/rounding.js';
import { audit, click, faults, launch, newProfile, question, sees, skip, visit } from '../browser.js';
import { checked, commentsOf } from '../checked_document.js';
import { startExample } from '../example_review.js';
import { giveReason } from '../reasons.js';
import { lacks, paragraphsOf, savedWord } from '../word_file.js';

function savedByLibreOffice(file: Buffer): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), 'evidenced-document-'));
  const profile = `-env:UserInstallation=file://${cwd}/profile`;
  try {
    writeFileSync(join(cwd, 'a.docx'), file);
    execFileSync('soffice', [profile, '--headless', '--convert-to', 'docx', '--outdir', 'out', 'a.docx'], { cwd });
    return readFileSync(join(cwd, 'out/a.docx'));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

async function correctStudy(page: Page) {
  await visit(page, 'Checks');
  await click(page, 'Correct the number');
  await question(page, 'Asthma control, 6 months, Usual care: SD').getByRole('textbox').fill('0.97');
  await click(page, 'Finalise');
  await giveReason(page, 'We entered the SE.');
  await page.getByRole('heading', { name: 'Checks', level: 1 }).waitFor();
}

const printed = ({ estimate, lower, upper }: Schemas['ResultValue']) => {
  const [middle, from, to] = [estimate, lower, upper].map((number) => fixed(Number(number), 2).replace('-', '−'));
  return `${middle} (${from} to ${to})`;
};

test('each changed total and its figure get one comment', { skip: skip || lacks('soffice') }, async (t) => {
  const { origin, token, project } = await startExample(t);
  async function totals() {
    const headers = { Authorization: `Bearer ${token}` };
    const response = await fetch(`${origin}/v1/projects/${project}/exports/values.json`, { headers });
    return ((await response.json()) as Schemas['ReviewValues']).results.filter(({ kind }) => kind === 'total');
  }
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newProfile(browser);
  await page.goto(`${origin}/app/#/projects/${project}/manuscript?token=${token}`);
  const paper = savedByLibreOffice(await savedWord(page));
  const before = (await totals()).map(printed);
  await click(page, 'Check my document');
  assert.deepEqual(paragraphsOf(await checked(page, paper)), paragraphsOf(paper));
  await sees(page, 'Download the copy with 0 comments');

  await correctStudy(page);
  await visit(page, 'Manuscript');
  await click(page, 'Check my document');
  const copy = await checked(page, paper);
  await audit(page, 'example-check-document');
  const comments = commentsOf(copy);
  const after = await totals();
  const changed = after.filter((total, at) => printed(total) !== before[at]);
  assert.ok(changed.length > 0 && changed.length < after.length);
  for (const total of after) {
    const about = comments.filter(
      (comment) => comment.includes(total.name) && comment.includes(`is now ${printed(total)}`),
    );
    const kinds = new Set(about.map((comment) => (comment.startsWith('Replace this figure.') ? 'figure' : 'text')));
    assert.deepEqual([...kinds].sort(), changed.includes(total) ? ['figure', 'text'] : [], total.name);
  }
  const textOf = (word: Buffer) => paragraphsOf(word).map(({ text }) => text);
  assert.deepEqual(textOf(copy), textOf(paper));
  assert.deepEqual(commentsOf(await checked(page, copy)), comments);
  assert.deepEqual(commentsOf(await checked(page, savedByLibreOffice(copy))), comments);
  assert.deepEqual(faults, []);
});
