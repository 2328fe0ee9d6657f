// A finished review gains an outcome and a question, and corrects a unit.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { External } from '../../http/support/adoption.js';
import type { Caller, Schemas } from '../../http/support/caller.js';
import { Charted, CHARTED } from '../../http/support/counts.js';
import { approve, taskPath } from '../../http/support/gold.js';
import { analyseAll } from '../../http/support/grade.js';
import { operate } from '../../http/support/merging.js';
import { read, republish, settled } from '../../http/support/publishing.js';
import { cells, complete, exported, outcomeTables, type OutcomeTable } from '../../http/support/results.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { plotRow } from '../analyses.js';
import { audit, card, click, question, sees, textbox } from '../browser.js';
import { giveReason } from '../reasons.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { cell, LAPTOP, listing } from '../tables.js';
import { followTodo } from '../todo.js';

setUpStories();

const pain = (unit: string) => ({ type: 'meanSd', unit, direction: 'lower' }) as const;
const DEATH = { type: 'events', direction: 'lower', event: { is: 'unwanted' }, times: ['1 year'] } as const;
const FUNDER: Schemas['QuestionInput'] = { id: 'funder', label: 'Funder', kind: 'text' };
const TRIALS = [
  { authors: 'Abbott', pain: ['3.1', '4.2'], deaths: [5, 10] },
  { authors: 'Berg', pain: ['3.5', '4.1'], deaths: [8, 12] },
];

/** Ada leads and compares. She and Ben extracted both trials alike. */
async function finishedReview(questions: Schemas['QuestionInput'][], { withDeaths = false, strict = false } = {}) {
  const review = await (strict ? Review.blinded(daemon) : Review.create(daemon));
  const [ada, ben] = [await review.member('admin', 'reviewer', 'reconciler'), await review.member('reviewer')];
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await review.addForm({ target: 2 }, questions);
  await body(ada.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await review.addStudies(TRIALS.map(({ authors }) => ({ title: `The trial of ${authors}`, authors, year: 2020 })));
  await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
  for (const [at, trial] of TRIALS.entries()) {
    await body(ada.post(`${review.path}/studies/${review.studies[at]}/retrieval`, { status: 'retrieved' }));
    await body(screening.decide(ada, review.studies[at]!, 'include'));
    const tables: OutcomeTable[] = [
      [{ listed: 'o0', format: 'meanSd' }, ...trial.pain.map((mean) => ({ mean, sd: '1.5', participants: 100 }))],
    ];
    const deaths = trial.deaths.map((events) => ({ events, participants: 100 }));
    if (withDeaths) tables.push([{ outcome: 'Death', listed: 'o1', format: 'events' }, ...deaths]);
    for (const person of [ada, ben]) await complete(review, person, review.studies[at]!, outcomeTables(tables));
  }
  await approve(review);
  await analyseAll(review);
  return { review, ada, ben };
}

async function plots(review: Review): Promise<string[]> {
  const lines = [];
  for (const { id, definition } of (await read(review, '/analyses')).items) {
    const { pooled } = await read(review, `/analyses/${id}/result`);
    lines.push(`${definition.outcomes} ${definition.unit ?? ''} ${pooled?.studyCount} ${pooled?.estimate}`);
  }
  return lines.sort();
}

const findings = async (review: Review): Promise<string[]> =>
  (await read(review, '/checks')).findings.map(({ kind }: Schemas['ReviewFinding']) => kind).sort();

async function effects(review: Review) {
  const csv = await exported(review, 'effects.csv');
  return cells(csv, 'outcome', 'unit', 'better', 'yi', 'vi').sort();
}

async function show(review: Review, person: Caller, path: string) {
  const page = await open(person, `/projects/${review.project}/${path}`);
  await page.setViewportSize(LAPTOP);
  return page;
}

async function addDeath(page: Page) {
  await click(page, 'Add an outcome');
  const added = question(page, 'Outcome 2');
  await added.getByRole('textbox', { name: 'Outcome', exact: true }).fill('Death');
  await added.getByLabel('Usually reported as').selectOption('events');
  await added.getByLabel('Usual time points').fill('1 year');
  await added.getByLabel('This event is').selectOption({ label: 'Unwanted' });
  await card(page, 'Outcomes').getByRole('button', { name: 'Save' }).click();
}

async function changeOutcomes(page: Page) {
  await click(page, 'Edit the outcomes');
  await question(page, 'Outcome 1').getByLabel('Unit or scale').fill('cm');
  await addDeath(page);
  await sees(page.getByRole('alertdialog'), 'Are the numbers of “Pain” in “cm” already?');
  await sees(page.getByRole('alertdialog'), 'The label also changes in the plot');
  await click(page, 'Yes, only the label was wrong');
  await sees(page, 'Edit the outcomes');
}

async function addQuestion(page: Page) {
  await page.getByRole('button', { name: 'Add a question', exact: true }).click();
  await page.keyboard.type('Funder');
  await click(page, 'Review and publish');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('They no longer count').check();
  await sees(dialog, /2 studies are in the plot .* Each leaves all plots/);
  await dialog.getByLabel('asked only for what is new').check();
  await audit(page, 'additions-publish');
  await click(dialog, 'Publish');
  await sees(page, 'Version 3');
}

/** The open study's index, once it is none of those that are `done`. */
async function nextStudy(page: Page, review: Review, place: string, done: number[]): Promise<number> {
  const left = review.studies.filter((_, at) => !done.includes(at));
  await page.waitForURL(new RegExp(`/${place}/.*(${left.join('|')})`));
  const at = review.studies.findIndex((id) => page.url().includes(id));
  await sees(page, `The trial of ${TRIALS[at]!.authors}`);
  await sees(page, /Added to the form: “Death”( and “Funder”)?\./);
  assert.equal(await question(page, 'Pain').count(), 0);
  done.push(at);
  return at;
}

async function answerAdditions(page: Page, review: Review, funder?: string) {
  for (const done: number[] = []; done.length < TRIALS.length;) {
    const { deaths } = TRIALS[await nextStudy(page, review, 'extract', done)]!;
    await sees(page, 'Not handed in');
    assert.equal(await page.getByText('Completed', { exact: true }).count(), 0);
    await page.getByRole('checkbox', { name: 'Death' }).check();
    for (const [at, arm] of ['Drug', 'Placebo'].entries()) {
      await cell(page, `Death, 1 year, ${arm}: Events`).fill(String(deaths[at]));
      await cell(page, `Death, 1 year, ${arm}: n`).fill('100');
    }
    if (funder) await textbox(page, 'Funder').fill(funder);
    if (funder && done.length === 1) await audit(page, 'additions');
    await click(page, 'Complete');
  }
  await click(page, 'Back to the Overview');
}

async function compareAdditions(page: Page, review: Review) {
  await page.getByRole('main').locator('a[href*="/reconcile/"]').first().click();
  for (const done: number[] = []; done.length < TRIALS.length;) {
    await nextStudy(page, review, 'reconcile', done);
    await question(page, 'Funder')
      .getByRole('button', { name: /A charity/ })
      .click();
    if (done.length === 1) await audit(page, 'additions-compare');
    await click(page, 'Finalise');
  }
  await sees(page, 'No extractions are waiting');
}

story('after late changes, the to-do list leads to the numbers of a review that began with them', async () => {
  const { review, ada, ben } = await finishedReview(listing({ Pain: pain('mm') }));
  assert.deepEqual(await findings(review), []);
  const relabelled = (await plots(review)).map((line) => line.replace('mm', 'cm'));
  await changeOutcomes(await show(review, ada, 'protocol'));
  await addQuestion(await show(review, ada, `forms/${review.form}`));
  assert.deepEqual(await plots(review), relabelled);

  const [adas, bens] = [await show(review, ada, 'overview'), await show(review, ben, 'overview')];
  const done = await followTodo([adas, bens], {
    async additions(page) {
      await answerAdditions(page, review, page === adas ? 'A charity' : 'Industry');
      assert.deepEqual(await plots(review), relabelled);
    },
    comparisons: (page) => compareAdditions(page, review),
  });
  assert.deepEqual(done, ['additions', 'additions', 'comparisons']);
  assert.deepEqual(await findings(review), []);

  const questions = [...listing({ Pain: pain('cm'), Death: { ...DEATH, times: [...DEATH.times] } }), FUNDER];
  const { review: direct } = await finishedReview(questions, { withDeaths: true });
  assert.deepEqual(await effects(review), await effects(direct));
  assert.deepEqual(await plots(await analyseAll(review)), await plots(direct));
});

const LATE = ['Funded', 'Masked', 'Registered'].map(
  (label) => ({ id: label.toLowerCase(), label, kind: 'boolean' }) as const,
);

async function loadFunded(review: Review, reviewer: Caller) {
  const external = await External.ofForm(review);
  await external.load(['studyId,funded', `${review.studies[0]},yes`], `reviewer=${reviewer.id}`);
  assert.equal((await external.adopt()).completedSessions, 1);
}

story('a reviewer completes the additions that a load left open, without typing anything', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  await republish(review, [...CHARTED, ...LATE.slice(0, 2)], {
    policy: { completed: 'keepCounted', askAdditions: true },
  });
  await loadFunded(review, reviewer);
  const page = await show(review, reviewer, `additions/${review.stage}`);
  await sees(page, 'Added to the form: “Funded” and “Masked”.');
  await click(page, 'Complete');
  await sees(page, 'You have nothing more to add');
});

story('the next additions also ask for a question that a load left open', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  const policy = { completed: 'keepCounted', askAdditions: true } as const;
  await republish(review, [...CHARTED, ...LATE.slice(0, 2)], { policy });
  await loadFunded(review, reviewer);
  await republish(review, [...CHARTED, ...LATE], { policy });
  const page = await show(review, reviewer, `extract/${review.stage}/${review.studies[0]}`);
  await sees(page, 'Added to the form: “Funded”, “Masked” and “Registered”.');
  await question(page, 'Masked').waitFor();
  assert.equal(await question(page, 'Country').count(), 0);
});

story('the reconciler’s additions also show a question that a load left open', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ design: 'trial' }]);
  await republish(review, [...CHARTED, ...LATE.slice(0, 2)], { policy: { completed: 'keepCounted' } });
  await loadFunded(review, reviewer);
  await approve(review);
  await republish(review, [...CHARTED, ...LATE], { policy: { completed: 'keepCounted', askAdditions: true } });
  const { versionId: baseVersion } = await body(reviewer.get(review.session()));
  await body(
    reviewer.post(`${review.session()}/complete`, review.body({ masked: true }, { baseVersion, formVersion: 3 })),
  );
  const page = await show(review, review.admin, `reconcile/${review.stage}/${review.studies[0]}`);
  await sees(page, 'Added to the form: “Funded”, “Masked” and “Registered”.');
  await question(page, 'Masked').waitFor();
  assert.equal(await question(page, 'Country').count(), 0);
});

async function askCountryOnlyOfTrials(review: Review, design = {}) {
  const parent = { questionId: 'design', anyOf: ['trial'] };
  const changes: Record<string, object> = { country: { parent }, design };
  const questions = CHARTED.map((each) => ({ ...each, ...changes[each.id] }));
  await republish(review, [...questions, LATE[0]!], { policy: { completed: 'keepCounted', askAdditions: true } });
}

story('an answer under a new condition is kept by answering the question that decides it', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ country: 'Norway' }]);
  await askCountryOnlyOfTrials(review);
  const page = await show(review, reviewer, `additions/${review.stage}`);
  await sees(page, 'Added to the form: “Funded”. 1 earlier question is now asked under another condition.');
  await sees(page, 'Answer “Design” first. That decides whether these answers still apply.');
  await audit(page, 'additions-undecided');
  await click(page, 'Complete');
  await sees(page, 'Answer “Design”, or remove the answers that depend on it.');
  await page.getByRole('button', { name: 'Remove them' }).click();
  await sees(page.getByRole('alertdialog'), 'Remove these answers without answering “Design”?');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByLabel('Cohort', { exact: true }).check();
  await click(page, 'Complete');
  await sees(page, /^Remove the answers that no longer apply\. They are listed at the end of the form\.$/);
  await page.getByRole('button', { name: 'Remove them' }).click();
  await sees(page.getByRole('alertdialog'), 'Remove 1 answer? Changing an earlier choice will not undo this.');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByLabel('Trial', { exact: true }).check();
  await click(page, 'Complete');
  await sees(page, 'You have nothing more to add');
  const { answers }: Schemas['SessionView'] = await body(reviewer.get(review.session()));
  assert.deepEqual(answers.map(({ question }) => question).sort(), ['country', 'design']);
});

story('answers that wait for a required question are not offered for removal', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ country: 'Norway' }]);
  await askCountryOnlyOfTrials(review, { required: true });
  const page = await show(review, reviewer, `additions/${review.stage}`);
  await sees(page, 'Answer “Design” first. That decides whether these answers still apply.');
  await click(page, 'Complete');
  await sees(page, /^Answer “Design” first\.$/);
  assert.equal(await page.getByRole('button', { name: 'Remove them' }).count(), 0);
});

story('Finalise asks before it drops an answer whose condition is unanswered', async () => {
  const { review, reviewer } = await Charted.of(daemon, [{ country: 'Norway' }]);
  await askCountryOnlyOfTrials(review);
  await operate(review, `members/${reviewer.id}/release`, {});
  const page = await show(review, review.admin, `reconcile/${review.stage}/${review.studies[0]}`);
  await page.getByRole('button', { name: 'Finalise', exact: true }).click();
  await sees(page.getByRole('alertdialog'), 'Without an answer to “Design”, 1 answer will be removed.');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByLabel('Trial', { exact: true }).check();
  await click(page, 'Finalise');
  await page.waitForURL(/comparisons/);
  const gold: Schemas['GoldView'] = await body(review.admin.get(`${taskPath(review)}/gold`));
  assert.deepEqual(gold.answers.map(({ question }) => question).sort(), ['country', 'design']);
});

story('Finalise also asks before it drops such an answer on which the reviewers differ', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, CHARTED);
  await review.addStudies([{ title: 'A trial' }]);
  const pair = [await review.member('reviewer'), await review.member('reviewer')];
  for (const [at, person] of pair.entries())
    await body(person.post(`${review.session()}/complete`, review.body({ country: ['Norway', 'Sweden'][at]! })));
  await askCountryOnlyOfTrials(review);
  for (const { id } of pair) await operate(review, `members/${id}/release`, {});
  const page = await show(review, review.admin, `reconcile/${review.stage}/${review.studies[0]}`);
  await page.getByRole('button', { name: 'Finalise', exact: true }).click();
  await sees(page.getByRole('alertdialog'), 'Without an answer to “Design”, 1 answer will be removed.');
  await sees(page.getByRole('alertdialog'), 'Country: the reviewers differ');
});

story('after a late outcome, an old number is corrected at once, and agreeing additions take one step', async () => {
  const { review, ada, ben } = await finishedReview(listing({ Pain: pain('mm') }), { strict: true });
  const [{ id: plot }] = (await read(review, '/analyses')).items;
  const page = await show(review, ada, 'protocol');
  const go = (path: string) => page.goto(page.url().replace(/#.*/, `#/projects/${review.project}/${path}`));
  await click(page, 'Edit the outcomes');
  await addDeath(page);
  await sees(page, 'Edit the outcomes');
  await settled(review);
  await answerAdditions(await show(review, ben, `additions/${review.stage}`), review);
  await go('overview');
  await sees(page.locator('.funnel > li').last(), /2 of 2\s*2 finalised/);

  await go(`analyses/${plot}`);
  await plotRow(page, 'Abbott').getByText('3.1', { exact: true }).click();
  await click(question(page, 'Source of the number'), 'Change');
  await page.locator('input:focus').waitFor();
  assert.equal(await page.getByText('Death').count(), 0, 'the colleague’s additions stay hidden');
  await page.keyboard.type('2.2');
  await click(page, 'Finalise');
  await giveReason(page);
  await plotRow(page, 'Abbott', '−2.00').waitFor();

  await go(`additions/${review.stage}`);
  await answerAdditions(page, review);
  await go('comparisons');
  await click(page, 'Finalise all that agree');
  await sees(page, 'Finalised 2 studies; 0 with differences, 0 skipped.');
  const rows = cells(await exported(review, 'effects.csv'), 'outcome', 'm1i').sort();
  assert.deepEqual(rows, ['Death|', 'Death|', 'Pain|2.2', 'Pain|3.5']);
  assert.deepEqual((await body(ada.get(`${review.path}/disclosures`))).items, []);
});

story('when one of a pair has left, the overview says that nobody can do the work, and what helps', async () => {
  const { review, ada, ben } = await finishedReview(listing({ Pain: pain('mm') }));
  await review.addStudies([{ title: 'A third trial' }]);
  await complete(review, ada, review.studies.at(-1)!, outcomeTables([]));
  await body(ada.post(`${review.path}/members`, { investigatorId: ben.id, roles: [] }));
  const page = await show(review, ada, 'overview');
  await sees(page, '1 study to extract, and no member can do that. Invite another reviewer, or change the team size');
  assert.equal(await page.getByText('For others').count(), 0);
  await audit(page, 'nobody');
});

story('the lead stops waiting for a reviewer who stays in another role, and is told what that means', async () => {
  const questions = listing({ Pain: pain('mm') });
  const { review, ada, ben } = await finishedReview(questions);
  await republish(review, [...questions, FUNDER], { policy: { completed: 'keepCounted', askAdditions: true } });
  await body(ada.post(`${review.path}/members`, { investigatorId: ben.id, roles: ['reconciler'] }));
  const page = await show(review, ada, 'overview');
  await page.getByRole('link', { name: 'Pass on their forms' }).click();
  await sees(page.getByRole('dialog'), 'what was added to 2 completed forms');
  await audit(page, 'additions-leaving');
  await click(page, 'Pass on the forms');
  await sees(page, 'Their finished work stays');
  const members: Schemas['MemberView'][] = (await read(review, '/members')).items;
  assert.deepEqual(members.find(({ investigatorId }) => investigatorId === ben.id)!.roles, ['reconciler']);
});

story('declining the question about a unit changes nothing', async () => {
  const { review, ada } = await finishedReview(listing({ Pain: pain('mm') }));
  const before = await effects(review);
  const page = await show(review, ada, 'protocol');
  await click(page, 'Edit the outcomes');
  await question(page, 'Outcome 1').getByLabel('Unit or scale').fill('cm');
  await card(page, 'Outcomes').getByRole('button', { name: 'Save' }).click();
  await click(page.getByRole('alertdialog'), 'Cancel');
  await page.getByRole('alertdialog').waitFor({ state: 'detached' });
  assert.equal(await question(page, 'Outcome 1').getByLabel('Unit or scale').inputValue(), 'cm');
  assert.deepEqual(await effects(review), before);
});

story('rewording a subgroup says that it is a new one before anything is published', async () => {
  const { review, ada } = await finishedReview(listing({ Pain: { ...pain('mm'), subgroups: ['Children'] } }));
  const version = async () => (await read(review, `/forms/${review.form}`)).publishedVersionId;
  const before = await version();
  const page = await show(review, ada, 'protocol');
  await click(page, 'Edit the outcomes');
  await question(page, 'Outcome 1').getByText('Subgroups (1)').click();
  await page.getByLabel('Subgroups, one on each line').fill('Under 18');
  await card(page, 'Outcomes').getByRole('button', { name: 'Save' }).click();
  await sees(page.getByRole('alertdialog'), 'Pain: “Under 18”.');
  await sees(page.getByRole('alertdialog'), 'The reviewers of extracted studies will be asked');
  assert.equal(await version(), before);
  await click(page, 'Add the subgroups');
  await sees(page, 'Edit the outcomes');
  assert.notEqual(await version(), before);
});

story('an extracted study shows the unit and the subgroups that were published since', async () => {
  const { review, ben } = await finishedReview(listing({ Pain: pain('mm') }));
  await republish(review, listing({ Pain: { ...pain('cm'), subgroups: ['Children'] } }), { correctedUnits: ['o0'] });
  const page = await show(review, ben, `extract/${review.stage}/${review.studies[0]}`);
  await sees(question(page, 'Pain'), 'cm, lower is better');
  await click(page, '+ Children');
  await cell(page, 'Pain, 1 year, Children, Drug: Mean').waitFor();
});

story('removing a study names the plot that it leaves', async () => {
  const { review, ada } = await finishedReview(listing({ Pain: pain('mm') }));
  const page = await show(review, ada, `studies/${review.studies[0]}`);
  await click(page, 'More for this study › Remove');
  await sees(page.getByRole('dialog'), /This study is in the plot “Pain.*Removing it changes/);
});
