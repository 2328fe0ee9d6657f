// Final answers stay in the results until somebody replaces them, whatever happens to the form or the team.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { Caller, type Schemas } from '../../http/support/caller.js';
import { approve, taskPath } from '../../http/support/gold.js';
import { analyseAll } from '../../http/support/grade.js';
import { operate } from '../../http/support/merging.js';
import { read, republish, settled } from '../../http/support/publishing.js';
import { complete, outcomeTables, type OutcomeTable } from '../../http/support/results.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { pooled } from '../analyses.js';
import { audit, card, click, clickMore, question, sees } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { studyTab } from '../study_page.js';
import { cell, LAPTOP, listing } from '../tables.js';
import { todoItem, todoKinds } from '../todo.js';

setUpStories();

const HARM: Schemas['QuestionOption']['outcome'] = {
  type: 'events',
  direction: 'lower',
  event: { is: 'unwanted' },
  times: ['1 year'],
};
const TRIALS = [
  { authors: 'Abbott', deaths: [10, 20], bleeds: [4, 2] },
  { authors: 'Berg', deaths: [30, 30], bleeds: [6, 5] },
];
const funding = (...ids: string[]): Schemas['QuestionInput'] => ({
  id: 'funding',
  label: 'Funding',
  kind: 'choice',
  required: true,
  options: ids.map((id) => ({ id, label: id })),
});

const table = (outcome: string, listed: string, counts: number[]): OutcomeTable => [
  { outcome, listed, format: 'events' },
  ...counts.map((events) => ({ events, participants: 100 })),
];

async function named(review: Review, name: string, ...roles: Schemas['Role'][]): Promise<Caller> {
  const person = await review.member(...roles);
  await body(person.ask('PUT', '/v1/me', { body: { name } }));
  return person;
}

/** Ada leads and compares. Each member of the team extracted both trials alike, and the answers are final. */
async function finishedReview({ target = 2, withBleeding = false } = {}) {
  const review = await Review.create(daemon, 'Aspirin after a stroke');
  const ada = await named(review, 'Ada', 'admin', 'reviewer', 'reconciler');
  const team = target === 1 ? [ada] : [ada, await named(review, 'Ben', 'reviewer')];
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const outcomes = listing({ Death: HARM, ...(withBleeding && { Bleeding: HARM }) });
  await review.addForm({ target }, [...outcomes, funding('Charity', 'State')]);
  await body(ada.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await review.addStudies(TRIALS.map(({ authors }) => ({ title: `The trial of ${authors}`, authors, year: 2020 })));
  await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
  for (const [at, { deaths, bleeds }] of TRIALS.entries()) {
    const study = review.studies[at]!;
    await body(ada.post(`${review.path}/studies/${study}/retrieval`, { status: 'retrieved' }));
    await body(screening.decide(ada, study, 'include'));
    const tables = [table('Death', 'o0', deaths), ...(withBleeding ? [table('Bleeding', 'o1', bleeds)] : [])];
    for (const person of team) await complete(review, person, study, outcomeTables(tables, { funding: 'Charity' }));
  }
  await approve(review);
  await analyseAll(review);
  const analyses: Schemas['AnalysisList'] = await read(review, '/analyses');
  const plot = analyses.items.find(({ definition }) => definition.name.includes('Death'))!.id;
  return { review, ada, ben: team[1]!, plot };
}

async function show(review: Review, person: Caller, path: string) {
  const page = await open(person, `/projects/${review.project}/${path}`);
  await page.setViewportSize(LAPTOP);
  return page;
}

const go = (page: Page, path: string) => page.goto(page.url().replace(/(#\/projects\/[^/]+).*/, `$1/${path}`));

const totalOf = async (review: Review, plot: string): Promise<string> =>
  (await read(review, `/analyses/${plot}/result`)).pooled.estimate;

story('a lone reviewer’s correction marks its row, and moves the total when she finalises it there', async () => {
  const { review, ada, plot } = await finishedReview({ target: 1 });
  const before = await totalOf(review, plot);
  const page = await show(review, ada, `extract/${review.stage}/${review.studies[0]}`);
  await cell(page, 'Death, 1 year, Drug: Events').fill('20');
  await click(page, 'Complete');
  await sees(page, 'Still to finalise: 1 study');
  await go(page, 'overview');
  await sees(page.getByRole('region', { name: 'Main result' }), 'Abbott 2020 is disputed');
  await audit(page, 'disputed-overview');
  await go(page, `analyses/${plot}`);
  await sees(page.locator('.plot'), 'A final answer is disputed');
  await page.getByRole('link', { name: 'Compare Abbott 2020' }).waitFor();
  await audit(page, 'disputed-plot');
  await click(page, 'Table');
  await page.getByRole('row', { name: /Abbott 2020 Disputed/ }).waitFor();
  assert.equal(await page.getByRole('row', { name: /Disputed/ }).count(), 1);
  assert.equal(await totalOf(review, plot), before);
  await click(page, 'Finalise all');
  await pooled(page, '1.00 (');
  assert.equal(await page.getByText(/disputed/i).count(), 0);

  await go(page, `extract/${review.stage}/${review.studies[0]}`);
  await cell(page, 'Death, 1 year, Drug: Events').fill('10');
  await click(page, 'Complete');
  await sees(page, 'Still to finalise: 1 study');
  await go(page, 'overview');
  await click(page, 'Finalise all');
  await pooled(page, '0.75 (');
});

story('somebody who imported her results alone can also finalise beside the mark', async () => {
  const ada = new Caller(daemon, 'evidenced:create-project');
  const text = [
    'Study,Outcome,Arm,Events,N',
    ...TRIALS.flatMap(({ authors, deaths }) =>
      ['Drug', 'Placebo'].map((arm, at) => `${authors} 2020,Death,${arm},${deaths[at]},100`),
    ),
  ].join('\n');
  const file = { text, headers: { 'Content-Type': 'text/csv' } };
  const answers = encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]));
  const { id } = await body(ada.ask('POST', `/v1/project-imports?answers=${answers}`, file));
  const review = Review.of(daemon, ada, id);
  const stage = (await read(review, '/stages')).items.find(({ formId }: Schemas['StageView']) => formId).id;
  const [{ id: plot }] = (await read(review, '/analyses')).items;
  const [{ studyId }] = (await read(review, `/analyses/${plot}/result`)).rows;
  const page = await show(review, ada, `extract/${stage}/${studyId}`);
  await page.locator('td input[aria-label=Events]').first().fill('20');
  await click(page, 'Complete');
  await sees(page, 'Still to finalise: 1 study');
  await go(page, `analyses/${plot}`);
  await click(page, 'Finalise all that agree');
  await pooled(page, '1.00 (');
});

story('a form opens in its newest version, and takes a merged option there', async () => {
  const { review, ada } = await finishedReview({ target: 1 });
  await republish(review, [...listing({ Death: HARM }), funding('Public', 'Industry')], {
    policy: { completed: 'needsUpdating' },
    optionMappings: ['Charity', 'State'].map((from) => ({ questionId: 'funding', from, to: 'Public' })),
  });
  const page = await show(review, ada, `extract/${review.stage}/${review.studies[0]}`);
  await sees(page, 'The form has a newer version');
  await click(page, 'Use the newer values');
  await page.getByRole('radio', { name: 'Public', checked: true }).waitFor();
  await click(page, 'Complete');
  await page.waitForURL(/\/next\//);
  const { formVersion, state }: Schemas['SessionView'] = await body(ada.get(review.session()));
  assert.deepEqual([formVersion, state], [2, 'completed']);
});

async function addBleeding(page: Page) {
  await go(page, 'protocol');
  await click(page, 'Edit the outcomes');
  await click(page, 'Add an outcome');
  const added = question(page, 'Outcome 2');
  await added.getByRole('textbox', { name: 'Outcome', exact: true }).fill('Bleeding');
  await added.getByLabel('Usually reported as').selectOption('events');
  await added.getByLabel('Usual time points').fill('1 year');
  await added.getByLabel('This event is').selectOption({ label: 'Unwanted' });
  await card(page, 'Outcomes').getByRole('button', { name: 'Save' }).click();
  await sees(page, 'Edit the outcomes');
}

async function enterBleeding(page: Page, counts: number[]) {
  await page.getByRole('checkbox', { name: 'Bleeding' }).check();
  for (const [at, arm] of ['Drug', 'Placebo'].entries()) {
    await cell(page, `Bleeding, 1 year, ${arm}: Events`).fill(String(counts[at]));
    await cell(page, `Bleeding, 1 year, ${arm}: n`).fill('100');
  }
}

/** Follows the to-do through both trials, in whichever order they come. */
async function answerAdditions(page: Page, review: Review, afterEach: () => Promise<void>) {
  assert.deepEqual(await todoKinds(page), ['additions']);
  await sees(todoItem(page, 'additions'), '2 studies with additions to answer');
  await todoItem(page, 'additions').getByRole('link').click();
  for (const left = new Set(review.studies); left.size > 0;) {
    await page.waitForURL(new RegExp(`/extract/.*(${[...left].join('|')})`));
    const at = review.studies.findIndex((id) => page.url().includes(id));
    left.delete(review.studies[at]!);
    await sees(page, `The trial of ${TRIALS[at]!.authors}`);
    await sees(page, 'Added to the form: “Bleeding”.');
    assert.equal(await question(page, 'Funding').count(), 0);
    await enterBleeding(page, TRIALS[at]!.bleeds);
    await page.getByRole('button', { name: 'Complete' }).click();
    await page.waitForURL(({ hash }) => !hash.includes(review.studies[at]!));
    await afterEach();
  }
  await sees(page, 'You have nothing more to add');
}

story('a pair adds an outcome, one of them leaves, and a successor finishes it without moving the result', async () => {
  const { review, ada, plot } = await finishedReview();
  const dee = await named(review, 'Dee', 'reviewer');
  const total = await totalOf(review, plot);
  async function nothingMoved() {
    await settled(review);
    const { pooled, rows }: Schemas['AnalysisResult'] = await read(review, `/analyses/${plot}/result`);
    assert.deepEqual([pooled?.estimate, ...rows.map(({ disputed }) => Boolean(disputed))], [total, false, false]);
    const { steps }: Schemas['Overview'] = await read(review, '/overview?complete=true');
    assert.equal(steps.find(({ kind }) => kind === 'extraction')!.done, 2);
  }

  const adas = await show(review, ada, 'overview');
  await addBleeding(adas);
  await nothingMoved();
  await go(adas, 'team');
  await clickMore(adas.getByRole('listitem').filter({ hasText: 'Ben' }), 'Leaves the review');
  await sees(adas.getByRole('dialog'), 'A successor is asked only for what was added');
  await adas.getByLabel('Successor').selectOption({ label: 'Dee' });
  await audit(adas, 'successor-dialog');
  await click(adas, 'Remove and pass on the rest');
  await sees(adas, 'Their finished work stays');
  await nothingMoved();

  const dees = await show(review, dee, 'inbox');
  await sees(dees, 'You take over from a colleague');
  await go(dees, 'my-forms');
  await dees.getByText('Additions to answer').nth(1).waitFor();
  await click(dees, 'The trial of Abbott');
  await sees(dees, 'As a colleague’s successor, you are asked only for that.');
  await dees.getByRole('checkbox', { name: 'Bleeding' }).check();
  await cell(dees, 'Bleeding, 1 year, Placebo: Events').waitFor();
  await audit(dees, 'successor-form');
  await click(dees, 'Discard');
  await dees.getByRole('checkbox', { name: 'Bleeding', checked: false }).waitFor();
  await answerAdditions(dees, review, nothingMoved);
  await answerAdditions(adas, review, nothingMoved);

  await go(adas, `reconcile/${review.stage}/${review.studies[0]}`);
  await sees(adas, 'No differences left');
  await click(adas, 'Show the whole form');
  await sees(question(adas, 'Funding'), /Reviewers agree\. Not asked: Dee$/);
  await click(adas, 'Leave for later');
  await click(adas, 'Finalise all that agree');
  await sees(adas, 'Finalised 2 studies; 0 with differences, 0 skipped.');
  await nothingMoved();
  const bleeding: Schemas['AnalysisList'] = await read(await analyseAll(review), '/analyses');
  const { id } = bleeding.items.find(({ definition }) => definition.name.includes('Bleeding'))!;
  assert.equal((await read(review, `/analyses/${id}/result`)).pooled.studyCount, 2);
  assert.deepEqual(await todoKinds(dees), []);
});

/** Bleeding was added, and Dee succeeds Ben. */
async function succeededReview() {
  const { review, ada, ben } = await finishedReview();
  const dee = await named(review, 'Dee', 'reviewer');
  await republish(review, [...listing({ Death: HARM, Bleeding: HARM }), funding('Charity', 'State')], {
    policy: { completed: 'keepCounted', askAdditions: true },
  });
  await operate(review, `members/${ben.id}/release`, { successorId: dee.id });
  return { review, ada, dee };
}

story('a comparison says who was not asked, and offers only the answers of the others', async () => {
  const { review, ada, dee } = await succeededReview();
  const path = `extract/${review.stage}/${review.studies[0]}`;
  const [adas, dees] = [await show(review, ada, path), await show(review, dee, path)];
  await enterBleeding(dees, [5, 2]);
  await enterBleeding(adas, [4, 2]);
  await click(adas, 'Show the whole form');
  await cell(adas, 'Death, 1 year, Drug: Events').fill('15');
  for (const page of [dees, adas]) {
    await click(page, 'Complete');
    await sees(page, 'The trial of Berg');
  }
  await go(adas, `reconcile/${review.stage}/${review.studies[0]}`);
  await sees(adas, '2 differences left');
  for (const outcome of ['Death', 'Bleeding']) {
    const row = adas.locator('.difference', { hasText: outcome });
    await sees(row, 'Not asked');
    assert.equal(await row.locator('button.candidate').count(), 2);
  }
  await audit(adas, 'not-asked');
});

story('a comparison of additions also shows a corrected number that Finalise would take', async () => {
  const { review, ada } = await finishedReview({ target: 1 });
  await republish(review, [...listing({ Death: HARM, Bleeding: HARM }), funding('Charity', 'State')], {
    policy: { completed: 'keepCounted', askAdditions: true },
  });
  const page = await show(review, ada, `extract/${review.stage}/${review.studies[0]}`);
  await click(page, 'Show the whole form');
  await cell(page, 'Death, 1 year, Drug: Events').fill('15');
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, 'The trial of Berg');
  await go(page, `reconcile/${review.stage}/${review.studies[0]}`);
  await sees(page, 'Finalise also changes 1 final answer,');
  assert.equal(await cell(page, 'Death, 1 year, Drug: Events').inputValue(), '15');
});

story('a successor completes a study that lacks the outcome without typing, and that is no difference', async () => {
  const { review, ada, dee } = await succeededReview();
  for (const person of [dee, ada]) {
    const page = await show(review, person, `extract/${review.stage}/${review.studies[0]}`);
    await page.getByRole('button', { name: 'Complete' }).click();
    await sees(page, 'The trial of Berg');
  }
  await body(ada.post(`${taskPath(review)}/task/start`, {}));
  const { rows }: Schemas['ComparisonView'] = await body(ada.get(`${taskPath(review)}/task`));
  assert.deepEqual([...new Set(rows.map(({ agreed }) => agreed))], [true]);
});

story('a successor is told when the addition was removed again, and her empty form is no difference', async () => {
  const { review, ada, dee } = await succeededReview();
  await republish(review, [...listing({ Death: HARM }), funding('Charity', 'State')], {
    policy: { completed: 'keepCounted' },
  });
  for (const person of [dee, ada]) {
    const page = await show(review, person, `extract/${review.stage}/${review.studies[0]}`);
    await sees(page, 'has been removed again. You need enter nothing');
    await click(page, 'Complete');
    await sees(page, 'The trial of Berg');
  }
  assert.deepEqual(await approve(review), { approved: 1, differing: 0, skipped: 0 });
});

story('answers to a removed question and outcome block no Complete, and their final answers stay', async () => {
  const { review, ada } = await finishedReview({ target: 1, withBleeding: true });
  await republish(review, [...listing({ Death: HARM }), { id: 'country', label: 'Country', kind: 'text' }], {
    policy: { completed: 'keepCounted', askAdditions: true },
  });
  const page = await show(review, ada, `extract/${review.stage}/${review.studies[0]}`);
  await sees(page, 'Complete leaves your answers to them out');
  await sees(page, 'Funding: Charity');
  await page.getByRole('textbox', { name: 'Country' }).fill('Norway');
  await click(page, 'Show the whole form');
  await sees(question(page, 'Bleeding'), 'no longer on the review’s list');
  await question(page, 'Bleeding').scrollIntoViewIfNeeded();
  await audit(page, 'removed-answers');
  await page.getByRole('button', { name: 'Complete' }).click();
  await sees(page, 'The trial of Berg');

  await go(page, `reconcile/${review.stage}/${review.studies[0]}`);
  await page.getByRole('button', { name: 'Finalise', exact: true }).click();
  await page.waitForURL(/comparisons/);
  assert.equal((await body(ada.get(`${taskPath(review)}/gold`))).formVersion, 2);
  await go(page, `studies/${review.studies[0]}`);
  await studyTab(page, 'Answers');
  await sees(page, 'Norway');
  await sees(page, 'Funding (removed from the form): Charity');
  await sees(page, 'Bleeding (removed from the form)');
  await audit(page, 'retained-answers');
  await click(page, 'Show your saved answers');
  await page.getByText('Bleeding (removed from the form)').nth(1).waitFor();
});
