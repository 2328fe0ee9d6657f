// A pair with the New project page's defaults works independently, and the marks and the methods say so.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Caller, type Schemas } from '../http/support/caller.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { audit, card, click, download, passStartCard, question, sees, textbox, visit, visitStage } from './browser.js';
import { unfoldExports } from './exports.js';
import { voteByKeys } from './keyboard.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { studyTab } from './study_page.js';

setUpStories();

const STUDIES = ['Abbott', 'Baker'];
const ABSTRACTS = 'Title and abstract';
const EXTRACTION = 'Data extraction';

/** Ada creates the review and invites Ben. The kind with the shortest form is her only choice. */
async function startPair() {
  const review = await Review.create(daemon);
  const ada = await open(review.admin, '/new');
  await ada.getByLabel('Title of the review').fill('Aspirin');
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('No meta-analysis').check();
  await click(ada, 'Create project');
  await click(ada, 'Invite your partner');
  const link = await ada.getByLabel('Invitation link').inputValue();
  Object.assign(review, { project: /projects\/([\w-]+)/.exec(ada.url())![1] });
  await review.addStudies(STUDIES.map((authors) => ({ title: `The trial of ${authors}`, authors })));
  const partner = new Caller(daemon);
  const ben = await open(partner, link.split('#')[1]!);
  await ben.getByLabel('Your name').fill('Ben');
  await click(ben, 'Join the project');
  await card(ben, ABSTRACTS).last().waitFor();
  const stages: Schemas['StageView'][] = (await body(partner.get(`${review.path}/stages`))).items;
  return { review, partner, ada, ben, stageOf: (name: string) => stages.find((stage) => stage.name === name)! };
}

/** Calls `work` on each study that the stage offers. */
async function reviewAll(page: Page, stage: string, button: string, work: (title: string) => Promise<void>) {
  await visit(page, 'Overview');
  await click(card(page, stage), button);
  if (button === 'Screen studies') await passStartCard(page);
  for (let left = STUDIES.length; left > 0; left--) {
    const title = await page.locator('article h2').innerText();
    await work(title);
    await page.getByRole('heading', { name: title, exact: true }).waitFor({ state: 'detached' });
  }
  await sees(page, 'Nothing to review');
}

async function screen(page: Page, stage: string, keyFor: (title: string) => string = () => 'i') {
  await reviewAll(page, stage, 'Screen studies', (title) => voteByKeys(page, keyFor(title)));
  await sees(page, `You have screened ${STUDIES.length}, 0 are left`);
}

const extract = (page: Page, findings: string) =>
  reviewAll(page, EXTRACTION, 'Extract data', async () => {
    await page.getByLabel('Cohort').check();
    await click(page, 'Add to “Findings”');
    await textbox(page, 'Findings: name').fill('Pain');
    await textbox(page, 'What the study found').fill(findings);
    for (const low of await page.getByRole('radio', { name: 'Low', exact: true }).all()) await low.check();
    await click(page, 'Complete');
  });

async function openStudy(page: Page, authors: string) {
  await visit(page, 'Studies');
  await page.getByRole('link', { name: `The trial of ${authors}` }).click();
}

async function settleVotes(page: Page) {
  await card(page, 'You').waitFor();
  await voteByKeys(page, 'i');
  await sees(page, 'No other conflict waits for you');
}

story('a default pair is independent, except on the one study that a partner asks to see', async () => {
  const { review, partner, ada, ben, stageOf } = await startPair();
  const [abbott, baker] = review.studies as [string, string];

  await screen(ben, ABSTRACTS, (title) => (title.endsWith('Abbott') ? 'e' : 'i'));
  await visitStage(ada, ABSTRACTS);
  await ada.getByText('Each reviewer’s work').click();
  await sees(ada, 'votes on studies in progress are hidden, because you could still add your own');
  assert.deepEqual(await ada.getByRole('cell').allInnerTexts(), ['Ben', '2', '0', '0', '2']);
  await audit(ada, 'independent-stages');
  await screen(ada, ABSTRACTS);

  await visit(ada, 'Conflicts');
  await settleVotes(ada);
  await visit(ben, 'Inbox');
  await sees(ben, 'a colleague recorded your consensus on the votes. The study is included');
  await audit(ben, 'independent-inbox');
  await click(ben, 'Reopen');
  await card(ben, 'You').waitFor();
  await visit(ada, 'Inbox');
  await sees(ada, 'a colleague reopened your consensus on the votes');
  await settleVotes(ben);

  for (const page of [ada, ben]) await screen(page, 'Full text');
  await extract(ben, 'Less pain');
  await visit(ada, 'Exports');
  await unfoldExports(ada);
  const answers = ada.getByRole('listitem').filter({ hasText: 'Reviewers’ answers' });
  await click(answers, 'CSV');
  await sees(answers, 'This file would lack colleagues’ work');
  assert.doesNotMatch(await download(ada, answers, 'Download without it'), /Less pain/);
  await sees(answers, 'This file is incomplete: it leaves out colleagues’ answers');
  await audit(ada, 'independent-exports');

  await openStudy(ada, 'Baker');
  await sees(ada, 'Your colleagues’ answers are hidden');
  await audit(ada, 'independent-study');
  await ada.getByRole('button', { name: 'Ask to see this study' }).click();
  await sees(ada.getByRole('alertdialog'), 'is marked as not independent. The methods count it separately');
  await audit(ada, 'independent-asking');
  await click(ada.getByRole('alertdialog'), 'Ask to see this study');
  await studyTab(ada, 'Answers');
  await ada.getByText('Ben’s answers (completed)').click();
  await sees(card(ada, `Colleagues’ work: ${EXTRACTION}`), 'Less pain');
  await audit(ada, 'independent-asked');
  await openStudy(ada, 'Abbott');
  await sees(ada, 'Your colleagues’ answers are hidden');
  await visit(ada, 'Team');
  await sees(ada, `Ada asked to see one study in “${EXTRACTION}”`);
  await audit(ada, 'independent-team');
  await visit(ben, 'Agreement');
  await sees(ben, 'Ada asked to see one study');
  await extract(ada, 'No change');

  async function marksOf(person: Caller, study: string): Promise<string[]> {
    const path = `${review.path}/studies/${study}`;
    const marks: string[] = [];
    for (const name of [ABSTRACTS, 'Full text'])
      marks.push((await body(person.get(`${path}/profiles/${stageOf(name).profileId}`))).own.exposureClass);
    return [...marks, (await body(person.get(`${path}/forms/${stageOf(EXTRACTION).formId}/session`))).exposureClass];
  }
  const independent = ['independent', 'independent', 'independent'];
  assert.deepEqual(await marksOf(partner, abbott), independent);
  assert.deepEqual(await marksOf(partner, baker), independent);
  assert.deepEqual(await marksOf(review.admin, abbott), independent);
  assert.deepEqual(await marksOf(review.admin, baker), ['independent', 'independent', 'informed']);

  await visit(ada, 'Comparisons');
  await click(ada, 'Compare');
  for (let left = STUDIES.length; left > 0; left--) {
    await sees(ada, '1 difference left');
    await question(ada, 'Pain: What the study found').getByRole('button', { name: 'No change' }).click();
    await sees(ada, 'No differences left');
    await click(ada, 'Finalise');
  }
  await sees(ada, 'No extractions are waiting');
  await visit(ben, 'Inbox');
  await click(ben.getByRole('listitem').filter({ hasText: 'final answers' }).filter({ hasText: 'Abbott' }), 'Reopen');
  await sees(ben, 'No differences left');
  assert.equal(
    (await partner.get(`${review.path}/studies/${abbott}/forms/${stageOf(EXTRACTION).formId}/gold`)).status,
    404,
  );
  await click(ben, 'Finalise');
  await sees(ben, 'No extractions are waiting');

  const { text } = await partner.get(`${review.path}/exports/methods.txt`);
  assert.equal(text.match(/Where reviewers voted independently \(2 (records|reports)\)/g)!.length, 2);
  assert.match(text, /The reviewers worked independently \(1 study\)\. A reviewer had access to .* \(1 study\)/);
});
