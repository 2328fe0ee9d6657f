// Checking with a scan, without a PDF, without a connection, and after two extractions.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { askForChecks, check } from '../../http/support/checking.js';
import { taskPath } from '../../http/support/gold.js';
import { body } from '../../http/support/screening.js';
import { audit, click, failRequests, sees } from '../browser.js';
import {
  addExtracted,
  asthmaAnswers,
  checkingTeam,
  confirmUpTo,
  correctionIsSaved,
  currentLine,
  pressOn,
  QUESTIONS,
  startCorrecting,
} from '../checking.js';
import { clickInMenu, comparisonOf } from '../comparisons.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

const reasonField = (page: Page) => page.getByRole('textbox', { name: 'Reason' });

function withResolvers() {
  let resolve!: () => void;
  return { promise: new Promise<void>((done) => (resolve = done)), resolve };
}

story(
  'no key acts before a scanned page is drawn, a held key counts once, and confirmations outlast a reload',
  async () => {
    const { review, ada, ben } = await checkingTeam(daemon);
    const quotes = { 42: { page: 1, text: '24 pharmacies' } };
    const path = await addExtracted(review, ada, { pdf: 'tests/console/pdfs/fax.pdf', quotes });
    const page = await open(ben, '/projects');
    const { promise: mayLoad, resolve: load } = withResolvers();
    await page.route(/\/files\/[^/]+\/content/, (route) => mayLoad.then(() => route.continue()));
    await page.goto(`${daemon.api}/app/#${path}`);
    await page.locator('.check.current[aria-busy=true]').waitFor();
    await page.keyboard.press('1');
    await sees(page, '1 was ignored');
    await sees(page, '15 left to check');
    load();
    await pressOn(page, '1');
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 130))');
    for (let times = 0; times < 4; times++) await page.keyboard.down('1');
    await page.keyboard.up('1');
    await sees(page, '13 left to check');
    await sees(page, 'Draft saved');
    await page.reload();
    await sees(page, '13 left to check');
  },
);

story(
  'without a PDF, a correction that cannot be sent confirms nothing, and Finalise unchecked keeps the study listed',
  async () => {
    const { review, ada, ben } = await checkingTeam(daemon);
    const page = await open(ben, await addExtracted(review, ada, {}));
    await sees(page, 'Without a quote');
    await audit(page, 'checking-without-pdf');
    await confirmUpTo(page, 'Asthma control, 6 months, Action plan');
    await startCorrecting(page);
    await page.keyboard.type('9');
    await page.keyboard.press('Escape');
    await sees(currentLine(page), '1.22');
    const left = await page.locator('.checks-head h2').innerText();
    const mend = await failRequests(page, '/task');
    await startCorrecting(page);
    await page.keyboard.type('1.23\n');
    await sees(page, 'Your correction has not reached the server yet');
    assert.equal(await page.locator('.checks-head h2').innerText(), left);
    await mend();
    await click(page, 'Try again');
    await correctionIsSaved(page);
    await clickInMenu(page, 'Finalise unchecked');
    await reasonField(page).fill('See table 2');
    await click(page, 'Save the correction');
    await sees(page, 'Finalised, not checked');
    await click(page, 'Check');
    await sees(page, left);
  },
);

story('a third person checks two extractions once their differences are settled, and an extractor cannot', async () => {
  const extracted = { arm: 'Action plan', events: 26, n: 147, isArmSize: true, study: { sites: 24 } };
  const { review, people, show } = await comparisonOf({ Ada: extracted, Ben: { ...extracted, study: { sites: 42 } } });
  await askForChecks(review, { reviewers: 2, consensus: true });
  const own = await show(people[0]!);
  await sees(own, 'a colleague has to check it');
  assert.ok(await own.getByRole('button', { name: 'Finalise', exact: true }).isDisabled());
  await click(own, 'Leave for later');
  await sees(own, 'An action plan');

  const page = await show(review.admin);
  await click(page, 'Check the answers');
  await sees(page, 'Choose the final answer');
  await page.locator('button.candidate', { hasText: '24' }).click();
  await click(page, 'Check the answers');
  await sees(page, 'Extracted by 2 reviewers');
  await confirmUpTo(page, 'Funder');

  // An arm's n is in its results too, so correcting it reopens their rows.
  await page.locator('.checks-fold').click();
  await page.locator('button.check', { hasText: 'Action plan: 147' }).click();
  await startCorrecting(page);
  await page.keyboard.type('148\n');
  await correctionIsSaved(page);
  assert.deepEqual(
    (await confirmUpTo(page)).filter((name) => name.startsWith('Exacerbations')),
    ['Exacerbations, 3 months, Action plan', 'Exacerbations, 6 months, Action plan'],
  );
  await click(page, 'Finalise › Save the correction');
  await sees(page, 'No extractions are waiting');
  const { answers, checkedBy } = await body(review.admin.get(`${taskPath(review)}/gold`));
  assert.deepEqual(
    [checkedBy, answers.filter(({ value }: { value: unknown }) => value === 148).length],
    [[review.admin.id], 3],
  );
});

story(
  'a row shows its blanks, Escape asks before it drops a table, and Enter confirms only the typed rows',
  async () => {
    const { review, ada, ben } = await checkingTeam(daemon);
    await addExtracted(review, ada, {});
    const page = await open(ben, `/projects/${review.project}`);
    await sees(page, '1 study to check');
    await page.goto(`${daemon.api}/app/#/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
    await currentLine(page).waitFor();
    await confirmUpTo(page, 'Asthma control, 6 months, Action plan');
    await sees(currentLine(page), /Left blank: .*(scale|unit)/i);
    await audit(page, 'checking-blanks');

    await page.locator('button.check', { hasText: 'Hospital admissions' }).click();
    await startCorrecting(page);
    await page.keyboard.type('5\n147\n9\n144');
    await page.keyboard.press('Escape');
    await sees(page, 'Discard what you have typed here?');
    await click(page, 'Keep typing');
    const numbers = page.locator('.check-editor .number input');
    assert.equal(await numbers.first().inputValue(), '5');
    await page.locator('.check-editor .name-input input').last().press('Enter');
    assert.equal(await page.locator('.check-editor').count(), 1);
    await numbers.nth(2).fill('');
    await numbers.last().fill('');
    await numbers.last().press('Enter');
    await correctionIsSaved(page);
    await sees(page.locator('.check.done', { hasText: 'Hospital admissions' }), '5 of 147');
  },
);

story('a corrected result offers its copies, which are then checked', async () => {
  const { review, ada, ben } = await checkingTeam(daemon);
  const page = await open(ben, await addExtracted(review, ada, { answers: asthmaAnswers({ repeatsAttacks: true }) }));
  await currentLine(page).waitFor();
  await confirmUpTo(page, 'Exacerbations, 6 months, Action plan');
  await startCorrecting(page);
  await page.keyboard.type('27');
  await page.locator('.check-editor .number input').last().press('Enter');
  await correctionIsSaved(page);
  await clickInMenu(page, 'Finalise unchecked');
  assert.equal(await reasonField(page).inputValue(), '');
  await click(page, 'Go back');
  await confirmUpTo(page);
  await click(page, 'Finalise');
  await sees(page, '1 other result has the old numbers too.');
  assert.equal(await reasonField(page).inputValue(), 'Checked against the paper');
  await page.getByRole('checkbox', { name: /Hospital admissions/ }).check();
  await click(page, 'Check the ticked results');
  await sees(page, '1 left to check');
  assert.deepEqual(await confirmUpTo(page), ['Hospital admissions, 6 months, Action plan']);
  await click(page, 'Finalise › Save the correction');
  await sees(page, 'No extractions are waiting');
  const { answers, checkedBy } = await body(ben.get(`${taskPath(review)}/gold`));
  const events = answers.flatMap(({ question, value }: any) => (question === 'events' ? value : [])).sort();
  assert.deepEqual([checkedBy, events], [[ben.id], [27, 27, 38, 38]]);
});

story(
  'a card shows an unmarked quote, bias apart and what changed, and a confirmed row outlasts a reload',
  async () => {
    const bias = {
      id: 'bias',
      label: 'Overall bias',
      kind: 'choice' as const,
      unit: 'outcome',
      measures: 'biasOverall' as const,
      options: ['low', 'high'].map((id) => ({ id, label: id })),
    };
    const { review, ada, ben } = await checkingTeam(daemon, [...QUESTIONS, bias]);
    const quotes = { 42: { page: 1, text: '24 pharmacies' } };
    const page = await open(ben, await addExtracted(review, ada, { pdf: 'tests/console/pdfs/text.pdf', quotes }));
    await sees(currentLine(page), 'Quote: “24 pharmacies” · 42 is not in its quote');
    await sees(page.locator('button.check'), /Asthma control\s*Risk of bias/);
    await confirmUpTo(page, 'Asthma control, 6 months, Usual care');
    const left = await page.locator('.checks-head h2').innerText();
    await sees(page, 'Draft saved');
    await page.reload();
    await sees(page, left);
    await click(page, 'Leave for later');
    await sees(page, 'Compare each study');

    await check(ben, taskPath(review));
    const { versionId, answers } = await body(ada.get(review.session(review.studies[0])));
    const { revision } = answers.find(({ question }: any) => question === 'age');
    const change = { baseVersion: versionId, answers: [{ question: 'age', value: '43.7', baseRevision: revision }] };
    await body(ada.post(`${review.session(review.studies[0])}/complete`, review.body({}, change)));
    await page.goto(`${daemon.api}/app/#/projects/${review.project}/reconcile/${review.stage}/${review.studies[0]}`);
    await sees(currentLine(page), 'Changed since it was finalised, from 47.3');
    await audit(page, 'checking-again');
  },
);
