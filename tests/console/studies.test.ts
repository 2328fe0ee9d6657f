// A lead finds the included studies, tags one, and manages its record.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Chain } from '../http/support/chain.js';
import { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import { audit, card, click, faults, launch, MARKUP, newProfile, sees, skip, visit } from './browser.js';

test('the list keeps its filters and place for Back, and a study is managed from its page', { skip }, async t => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }), browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const chain = await Chain.ready(daemon, 1), { review } = chain;
  const rows = Array.from({ length: 150 }, (_, n) => ({
    title: `Zinc for pneumonia in children, trial ${100 + n}`, authors: 'Okafor, N.; Lindqvist, S.', journal: 'Lung Research', year: 1870 + n, abstract: `We gave zinc for ${n} days.`,
  }));
  const study = (await review.addStudies(rows)).rows[0]!.studyId!;
  await chain.include(study);
  for (const reviewer of [chain.ada, chain.ben]) await chain.extract(reviewer, study, 'complete');
  await approve(review);
  const page = await newProfile(browser), dialog = page.getByRole('dialog');
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies?token=${review.admin.token}`);
  await click(page, 'Year');
  await sees(page, '151 studies');
  await audit(page, 'studies-list');
  const last = page.getByRole('link', { name: rows[149]!.title });
  while (!await last.count()) await page.evaluate('scrollBy(0, 1000); new Promise(requestAnimationFrame)');
  assert.ok(await page.getByRole('row').count() < 60);
  await last.click();
  await card(page, 'History').waitFor();
  await page.goBack();
  await last.waitFor();

  await visit(page, 'Included');
  await sees(page, /^1 study$/);
  await audit(page, 'studies-included');
  await click(page, rows[0]!.title);
  await page.getByLabel('New tag').fill(MARKUP);
  await click(page, 'Add tag');
  await sees(card(page, 'Tags'), 'private');
  await click(page, 'Correct');
  await dialog.getByLabel('Year').fill('2021');
  await click(dialog, 'Save');
  await sees(page, 'Lung Research · 2021');
  await click(page, 'Merge');
  await dialog.getByRole('searchbox').fill('trial 249');
  await click(dialog, 'Find');
  await click(dialog, 'Compare');
  await dialog.locator('mark', { hasText: '149' }).waitFor();
  await audit(page, 'study-merge');
  await click(dialog, 'Merge, keep A');
  await sees(card(page, 'History'), 'A duplicate was merged into it');
  await sees(page, 'The final answers are published.');
  await audit(page, 'study-page');
  for (const [action, submit, result] of [['Split', 'Split the studies', 'A duplicate was split'], ['Remove', 'Remove the study', 'Removed: A slip'], ['Restore', 'Restore the study', /^Restored$/]] as const) {
    await click(page, action);
    await dialog.getByLabel('Reason').fill('A slip');
    await click(dialog, submit);
    await sees(page, result);
  }
  assert.deepEqual(faults, []);
});
