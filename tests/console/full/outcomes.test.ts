// The review's outcomes are edited in the Protocol, and an analysis asks once for what they lack.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import type { Schemas } from '../../http/support/caller.js';
import { counts, hazardRatio, Meanings, sidesOf, type Listed } from '../../http/support/meaning.js';
import { edit, read, republish } from '../../http/support/publishing.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { addTool } from '../appraisal.js';
import { audit, card, click, question, reloadDuring, sees, textbox, visit } from '../browser.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { LAPTOP, listing } from '../tables.js';

setUpStories();

type Outcomes = Parameters<typeof listing>[0];

const field = (page: Page, row: number, name: string) =>
  question(page, `Outcome ${row}`).getByRole('textbox', { name, exact: true });
const choose = (page: Page, row: number, name: string, label: string) =>
  question(page, `Outcome ${row}`).getByRole('combobox', { name }).selectOption({ label });
const listOf = (questions: Schemas['Question'][]) =>
  questions.find(({ measures }) => measures === 'listedOutcome')!.options!.filter(({ outcome }) => outcome);

async function published(review: Review) {
  const { publishedVersionId, publishedVersion, draft } = await read(review, `/forms/${review.form}`);
  const { questions } = await read(review, `/forms/${review.form}/versions/${publishedVersionId}`);
  return { version: publishedVersion, questions, draft, outcomes: listOf(questions) };
}

async function protocolWith(outcomes: Outcomes, statements = {}) {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, listing(outcomes));
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await page.setViewportSize(LAPTOP);
  return { review, page };
}

async function save(page: Page) {
  await click(card(page, 'Outcomes'), 'Save');
  await sees(page, 'Edit the outcomes');
}

story('a form gets outcome tables, and the Protocol lists outcomes with their meaning', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [{ id: 'design', label: 'Setting', kind: 'text' }]);
  const statements = { intervention: 'chemoradiation' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await card(page, 'Outcomes').getByRole('link', { name: /^Open/ }).click();
  await click(page, 'Add outcome tables');
  await click(page, 'Review and publish');
  await click(page.getByRole('dialog'), 'Publish');
  await click(page, 'Edit them in the Protocol');
  await click(page, 'List the outcomes');
  await click(page, 'Add an outcome');
  await field(page, 1, 'Outcome').pressSequentially('Overall survival\nPain\nCure\nAnaemia');
  await choose(page, 1, 'Usually reported as', 'Effect estimate (OR, RR, HR, MD…)');
  await choose(page, 1, 'Rank', 'Primary');
  await choose(page, 1, 'The estimate is of', 'An event (HR, OR, RR)');
  await field(page, 1, 'Event').fill('death');
  await choose(page, 1, 'This event is', 'Unwanted');
  await sees(page, 'A hazard ratio below 1 then favours chemoradiation.');
  await choose(page, 2, 'Usually reported as', 'Mean and SD');
  await field(page, 2, 'Unit or scale').fill('mm');
  await choose(page, 2, 'Which way is better', 'Lower is better');
  await sees(page, 'A difference below 0 then favours chemoradiation.');
  await field(page, 2, 'Usual time points').pressSequentially('6 weeks,1,5 years');
  await question(page, 'Outcome 2').getByText('Subgroups', { exact: true }).click();
  await question(page, 'Outcome 2').getByLabel('one on each line').pressSequentially('Adults, over 65\n\nChildren');
  await choose(page, 3, 'This event is', 'Wanted');
  await sees(page, 'A risk ratio above 1 then favours chemoradiation.');
  await click(question(page, 'Outcome 3'), 'Move up');
  await choose(page, 4, 'Usually reported as', 'Proportion in one group');
  assert.equal(await question(page, 'Outcome 4').getByRole('combobox').count(), 2);
  await audit(page, 'outcomes-editor');
  await save(page);
  await audit(page, 'outcomes');

  const { outcomes } = await published(review);
  const subgroups = ['Adults, over 65', 'Children'];
  assert.deepEqual(
    outcomes.map(({ label, outcome }) => [label, outcome]),
    [
      [
        'Overall survival',
        { type: 'estimate', direction: 'lower', event: { name: 'death', is: 'unwanted' }, rank: 'primary' },
      ],
      ['Cure', { type: 'events', direction: 'higher', event: { is: 'wanted' } }],
      ['Pain', { type: 'meanSd', unit: 'mm', direction: 'lower', times: ['6 weeks', '1,5 years'], subgroups }],
      ['Anaemia', { type: 'proportion' }],
    ],
  );

  await click(page, 'Edit the outcomes');
  await click(question(page, 'Outcome 4'), 'Remove');
  await sees(page, 'Saving removes “Anaemia”');
  await save(page);
  await click(page, 'Edit the outcomes');
  await click(page, 'Add an outcome');
  await field(page, 4, 'Outcome').fill('A'.repeat(401));
  await click(card(page, 'Outcomes'), 'Save');
  await sees(page, 'The name of outcome 4 is too long: it has 401 bytes');
  await field(page, 4, 'Outcome').fill('A'.repeat(400));
  await save(page);
  await audit(page, 'outcomes-long');
  const added = (await published(review)).outcomes[3]!;
  assert.equal(added.label.length, 400);
  assert.notEqual(added.id, outcomes[3]!.id);
});

story('saving outcomes neither publishes nor loses a draft, on the server or in the builder', async () => {
  const { review, page } = await protocolWith({ Death: { type: 'events' } });
  await edit(review, [...(await published(review)).questions, { id: 'funder', label: 'Funder', kind: 'text' }]);
  await visit(page, 'Extraction forms');
  await click(page, 'Edit the form');
  await addTool(page, 'RoB 2');
  await audit(page, 'outcomes-builder');
  await click(page, 'Edit them in the Protocol');
  await click(page, 'Edit the outcomes');
  await field(page, 1, 'Outcome').fill('Mortality');
  await save(page);
  assert.doesNotMatch(JSON.stringify((await published(review)).questions), /Funder|biasDomain/);

  await page.goBack();
  await click(page, 'Save the draft');
  await sees(page, 'Draft saved, not published');
  const { draft } = await published(review);
  assert.equal(listOf(draft)[0]!.label, 'Mortality');
  assert.match(JSON.stringify(draft), /Funder/);
  assert.match(JSON.stringify(draft), /biasDomain/);
});

story('edited outcomes survive a reload and a colleague’s save, and are published once', async () => {
  const { review, page } = await protocolWith({ Death: { type: 'events' } });
  await click(page, 'Edit the outcomes');
  await field(page, 1, 'Outcome').fill('Mortality');
  await page.reload();
  assert.equal(await field(page, 1, 'Outcome').inputValue(), 'Mortality');
  await republish(review, listing({ Death: { type: 'events', rank: 'primary' }, Stroke: { type: 'events' } }));
  await click(card(page, 'Outcomes'), 'Save');
  await sees(page, 'Somebody has changed the outcomes');
  await audit(page, 'outcomes-overtaken');
  await click(page, 'Add my changes to theirs');
  await card(page, 'Outcomes').getByRole('button', { name: 'Save' }).dblclick();
  await sees(page, 'Edit the outcomes');
  const { version, outcomes } = await published(review);
  assert.equal(version, 3);
  assert.deepEqual(
    outcomes.map(({ label, outcome }) => [label, outcome!.rank]),
    [
      ['Mortality', 'primary'],
      ['Stroke', undefined],
    ],
  );

  await click(page, 'Edit the outcomes');
  await choose(page, 2, 'This event is', 'Unwanted');
  await reloadDuring(page, 'Save', /publications/);
  await sees(page, 'Edit the outcomes');
  await sees(page, 'Counts an event, which is unwanted');
  assert.equal((await published(review)).version, 4);
});

story('hazard ratios, associations and single groups are planned', async () => {
  const { review, page } = await protocolWith(
    {
      Survival: { type: 'estimate', event: { name: 'death', is: 'unwanted' } },
      Cancer: { type: 'estimate', event: { is: 'unwanted' } },
      Anaemia: { type: 'proportion' },
    },
    { kind: 'association' },
  );
  const editor = question(page, 'Plan an analysis');
  async function plan(outcome: string, measure?: string) {
    await click(page, 'Plan an analysis');
    await editor.getByLabel('Outcome').selectOption({ label: outcome });
    if (measure) {
      await editor.getByLabel('Effect measure').selectOption(measure);
      await textbox(page, 'Exposure').fill('Smokers');
      await textbox(page, 'Compared with').fill('Others');
    }
    await click(page, 'Add the analysis');
    await editor.waitFor({ state: 'detached' });
  }
  await plan('Survival', 'HR');
  await plan('Cancer', 'OR');
  await plan('Anaemia');
  const planned = async () =>
    (await read(review, '/analyses')).items.map(
      ({ definition }: any) => `${definition.outcomes} ${definition.measure}`,
    );
  assert.deepEqual(await planned(), ['Survival HR', 'Cancer OR', 'Anaemia proportion']);
  const glmms = (await read(review, '/analyses')).items.map(({ definition }: any) => definition.glmm === true);
  assert.deepEqual(glmms, [false, false, true]);

  await click(page, 'Edit the outcomes');
  await field(page, 1, 'Outcome').fill('Overall survival');
  await save(page);
  await sees(card(page, 'Methods and analyses'), 'Overall survival');
  assert.equal((await planned())[0], 'Overall survival HR');
});

/** As release 0.6.0 listed it. */
const SURVIVAL: Listed = {
  id: 'os',
  label: 'Overall survival',
  outcome: { type: 'estimate', unit: 'months', direction: 'higher' },
};
const PAIN: Listed = { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'mm' } };

async function survivalReview() {
  const pain = [30, 40].map((mean) => ({ mean: String(mean), sd: '15', participants: 50 }));
  const tables = [
    hazardRatio({ listed: 'os' }, 0.74),
    { outcome: { listed: 'pain' }, rows: pain },
    counts({ outcome: 'Death' }, 30, 20),
  ];
  const meanings = await Meanings.of(daemon, [SURVIVAL, PAIN], [{ arms: ['Chemoradiation', 'Radiation'], tables }]);
  await meanings.sortArms(['Chemoradiation'], ['Radiation']);
  const resultOf = (id: string): Promise<Schemas['AnalysisResult']> => meanings.get(`analyses/${id}/result`);
  return { meanings, review: meanings.review, resultOf };
}

async function confirm(page: Page) {
  await click(page, 'Confirm');
  await question(page, 'Unconfirmed direction').waitFor({ state: 'detached' });
}

story('an unconfirmed analysis asks once, and stores the answer on the listed outcome', async () => {
  const { meanings, review, resultOf } = await survivalReview();
  const survival = await meanings.analyse('Overall survival', 'HR', { better: 'higher' });
  const page = await open(review.admin, `/projects/${review.project}/protocol`);
  await sees(page.getByRole('row', { name: 'Overall survival Effect' }), 'Say which event or score it is of');
  await audit(page, 'outcomes-unconfirmed');
  await visit(page, 'Checks');
  await click(page, 'Say which way is better');
  await textbox(page, 'Event').fill('death');
  await page.getByLabel('This event is').selectOption('Unwanted');
  await sees(page, 'A hazard ratio below 1 then favours Chemoradiation.');
  await audit(page, 'outcomes-question');
  await confirm(page);
  const event = { name: 'death', is: 'unwanted' };
  assert.deepEqual((await published(review)).outcomes[0]!.outcome, { ...SURVIVAL.outcome, event });
  assert.equal(sidesOf(await resultOf(survival))[0], 'Favours Chemoradiation');

  await click(page, 'Edit');
  await sees(page, 'Change this in the Protocol');
  assert.equal(await page.getByLabel(/Direction of benefit|This event is/).count(), 0);
  await audit(page, 'outcomes-analysis-editor');

  const pain = await meanings.analyse('Pain', 'MD', { unit: 'mm' });
  await visit(page, 'Checks');
  await click(page, 'Say which way is better');
  await page.getByLabel('Which way is better').selectOption('Lower is better');
  await confirm(page);
  assert.equal((await published(review)).outcomes[1]!.outcome!.direction, 'lower');
  assert.equal((await resultOf(pain)).better, 'lower');
  assert.deepEqual(await meanings.findings('unclearDirection'), []);
});

story('the analysis keeps the answer of a reconciler, or about a typed outcome', async () => {
  const { meanings, review, resultOf } = await survivalReview();
  const cases = [
    [await review.member('reconciler'), await meanings.analyse('Overall survival', 'HR'), 'Unwanted', 'lower'],
    [review.admin, await meanings.analyse('Death', 'RR'), 'Wanted', 'higher'],
  ] as const;
  for (const [person, id, value, better] of cases) {
    const page = await open(person, `/projects/${review.project}/analyses/${id}`);
    await sees(page, 'Your answer is stored with this analysis.');
    await page.getByLabel('This event is').selectOption(value);
    await confirm(page);
    await click(page, 'Edit');
    await textbox(page, 'Title').fill('Renamed');
    await click(page, 'Save and show the plot');
    await page.locator('.pooled').waitFor();
    const result = await resultOf(id);
    assert.deepEqual([result.analysis.definition.name, result.better], ['Renamed', better]);
  }
  assert.equal((await published(review)).version, 1);
});

story('a study that was extracted before an outcome was listed has its own list', async () => {
  const study = { arms: ['Drug', 'Placebo'], tables: [hazardRatio({ listed: 'os' }, 0.74)] };
  const meanings = await Meanings.of(daemon, [SURVIVAL], [study]);
  const { review } = meanings;
  await meanings.sortArms(['Drug'], ['Placebo']);
  await meanings.list([SURVIVAL, { id: 'late', label: 'Relapse', outcome: { type: 'events' } }]);
  const id = await meanings.analyse('Relapse', 'RR');
  const page = await open(review.admin, `/projects/${review.project}/analyses/${id}`);
  await page.getByText('Extracted without looking for this outcome (1)').click();
  await sees(page, 'Open the study');
});
