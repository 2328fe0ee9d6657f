// Two equals settle their differences, and find the result on the study's page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { Trial } from '../../http/support/corrections.js';
import { sha256, upload } from '../../http/support/full_texts.js';
import { choose } from '../../http/support/gold.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, card, click, question, sees, textbox, visit } from '../browser.js';
import { showForm } from '../comparisons.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { cell, listing, nameArms, submit, trial } from '../tables.js';
import { submitCorrection } from '../reasons.js';
import { changeInStage, studyTab } from '../study_page.js';

setUpStories();

story('the partner gets the role in one click, settles a conflict and undoes it', async () => {
  const review = await Review.create(daemon, 'Aspirin'),
    project = `/projects/${review.project}`;
  await review.addStudies([{ title: 'First trial' }, { title: 'Second trial' }]);
  const screening = await Screening.add(review, { agreement: { mode: 'dual', consensus: true } });
  const ada = await review.member('admin', 'reviewer'),
    lead = await open(ada, `${project}/team`);
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  await click(lead, 'Create a link');
  const link = await lead.getByLabel('Invitation link').inputValue();
  await audit(lead, 'pair-team');
  const ben = await review.member('reviewer'),
    page = await open(ben, link.split('#')[1]!);
  await sees(page, 'Ada has invited you to “Aspirin” as reviewer and resolver.');
  await audit(page, 'pair-invitation');
  for (const [index, study] of review.studies.entries())
    for (const person of index ? [ada, ben] : [ben, ada])
      await body(screening.decide(person, study, person === ada ? 'include' : 'exclude'));

  await page.goto(`${daemon.api}/app/#${project}/conflicts`);
  await sees(page, 'This page needs the Administrator or Resolver role. Your role is Reviewer.');
  await audit(page, 'pair-missing-role');
  await lead.reload();
  await click(lead, 'Add the role');
  await lead.getByText('cannot see or resolve').waitFor({ state: 'detached' });
  await page.reload();
  async function decide(name: RegExp) {
    await sees(card(page, 'Ada'), 'Include');
    assert.deepEqual(await page.locator('.conflict-votes h2').allInnerTexts(), ['Ada', 'You']);
    await page.getByRole('button', { name }).click();
  }
  await decide(/^Exclude/);
  await page.getByRole('link', { name: /^Exclude: \w+ trial/ }).waitFor();
  await page.getByRole('button', { name: 'Undo U' }).waitFor();
  await audit(page, 'pair-conflict');
  await decide(/^Include/);
  await sees(page, 'No other conflict waits for you');
  await page.reload();
  await click(page, 'Undo U');
  await page.getByText('This conflict is resolved').waitFor({ state: 'detached' });
  await decide(/^Exclude/);
  await sees(page, 'No other conflict waits for you');
  for (const study of review.studies) assert.equal((await screening.read(ada, study)).outcome!.finalResult, 'Excluded');

  await visit(page, 'Agreement');
  await sees(page.locator('.totals'), 'Cohen’s kappa');
  await audit(page, 'pair-agreement');
  await page.goto(`${daemon.api}/app/#${project}/studies/${review.studies[0]}`);
  await changeInStage(page, 'Change the decision');
  await click(page, 'Undo U');
  await page.getByText('This conflict is resolved').waitFor({ state: 'detached' });
  await page.goBack();
  await studyTab(page, 'History');
  await sees(card(page, 'History'), 'the decision on the conflict was undone. Result: conflict');
});

story('a corrected answer is changed or kept by name, and the study’s page has the paper and the history', async () => {
  const work = await Trial.extracted(daemon, [
      { total: 40, dose: '1.5' },
      { total: 44, dose: '2' },
    ]),
    { review } = work;
  const [study] = review.studies as [string],
    project = `/projects/${review.project}`,
    pdf = readFileSync('tests/console/pdfs/text.pdf');
  await body(upload(review, review.admin, study, pdf, 'name=paper.pdf'));
  const quotes = [{ sha256: sha256(pdf), page: 1, text: 'A passage' }];
  await work.send('complete', {
    answers: choose({ total: 40, dose: '1.5' }).answers.map((answer) => ({ ...answer, quotes })),
  });
  for (const [total, button] of [
    [41, 'Keep 40'],
    [45, 'Change to 45'],
  ] as const) {
    for (const who of [0, 1]) await work.enter(who, { total, dose: '1.50' });
    const page = await open(review.admin, `${project}/reconcile/${review.stage}/${study}`);
    await showForm(page);
    await sees(question(page, 'Dose'), 'Reviewers agree');
    await audit(page, 'pair-corrected');
    await click(page, button);
    assert.equal(await textbox(page, 'Randomised').inputValue(), button.slice(-2));
    await submitCorrection(page);
    assert.deepEqual(await work.published('total'), [Number(button.slice(-2))]);
  }
  await body(
    review.admin.finish(`${review.path}/bulk-updates`, {
      text: `studyId,year\n${study},2001\n`,
      headers: { 'Content-Type': 'text/csv' },
    }),
  );

  const page = await open(work.reviewers[0]!, `${project}/studies/${study}`);
  await studyTab(page, 'History');
  for (const text of ['Bulk update: Year', 'Randomised: 40 → 45', 'with the same values'])
    await sees(card(page, 'History'), text);
  await studyTab(page, 'Answers');
  await click(page, 'Show your saved answers');
  await sees(page.locator('section', { hasText: 'Your answers:' }), '1.50');
  await page.getByText('Quotes for 1 answer').click();
  await sees(page, 'A passage');
  await page.locator('.textLayer span').first().waitFor();
  await audit(page, 'pair-study');
});

story('on a phone, every number of a table is on the screen', async () => {
  const { ada, ben, show } = await trial(
    listing({ Pain: { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['4 weeks'] } }),
    'tests/console/pdfs/text.pdf',
  );
  async function check(page: Page, name: string) {
    await page.getByRole('table', { name: 'Pain' }).waitFor();
    await audit(page, name);
    await page.setViewportSize({ width: 375, height: 720 });
    if (name !== 'phone-study') await click(page, 'Form');
    assert.deepEqual(
      await page
        .locator('.answer-table')
        .evaluateAll((tables) => tables.map((table) => table.scrollWidth - table.clientWidth)),
      [0, 0],
    );
  }
  for (const person of [ada, ben]) {
    const page = await show(person, 'extract');
    await page.getByRole('radio', { name: 'Parallel groups' }).check();
    await nameArms(page, 'Aspirin', 'Placebo');
    await page.getByRole('checkbox', { name: 'Pain' }).check();
    await cell(page, 'Pain, 4 weeks, Aspirin: Mean').pressSequentially(
      `12.1\n3.4\n${person === ada ? 40 : 44}\n15.2\n3.9\n41`,
    );
    if (person === ada) await check(page, 'phone-extract');
    await submit(page, 'Complete');
  }
  const page = await show(ada, 'reconcile');
  await showForm(page);
  await check(page, 'phone-compare');
  assert.deepEqual(await page.locator('.candidate .given').allTextContents(), ['40', '44']);
  const study = await show(ben, 'studies');
  await studyTab(study, 'Answers');
  await check(study, 'phone-study');
});
