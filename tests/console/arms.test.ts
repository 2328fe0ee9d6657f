// Arms in a comparison, impossible numbers at Finalise, and the claim on a comparison.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page, Route } from 'playwright-core';
import { ComparedArms } from '../../web/src/pages/conflicts/compared-arms.js';
import { suggestPairs } from '../../web/src/pages/conflicts/resolution-pairs.js';
import type { Caller } from '../http/support/caller.js';
import { approve, taskPath } from '../http/support/gold.js';
import { treeOf } from '../http/support/meaning.js';
import { complete, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { audit, click, closeTab, sees } from './browser.js';
import { pairAs } from './comparisons.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { OUTCOMES } from './templates.js';

setUpStories();

const NESTED: any[] = [
  { id: 'arm', kind: 'unit', measures: 'arm' },
  { id: 'control', kind: 'boolean', unit: 'arm', measures: 'control' },
  { id: 'events', kind: 'integer', unit: 'arm', measures: 'events' },
  { id: 'n', kind: 'integer', unit: 'arm', measures: 'participants' },
];

/** Arms that nothing has lined up, each written as its reviewer, name, events and n. "Placebo" and "Sham" are marked. */
const rowsOf = (...arms: string[]): any[] =>
  arms.flatMap((element) => {
    const [candidate, arm, events, n] = element.split(' ');
    const answers = { arm, control: ['Placebo', 'Sham'].includes(arm!), events: Number(events), n: Number(n) };
    const path = [{ question: 'arm', element }];
    return Object.entries(answers).map(([question, value]) => ({ question, path, values: [{ candidate, value }] }));
  });

test('a control is never offered for a treatment, and swapped numbers are noticed', () => {
  const cases: [arms: string[], offered: string[], swaps: number][] = [
    [['A Drug 5 50', 'A Placebo 9 48', 'B Pill 5 50', 'B Sham 9 48'], ['Drug Pill', 'Placebo Sham'], 0],
    [['A Drug 5 50', 'A Placebo 9 48', 'B Pill 9 48', 'B Sham 5 50'], ['Drug Pill', 'Placebo Sham'], 1],
    [['A Drug 5 50', 'A Placebo 5 50', 'B Pill 5 50', 'B Sham 5 50'], ['Drug Pill', 'Placebo Sham'], 0],
    [['A Drug 5 50', 'B Sham 5 50'], [], 0],
  ];
  for (const [arms, offered, swaps] of cases) {
    const rows = rowsOf(...arms);
    const names = suggestPairs(rows, NESTED).map((pair) => pair.map(({ values }) => values[0]!.value).sort());
    assert.deepEqual(names.map((pair) => pair.join(' ')).sort(), offered);
    assert.equal(new ComparedArms(NESTED, rows).swaps().length, swaps);
  }
});

const extraction = (arms: string[], ...rows: Tree[]): Tree =>
  treeOf({ arms, tables: [{ outcome: { outcome: 'Death', listed: 'other', format: 'events' }, rows }] });
const counted = (events: number, participants = 50): Tree => ({ events, participants });
const USUAL = () => extraction(['Drug', 'Placebo'], counted(5), counted(9));

/** Ada and Ben, who may both compare, have extracted each study. */
async function pairOf(...studies: [ada: Tree, ben: Tree][]) {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, OUTCOMES.definition.questions);
  await review.addStudies(studies.map((_, at) => ({ title: `Trial ${at + 1}` })));
  await body(review.admin.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  const people: Caller[] = [];
  for (const [who, name] of ['Ada', 'Ben'].entries()) {
    people.push(await review.member('reviewer', 'reconciler'));
    await body(people[who]!.ask('PUT', '/v1/me', { body: { name } }));
    for (const [at, trees] of studies.entries()) await complete(review, people[who]!, review.studies[at]!, trees[who]!);
  }
  const show = (person: Caller, at = 0) =>
    open(person, `/projects/${review.project}/reconcile/${review.stage}/${review.studies[at]}`);
  return { review, ada: people[0]!, ben: people[1]!, show };
}

async function finalValues(review: Review, person: Caller, wanted: string): Promise<unknown[]> {
  const { answers } = await body(person.get(`${taskPath(review)}/gold`));
  return answers.flatMap(({ question, value }: any) => (question === wanted ? value : [])).sort();
}

const take = (page: Page, text: string) =>
  page
    .locator('.undecided > button.candidate', { has: page.getByText(text, { exact: true }) })
    .first()
    .click();

story('swapped numbers under other names are differences, with a hint', async () => {
  const { review, ada, show } = await pairOf([USUAL(), extraction(['Treatment', 'Control'], counted(9), counted(5))]);
  const page = await show(ada);
  await sees(page, 'The arms may be swapped: your “Drug” has the numbers of Ben’s “Control”');
  const marked = page.locator('.candidate', { hasText: 'Marked as the control' }).locator('b');
  assert.deepEqual(await marked.allInnerTexts(), ['Placebo', 'Control']);
  await sees(page, '1 year · Control or Placebo · Events');
  await audit(page, 'swapped-arms');
  await pairAs(page, 'Drug');
  await page.locator('.difference.pairing').waitFor({ state: 'detached' });
  await take(page, 'Placebo');
  await sees(page, '2 differences left');
  await sees(page, 'The arms may be swapped');
  for (let left = 2; left > 0; left--) await page.locator('.undecided > button.candidate').first().click();
  await click(page, 'Finalise › See the results');
  assert.deepEqual(await finalValues(review, ada, 'events'), [5, 9]);
});

story('a renamed arm of a finalised study is one difference', async () => {
  const { review, ada, show } = await pairOf([USUAL(), USUAL()]);
  await approve(review);
  const session = await body(ada.get(review.session()));
  const { question, path, revision } = session.answers.find(({ value }: any) => value === 'Drug');
  const answers = [{ question, path, value: 'Drug 10 mg', baseRevision: revision }];
  await body(ada.post(`${review.session()}/complete`, review.body({}, { answers, baseVersion: session.versionId })));
  const page = await show(ada);
  await sees(page, '1 difference left');
  await audit(page, 'renamed-arm');
  await take(page, 'Drug 10 mg');
  await sees(page, 'No differences left');
});

story('Finalise refuses 10 events of 8 at the field, and asks about another impossible number', async () => {
  const tooMany = () => extraction(['Drug', 'Placebo'], counted(10, 8), counted(9));
  const mean = (ciLower: string): Tree => ({ mean: '5', ciLower, ciUpper: '9', participants: 50 });
  const outside = () =>
    treeOf({
      arms: ['Drug', 'Placebo'],
      tables: [{ outcome: { outcome: 'Pain', listed: 'other', format: 'meanCi' }, rows: [mean('6'), mean('1')] }],
    });
  const { ada, show } = await pairOf([tooMany(), tooMany()], [outside(), outside()]);
  const page = await show(ada);
  await page.getByRole('button', { name: 'Finalise', exact: true }).click();
  await sees(page.getByRole('table'), 'There are more events than participants. Correct a number');
  await audit(page, 'too-many-events');

  const other = await show(ada, 1);
  await other.getByRole('button', { name: 'Finalise', exact: true }).click();
  await sees(other.getByRole('alertdialog'), '1 number cannot be right');
  await sees(other.getByRole('alertdialog'), 'This is outside its confidence interval.');
});

story('a comparison names who holds it, and is free once she leaves it or closes her tab', async () => {
  const { review, ada, ben, show } = await pairOf([USUAL(), USUAL()], [USUAL(), USUAL()]);
  const released = (page: Page) => page.waitForResponse(/\/task\/release$/);
  const adas = await show(ada);
  await adas.getByRole('button', { name: 'Finalise', exact: true }).click();
  await sees(adas, 'Trial 2');
  await sees(adas, 'No differences left');
  const bens = await show(ben, 1);
  await sees(bens, 'Ada is comparing this study.');
  await audit(bens, 'comparison-held');

  await Promise.all([released(adas), adas.getByRole('link', { name: 'Overview' }).first().click()]);
  await bens.reload();
  await sees(bens, 'No differences left');
  const ended = daemon.logged('request-ended', ({ route }) => String(route).endsWith('/task/release'));
  await Promise.all([ended, closeTab(bens)]);
  const task = `${taskPath(review, review.studies[1])}/task`;
  assert.equal((await body(ada.get(task))).task.claim, undefined);
});

story('leaving does not cancel a Finalise that is under way, and claims no other study', async () => {
  const { review, ada, show } = await pairOf([USUAL(), USUAL()], [USUAL(), USUAL()]);
  const page = await show(ada);
  const claims: string[] = [];
  page.on('request', (request) => /\/(task\/release|tasks\/next)$/.test(request.url()) && claims.push(request.url()));
  const held = new Promise<Route>((resolve) => void page.route(/\/task\/complete$/, resolve));
  await page.getByRole('button', { name: 'Finalise', exact: true }).click();
  const route = await held;
  await page.getByRole('link', { name: 'Studies' }).first().click();
  await page.locator('.differences').waitFor({ state: 'detached' });
  await Promise.all([page.waitForResponse(/\/task\/complete$/), route.continue()]);
  assert.deepEqual(await finalValues(review, ada, 'events'), [5, 9]);
  assert.deepEqual(claims, []);
});
