// A form is built, filled in, changed and reconciled, through closed tabs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { Daemon } from '../http/support/daemon.js';
import { taskPath } from '../http/support/gold.js';
import { DICHOTOMOUS } from '../http/support/released-templates.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import {
  attach,
  audit,
  click,
  closeTab,
  failRequests,
  faults,
  launch,
  MARKUP,
  newProfile,
  question,
  sees,
  skip,
  textbox,
  visit,
} from './browser.js';
import { giveReason } from './reasons.js';

let page: Page, review: Review, token: string;

const select = (name: string, label: string) => page.getByRole('combobox', { name }).selectOption({ label });

async function reopenTab() {
  const closed = page,
    url = page.url();
  page = await page.context().newPage();
  await closeTab(closed);
  await page.goto(`${url}?token=${token}`);
}

async function addQuestion(label: string, type: string, group?: string) {
  await click(page, group ? `Add a question to “${group}”` : 'Add a question');
  await page.keyboard.type(label);
  await select('Type', type);
}

async function build() {
  await click(page, 'New form');
  await page.getByLabel('Name of the form').fill('Results');
  await page.getByLabel('Reviewers for each study').fill('1');
  await audit(page, 'new-form');
  await click(page, 'Create the form');
  await addQuestion('Arms', 'Repeating group, such as arms');
  await addQuestion('Results', 'Repeating group, such as arms');
  await page.getByLabel('Section heading').fill(`Numbers ${MARKUP}`);
  await addQuestion('Arm', 'Link to a repeating group', 'Results');
  await addQuestion('Mean', 'Number with decimals');
  await select('Ask it', 'For each entry of “Results”');
  await addQuestion('Design', 'One option from a list');
  await click(page, 'Review and publish');
  await click(page, 'Question 5, “Design”: add at least one option');
  for (let moves = 0; moves < 3; moves++) await page.keyboard.press('Alt+ArrowUp');
  await textbox(page, 'Option 1').pressSequentially('Parallel\nCluster');
  await click(page, 'Add a question below');
  await page.keyboard.type('Clusters');
  await select('Show it', 'Depending on “Design”');
  await question(page, 'Settings of the question').getByRole('checkbox', { name: 'Cluster' }).check();
  await page.getByRole('radio', { name: 'Cluster' }).check();
  await textbox(page, 'Clusters').waitFor();
  await audit(page, 'builder');

  await reopenTab();
  await sees(page, 'Changes stored in this browser');
  await attach(page, 'bad.json', JSON.stringify({ questions: [{ id: 'dose', label: 'Dose', kind: 'float' }] }));
  await sees(page, 'bad.json cannot be used. Question 1, “Dose”: choose a type.');
  await click(page, 'Review and publish');
  await click(page.getByRole('dialog'), 'Publish');
  await sees(page, 'Version 1');
  review.form = page.url().split('/').at(-1)!;
  const { draft } = await body(review.admin.get(`${review.path}/forms/${review.form}`));
  assert.deepEqual(
    draft.map(({ id }: any) => id),
    ['design', 'clusters', 'arms', 'results', 'arm', 'mean'],
  );
  assert.deepEqual(
    [draft[1].parent, draft[3].section],
    [{ questionId: 'design', anyOf: ['cluster'] }, `Numbers ${MARKUP}`],
  );
}

async function fillIn() {
  await visit(page, 'Overview');
  await click(page, 'Extract data');
  await page.getByRole('radio', { name: 'Cluster' }).check();
  for (const arm of ['Aspirin', 'Placebo']) {
    await click(page, 'Add to “Arms”');
    await page.keyboard.type(arm);
  }
  await click(page, 'Add a row for each of “Arms”');
  await question(page, 'Aspirin: Mean').getByRole('textbox').pressSequentially('71,5\n1,234');
  await sees(question(page, 'Aspirin: Mean'), 'Read as 71.5');
  await click(page, 'Complete');
  await page.locator('.invalid input:focus').waitFor();
  await sees(question(page, 'Placebo: Mean'), 'This can mean two numbers');
  await audit(page, 'grid');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await click(page, 'Complete');
  await sees(page, 'Nothing to review');
}

async function mapAnOption() {
  await visit(page, 'Extraction forms');
  await click(page, 'Edit the form');
  await page.getByRole('button', { name: '2. Clusters' }).click();
  await click(page, 'Remove');
  await page.getByRole('button', { name: '1. Design' }).click();
  await click(page, 'Remove option 2');
  await click(page, 'Review and publish');
  await sees(page, 'Removed “Cluster”.');
  await select('Design: answers that say “Cluster”', 'Become “Parallel”');
  await audit(page, 'publication');
  await click(page.getByRole('dialog'), 'Publish');
  await sees(page, 'Version 2');
}

async function reconcileThroughClosedTab() {
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await visit(page, 'Comparisons');
  await click(page, 'Compare');
  await failRequests(page, '/task/draft');
  await question(page, 'Aspirin: Mean').getByRole('textbox').fill('72,5');
  await audit(page, 'grid-comparison');
  await reopenTab();
  await sees(page, 'Draft saved');
  await click(page, 'Finalise');
  await giveReason(page);
  await sees(page, 'No extractions are waiting');
  const { answers } = await body(review.admin.get(`${taskPath(review)}/gold`));
  const values = (id: string) =>
    answers
      .filter((answer: any) => answer.question === id)
      .map((answer: any) => answer.value)
      .sort();
  assert.deepEqual([values('design'), values('mean')], [['parallel'], ['1234', '72.5']]);
}

async function tryTemplate() {
  await visit(page, 'Extraction forms');
  await click(page, 'New form');
  await page.getByLabel('Name of the form').fill('Events');
  await page.getByLabel('A file').check();
  await page.getByLabel('Form file').setInputFiles({
    name: 'form.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(DICHOTOMOUS.definition)),
  });
  await click(page, 'Create the form');
  await page.getByRole('button', { name: '6. Participants with the event' }).click();
  assert.equal(await page.getByLabel('This question measures').inputValue(), 'events');
  await textbox(page, 'Add an arm').fill('Aspirin');
  await textbox(page, 'Add an outcome').pressSequentially('Stroke\n');
  await textbox(page, 'Time point').pressSequentially('1 year\n12\n10');
  await sees(
    question(page, 'Stroke, 1 year, Aspirin: Participants with the event'),
    'more events (12) than participants (10)',
  );
  await textbox(page, 'Add an arm').fill('Placebo');
  const boxes = await page.getByRole('table', { name: 'Stroke' }).getByRole('textbox').all();
  assert.deepEqual(await Promise.all(boxes.map((box) => box.inputValue())), ['1 year', '12', '10', '', '']);
  await audit(page, 'template');
}

test('a lead builds a form, fills in its grid, maps an option and reconciles', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  review = await Review.create(daemon);
  await review.addStudies([{ title: 'A trial' }]);
  ({ token } = await review.member('admin', 'reviewer'));
  page = await newProfile(browser);
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/forms?token=${token}`);
  for (const step of [build, fillIn, mapAnOption, reconcileThroughClosedTab, tryTemplate])
    await step().catch(async (error) =>
      assert.fail([step.name, error.stack, ...faults, await page.locator('body').innerText()].join('\n')),
    );
  assert.deepEqual(faults, []);
});
