// A lead finds the included studies, tags one, and manages its record.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Chain } from '../http/support/chain.js';
import { Daemon } from '../http/support/daemon.js';
import { approve, taskPath } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { twoTrialsAndPaper } from '../http/support/two_trials.js';
import { audit, card, click, faults, launch, MARKUP, newProfile, sees, skip, visit, visitStage } from './browser.js';
import { clickInMenu } from './comparisons.js';
import { unfoldExports } from './exports.js';
import { studyTab } from './study_page.js';

test('the list keeps its filters and place for Back, and a study is managed from its page', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const chain = await Chain.ready(daemon, 1),
    { review } = chain;
  const rows = Array.from({ length: 150 }, (_, n) => ({
    title: `Zinc for pneumonia in children, trial ${100 + n}`,
    authors: 'Okafor, N.; Lindqvist, S.',
    journal: 'Lung Research',
    year: 1870 + n,
    abstract: `We gave zinc for ${n} days.`,
  }));
  const ids = (await review.addStudies(rows)).rows.map((row) => row.studyId!),
    study = ids[0]!,
    second = ids[100]!;
  await chain.include(study);
  for (const reviewer of [chain.ada, chain.ben]) await chain.extract(reviewer, study, 'complete');
  await approve(review);
  const page = await newProfile(browser),
    dialog = page.getByRole('dialog');
  async function seesInHistory(text: string | RegExp) {
    await studyTab(page, 'History');
    await sees(page, text);
    await studyTab(page, 'Summary');
  }
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies?token=${review.admin.token}`);
  await click(page, 'Year');
  await sees(page, '151 studies');
  await audit(page, 'studies-list');
  const last = page.getByRole('link', { name: rows[149]!.title });
  while (!(await last.count())) await page.evaluate('scrollBy(0, 1000); new Promise(requestAnimationFrame)');
  assert.ok((await page.getByRole('row').count()) < 60);
  await last.click();
  await studyTab(page, 'History');
  await page.goBack();
  await card(page, 'Reports').waitFor();
  await page.goBack();
  await last.waitFor();

  await visit(page, 'Studies');
  await page.getByLabel('Stage').selectOption('Included studies');
  await sees(page, /^1 study$/);
  await audit(page, 'studies-included');
  await click(page, rows[0]!.title);
  await click(page, 'Tag');
  await page.getByLabel('New tag').fill(MARKUP);
  await click(page, 'Add tag');
  await sees(page.getByRole('group', { name: 'Tags' }), 'private');
  await click(page, 'More for this study › Correct');
  await dialog.getByLabel('Year').fill('2021');
  await dialog.getByLabel('DOI').fill('none');
  await click(dialog, 'Save');
  await sees(dialog, 'The DOI is not valid.');
  await dialog.getByLabel('DOI').clear();
  await click(dialog, 'Save');
  await sees(page, 'Okafor 2021');
  await seesInHistory('Corrected: Year');
  await click(page, 'More for this study › Merge');
  await dialog.getByRole('searchbox').fill('trial 249');
  await click(dialog, 'Find');
  await sees(dialog, 'Okafor, N.; Lindqvist, S. · Lung Research · 2019');
  await click(dialog, 'Compare');
  await dialog.locator('mark', { hasText: '149' }).waitFor();
  await audit(page, 'study-merge');
  await click(dialog, 'Merge, keep A');
  await dialog.waitFor({ state: 'detached' });
  await seesInHistory('A duplicate was merged into it');
  await studyTab(page, 'Answers');
  await page.reload();
  await sees(page, 'The final answers are up to date.');
  await audit(page, 'study-answers');
  await studyTab(page, 'Summary');
  await audit(page, 'study-page');
  for (const [action, submit, result] of [
    [/^Split off/, 'Split the studies', 'A duplicate was split'],
    ['Remove', 'Remove the study', 'Removed: A slip'],
    ['Restore', 'Restore the study', /^Restored$/],
  ] as const) {
    await click(page, 'More for this study');
    await page.getByRole('button', { name: action, exact: true }).click();
    await dialog.getByLabel('Reason').fill('A slip');
    await click(dialog, submit);
    await dialog.waitFor({ state: 'detached' });
    await seesInHistory(result);
  }

  await click(page, 'Link a report');
  await dialog.getByRole('searchbox').fill('trial 200');
  await click(dialog, 'Find');
  await click(dialog, 'Link');
  await sees(card(page, 'Reports'), 'Main report');
  await seesInHistory('A report was linked to it');
  await chain.include(second);
  await visit(page, 'Studies');
  await page.getByLabel('Stage').selectOption('Included studies');
  await sees(page, 'PRISMA counts 1 study with 2 reports.');
  await sees(page, /^2 reports$/);
  await sees(page.getByRole('row', { name: 'trial 200' }), 'Part of another study');

  const { answers } = await body(review.admin.get(`${taskPath(review, study)}/gold`));
  await body(
    review.admin.post(`${taskPath(review, study)}/queries`, { revision: answers[0].revision, message: 'See table 2.' }),
  );
  await visit(page, 'Inbox');
  await click(page, 'Open the discussion › Correct it');
  await page.getByLabel('Your reply').fill('Agreed');
  await click(page, 'Accept the query');
  await sees(page, 'A query asks to correct this answer');
  await sees(page, 'See table 2.');
  await audit(page, 'accepted-query');
  const comparison = page.url();
  await clickInMenu(page, 'Ask for another review');
  await dialog.getByLabel('Message').fill('Check table 2');
  await click(dialog, 'Send the request');
  await sees(page, 'Review requested');
  const requests = await Promise.all(
    [chain.ada, chain.ben].map((reviewer) => body(reviewer.get(`${review.path}/requested-reviews`))),
  );
  assert.deepEqual(
    requests.flatMap(({ items }) => items).map(({ message }) => message),
    ['Check table 2'],
  );
  await page.goto(comparison);
  await clickInMenu(page, 'Ask for another review');
  await sees(dialog, 'An earlier request is still open.');
  await click(dialog, 'Cancel');

  await visit(page, 'Audit log');
  await sees(page, `Removed a study: ${rows[0]!.title}`);
  await audit(page, 'audit-log');

  await visit(page, 'Exports');
  await unfoldExports(page);
  await page.getByText('An earlier day', { exact: true }).click();
  await page.getByLabel('As of an earlier day').fill('2020-01-01');
  await sees(page, 'The downloads have the votes and answers of that day');
  const [request] = await Promise.all([
    page.waitForRequest(/screening\.csv/),
    click(page.getByRole('listitem').filter({ hasText: 'Screening results' }), 'CSV'),
  ]);
  assert.match(request.url(), /asOf=2020-01-01/);

  await visit(page, 'PRISMA');
  await page.getByRole('heading', { name: 'PRISMA', level: 1 }).waitFor();
  await page.getByText('An earlier day', { exact: true }).click();
  await page.getByLabel('As of an earlier day').fill('2999-01-01');
  await sees(page, 'That day has not ended yet');
  await page.getByText('The numbers as a table').click();
  await sees(page, 'Reports included (other methods)');
  await page.getByRole('row', { name: 'Total studies included in meta-analysis Not known' }).waitFor();

  await visit(page, 'Move in');
  await page.getByRole('button', { name: 'Move in here' }).first().click();
  await page.getByRole('alertdialog').waitFor();
  await page.goBack();
  await page.getByRole('alertdialog').waitFor({ state: 'detached' });

  await chain.screen(study, 'exclude');
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies/${study}?tab=answers`);
  await sees(page, 'The exports leave these answers out');

  await visitStage(page, 'Add a stage');
  await page.getByRole('radio', { name: /^One person/, checked: true }).waitFor();

  const { stage } = await review.addForm();
  await visit(page, 'Studies');
  await page.getByLabel(/^Stage/).selectOption(stage);
  assert.deepEqual(faults, []);
});

test('a link that would take a trial out of its plot is offered in the other direction', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const { review, first, paper, total, mainReport } = await twoTrialsAndPaper(daemon);
  await body(
    review.admin.post(`${review.path}/studies/${first}/correction`, {
      metadataVersion: 0,
      set: { title: 'The follow-up' },
    }),
  );
  const page = await newProfile(browser),
    question = page.getByRole('alertdialog');
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/studies/${paper}?token=${review.admin.token}`);
  await click(page, 'Link a report');
  await page.getByRole('dialog').getByRole('searchbox').fill('follow-up');
  await click(page.getByRole('dialog'), 'Find');
  await page.getByRole('dialog').getByRole('button', { name: 'Link', exact: true }).click();
  await sees(question, 'Only “The follow-up” has final answers.');
  await click(question, 'Link the other way');
  await sees(card(page, 'Reports'), 'Main report');
  assert.deepEqual([await mainReport(), await total()], [first, '0.80']);

  await card(page, 'Reports')
    .getByRole('button', { name: /^More for/ })
    .last()
    .click();
  await click(page, 'Make main');
  await sees(page, 'The study would lose its only final answers');
  assert.deepEqual([await mainReport(), await total(), faults], [first, '0.80', []]);
});
