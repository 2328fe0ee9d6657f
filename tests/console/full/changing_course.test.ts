// A finished review changes course, and its team needs only the to-do list to finish it again.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { askForAdditions } from '../../http/support/additions.js';
import { idle } from '../../http/support/adoption.js';
import type { Caller } from '../../http/support/caller.js';
import { approve } from '../../http/support/gold.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { verified } from '../../http/support/upgrade.js';
import { audit, click, clickMore, sees, textbox, visit } from '../browser.js';
import { changeInStage } from '../study_page.js';
import { voteByKeys } from '../keyboard.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { followTodo, todoKinds, type Remedies } from '../todo.js';

setUpStories();

const PARTICIPANTS = { Adults: 120, Children: 45, Elderly: 80, Cohort: 0 };
type Title = keyof typeof PARTICIPANTS;
type Verdicts = Record<Title, 'include' | 'age' | 'design'>;

const ADULTS_ONLY: Verdicts = { Adults: 'include', Children: 'age', Elderly: 'include', Cohort: 'design' };
const UNDER_65: Verdicts = { Adults: 'include', Children: 'include', Elderly: 'age', Cohort: 'design' };
const TITLES = Object.keys(PARTICIPANTS) as Title[];

const extract = (review: Review, person: Caller, title: Title, how: 'save' | 'complete') =>
  body(
    person.post(
      `${review.session(review.studies[TITLES.indexOf(title)])}/${how}`,
      review.body({ participants: PARTICIPANTS[title] }),
    ),
  );

/** Ada and Ben have screened and extracted everything. */
async function finishedReview(verdicts: Verdicts) {
  const review = await Review.create(daemon);
  const exclusionReasons = [
    { id: 'age', label: 'Wrong age' },
    { id: 'design', label: 'Not a trial' },
  ];
  const stage = await Screening.add(review, { agreement: { mode: 'dual' }, exclusionReasons });
  await review.addForm({ target: 2 }, [{ id: 'participants', label: 'Participants', kind: 'integer', required: true }]);
  const settings = { baseVersion: 1, requiresInclude: stage.profile };
  await body(review.admin.finish(`${review.path}/stages/${review.stage}/settings`, { body: settings }));
  await review.addStudies(TITLES.map((title) => ({ title })));
  await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  for (const [at, title] of TITLES.entries()) {
    const study = review.studies[at]!;
    const reason = verdicts[title] === 'include' ? undefined : verdicts[title];
    await body(review.admin.post(`${review.path}/studies/${study}/retrieval`, { status: 'retrieved' }));
    for (const person of [ada, ben])
      await body(stage.decide(person, study, reason ? 'exclude' : 'include', { reason }));
    if (!reason) for (const person of [ada, ben]) await extract(review, person, title, 'complete');
  }
  await approve(review);
  return { review, stage, ada, ben };
}

/** The PRISMA diagram's numbers, and each study's final answer. */
async function numbersOf({ admin, path, form, studies }: Review) {
  const flow = await admin.get(`${path}/prisma.csv`);
  assert.equal(flow.status, 200, flow.text);
  const gold = await admin.get(`${path}/forms/${form}/exports/answers.csv?gold=true`);
  assert.equal(gold.status, 200, gold.text);
  const answers = studies.map((study, at) =>
    gold.text
      .split('\n')
      .find((line) => line.includes(study))
      ?.split(',')
      .includes(String(PARTICIPANTS[TITLES[at]!])),
  );
  return { flow: flow.text, answers };
}

async function changeCriteria(lead: Page, review: Review, criteria: string, recheck: string) {
  await visit(lead, 'Protocol');
  await click(lead, 'Edit the criteria');
  await lead.getByLabel('Eligibility criteria').fill(criteria);
  await click(lead, 'Save');
  await lead.getByLabel(recheck).check();
  for (const height of [500, 768]) {
    await lead.setViewportSize({ width: 1366, height });
    await lead.getByRole('dialog').evaluate((dialog) => dialog.scrollTo(0, 0));
    const box = (await lead.getByRole('dialog').getByRole('button', { name: 'Publish' }).boundingBox())!;
    assert.ok(box.y + box.height < height, `Publish ends at ${box.y + box.height} of ${height} pixels`);
  }
  await audit(lead, 'recheck');
  await click(lead.getByRole('dialog'), 'Publish');
  await lead.getByRole('dialog').waitFor({ state: 'detached' });
  await idle(review);
}

async function onStudy(page: Page, work: (title: Title) => Promise<void>) {
  const heading = page.getByRole('heading', { name: new RegExp(`^(${TITLES.join('|')})$`) }).first();
  const title = (await heading.innerText()) as Title;
  await work(title);
  await page.getByRole('heading', { name: title, exact: true }).waitFor({ state: 'detached' });
}

const remediesFor = (verdicts: Verdicts): Remedies => ({
  async votes(page) {
    const stored = page.waitForResponse(/\/decision$/);
    await onStudy(page, (title) => voteByKeys(page, verdicts[title] === 'include' ? 'i' : '1e'));
    await stored;
  },
  forms: (page) =>
    onStudy(page, async (title) => {
      await textbox(page, 'Participants').fill(String(PARTICIPANTS[title]));
      await click(page, 'Complete');
    }),
  async comparisons(page) {
    await click(page, 'Finalise all that agree');
    await sees(page, 'No extractions are waiting');
  },
  async findings(page) {
    await sees(page, 'The study has final answers, but is no longer included.');
    await sees(page, 'Elderly');
    await page
      .locator('.problem')
      .getByRole('button', { name: /^Dismiss / })
      .click();
    await page.getByRole('dialog').getByLabel('Reason').fill('The criteria changed');
    await click(page, 'Dismiss it');
    await sees(page, '1 dismissed');
  },
});

story('criteria change twice and a colleague leaves, and the numbers are those of a review planned so', async () => {
  const { review, stage, ada, ben } = await finishedReview(ADULTS_ONLY);
  const cleo = await review.member('reviewer');
  const at = `/projects/${review.project}`;
  const [lead, bens, cleos] = [await open(review.admin, at), await open(ben, at), await open(cleo, at)];
  await sees(lead, 'the checks are clean');

  await changeCriteria(lead, review, 'Any age', 'Only the exclusions for “Wrong age” are screened again: 1 study.');
  assert.deepEqual(await todoKinds(bens), ['votes']);
  await sees(bens, '1 study to screen');
  const children = review.studies[TITLES.indexOf('Children')]!;
  for (const person of [ada, ben]) {
    const baseDecision = (await stage.read(person, children)).own!.id;
    await body(stage.decide(person, children, 'include', { profileVersion: 2, baseDecision }));
  }
  await extract(review, ben, 'Children', 'complete');
  await extract(review, ada, 'Children', 'save');
  assert.deepEqual(await todoKinds(cleos), []);

  await visit(lead, 'Team');
  const members: { investigatorId: string }[] = (await body(review.admin.get(`${review.path}/members`))).items;
  const name = `Unnamed member ${members.findIndex(({ investigatorId }) => investigatorId === ada.id) + 1}`;
  await clickMore(lead.getByRole('listitem').filter({ hasText: name }), 'Leaves the review');
  await sees(lead, '4 votes, 2 completed forms');
  await sees(lead, '1 unfinished form');
  await audit(lead, 'leaving');
  await click(lead, 'Remove and pass on the rest');
  await sees(lead, 'Their finished work stays');
  const team = [lead, bens, cleos];
  assert.deepEqual(await followTodo(team, remediesFor(UNDER_65)), ['forms', 'comparisons']);

  await changeCriteria(lead, review, 'Under 65', 'Only the inclusions are screened again: 3 studies.');
  // The lead looks last: a dismissed problem opens again with each study that is decided after it.
  for (const page of [bens, bens, bens, cleos, cleos, cleos]) {
    assert.deepEqual(await todoKinds(page), ['votes']);
    await click(page, 'Screen studies');
    await remediesFor(UNDER_65).votes!(page);
  }
  assert.deepEqual(await followTodo(team, remediesFor(UNDER_65)), ['findings']);

  const planned = await numbersOf((await finishedReview(UNDER_65)).review);
  assert.deepEqual(planned.answers, [true, true, undefined, undefined]);
  assert.deepEqual(await numbersOf(review), planned);
  await verified(review);
});

story('the dialog warns when the team is too small to screen again', async () => {
  const { review, ada } = await finishedReview(ADULTS_ONLY);
  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  const lead = await open(review.admin, `/projects/${review.project}`);
  await visit(lead, 'Protocol');
  await click(lead, 'Edit the criteria');
  await lead.getByLabel('Eligibility criteria').fill('Under 65');
  await click(lead, 'Save');
  await lead.getByLabel('Only the inclusions').check();
  await sees(lead.getByRole('dialog'), 'Each study needs 2 votes, and the team has 1 reviewer.');
});

story('Back asks before it discards the reason for an overrule', async () => {
  const { review } = await finishedReview(ADULTS_ONLY);
  const lead = await open(review.admin, `/projects/${review.project}/studies/${review.studies[0]}`);
  await changeInStage(lead, 'Overrule');
  await lead.getByLabel('Why do you overrule it?').fill('Retracted');
  await lead.evaluate('history.back()');
  await click(lead.getByRole('alertdialog'), 'Keep editing');
  assert.equal(await lead.getByLabel('Why do you overrule it?').inputValue(), 'Retracted');
});

story('additions that only a reconciler can enter lead to the comparisons', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  await askForAdditions(review);
  const lead = await open(review.admin, `/projects/${review.project}/checks`);
  await click(lead, 'More for the checks › List the unfinished work');
  await click(lead, 'Add what is new');
  await click(lead, 'Open the comparisons');
  await lead.getByRole('main').locator('a[href*="/reconcile/"]').waitFor();
});
