// The forms of each kind of review, and the bias of listed outcomes.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { Page } from 'playwright-core';
import { judgesBias } from '../../../web/src/rules/outcome-table.js';
import { questionsOf } from '../../../web/src/rules/templates.js';
import { SERVED } from '../templates.js';
import { cells, complete, exported, outcomeTables, type Tree } from '../../http/support/results.js';
import { pooled } from '../analyses.js';
import { addTool } from '../appraisal.js';
import { audit, click, jumpTo, question, sees, textbox, visit } from '../browser.js';
import { analysisRows, biasFigure, judgeAll, ROB_LOW, startedReview } from '../new_review.js';
import { open, setUpStories, story } from '../stories.js';
import { studyTab } from '../study_page.js';
import { listing, nameArms, submit, trial } from '../tables.js';

setUpStories();

const unclear = (kind: string) =>
  Object.fromEntries(
    questionsOf(SERVED, kind)
      .filter(judgesBias)
      .map(({ id }) => [id, 'unclear']),
  );
const outcomeName = (page: Page, number: number) => question(page, `Outcome ${number}`).getByLabel('Outcome');

async function extractBoth(
  { review, lead, ben, cleo }: Awaited<ReturnType<typeof startedReview>>,
  answers: () => Tree,
) {
  for (const person of [ben, cleo])
    for (const study of review.studies.slice(0, 2)) await complete(review, person, study, answers());
  await visit(lead, 'Comparisons');
  await click(lead, 'Finalise all that agree');
  await sees(lead, 'Finalised 2 studies');
}

async function publishForm(lead: Page) {
  await click(lead, 'Review and publish');
  await click(lead.getByRole('dialog'), 'Publish');
  await lead.getByRole('dialog').waitFor({ state: 'detached' });
}

story('outcomes are listed once, and a reviewer copies only the missing judgements', async () => {
  const { review, ben, show } = await startedReview(async (page) => {
    await outcomeName(page, 1).pressSequentially('Death\ndeath \n');
    await click(page, 'Create project');
    await sees(page, '“death” is listed twice');
    await outcomeName(page, 2).fill('Stroke');
    await audit(page, 'kinds-new-project');
  });
  const page = await show(ben, 'extract', review.stage, review.studies[0]!),
    stroke = question(page, 'Stroke: risk of bias');
  await nameArms(page, 'Drug', 'Placebo');
  for (const name of ['Death', 'Stroke']) await page.getByRole('checkbox', { name }).check();
  await judgeAll(page, 'Death', 'Low');
  for (const [domain, reason] of [
    ['Randomisation', 'Central'],
    ['Missing outcome data', 'None lost'],
  ] as const) {
    await question(page, domain).getByRole('radio', { name: 'Low' }).click();
    await textbox(page, `${domain}: reasons`).fill(reason);
  }
  assert.equal(await page.getByPlaceholder('Reason for your judgement').filter({ visible: true }).count(), 2);
  await click(page, 'Stroke · 0 of 6');
  await stroke.getByRole('radio', { name: 'High' }).nth(2).check();
  await click(stroke, 'Copy missing judgements from “Death”');
  await sees(stroke, 'The worst domain suggests “High”');
  await stroke.getByRole('radio', { name: 'Low' }).last().check();
  await sees(stroke, 'This is milder than “High”');
  assert.deepEqual(await stroke.locator('label:has(:checked)').allTextContents(), [
    'Low',
    'Low',
    'High',
    'Low',
    'Low',
    'Low',
  ]);
  assert.equal(
    await stroke.locator('textarea').evaluateAll((boxes) => boxes.map((box: any) => box.value).join('|')),
    'Central|||||',
  );
  await audit(page, 'kinds-extraction');
});

story('a renamed outcome keeps its judgements, and has its new name in the answers and the comparison', async () => {
  const started = await startedReview((page) => outcomeName(page, 1).fill('Death')),
    { review, lead } = started,
    row = { events: 5, participants: 50 };
  await extractBoth(started, () =>
    outcomeTables([[{ outcome: 'Death', listed: 'outcome_1', format: 'events', ...ROB_LOW }, row, row]]),
  );
  await visit(lead, 'Protocol');
  await click(lead, 'Edit the outcomes');
  await outcomeName(lead, 1).fill('Mortality');
  await click(lead, 'Save');
  await sees(lead, 'Edit the outcomes');
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), 'Study', 'Overall'), [
    'Abbott 2020 (Mortality)|Low',
    'Baker 2020 (Mortality)|Low',
  ]);
  await visit(lead, 'Analyses');
  await click(lead, 'Create the forest plot');
  await pooled(lead, '2 studies');
  assert.match(await analysisRows(lead), /Abbott.*Low/);

  await jumpTo(lead, 'Abbott');
  await studyTab(lead, 'Answers');
  await sees(lead, 'Mortality');
  assert.doesNotMatch(await lead.locator('main').innerText(), /Death/);
  await click(lead, 'Compare again');
  await sees(lead, 'No differences left');
  await question(lead, 'Mortality').first().waitFor();
  assert.doesNotMatch(await lead.locator('main').innerText(), /Death/);
});

story('an outcome that a study has twice gets the worse judgement', async () => {
  const started = await startedReview((page) => outcomeName(page, 1).fill('Death')),
    { review, lead, ben, cleo } = started,
    row = { events: 5, participants: 50 };
  const death = (outcome: string, isHigh: boolean) => ({
    outcome,
    listed: 'outcome_1',
    format: 'events',
    ...ROB_LOW,
    'rob.overall': isHigh ? 'high' : 'low',
  });
  const ids = [randomUUID(), randomUUID()];
  for (const at of [0, 1])
    for (const person of [ben, cleo])
      await complete(
        review,
        person,
        review.studies[at]!,
        outcomeTables([
          [{ ...death('Death', at === 0), $id: ids[0]! }, row, row],
          [{ ...death('Died', at === 1), $id: ids[1]! }],
        ]),
      );
  await visit(lead, 'Comparisons');
  await click(lead, 'Finalise all that agree');
  await sees(lead, 'Finalised 2 studies');
  await visit(lead, 'Analyses');
  await click(lead, 'Create the forest plot');
  assert.match(await analysisRows(lead), /Abbott.*High.*\nBaker.*High/);
});

story('differing judgements of bias are settled with their reasons', async () => {
  const { review, ben, cleo, show } = await startedReview(),
    study = review.studies[0]!,
    row = { events: 5, participants: 50 };
  for (const [person, overall] of [
    [ben, 'low'],
    [cleo, 'high'],
  ] as const)
    await complete(
      review,
      person,
      study,
      outcomeTables([
        [
          {
            format: 'events',
            ...ROB_LOW,
            'rob.overall': overall,
            'rob.overall.support': `It seems ${overall} to me, after reading the protocol.`,
          },
          row,
          row,
        ],
      ]),
    );
  const page = await show(review.admin, 'reconcile', review.stage, study);
  await sees(page, '2 differences left');
  await audit(page, 'kinds-comparison');
  for (const name of ['Pain: Overall', 'Pain: Overall: reasons'])
    await question(page, name).getByRole('button', { name: 'High' }).click();
  await submit(page, 'Finalise');
  assert.deepEqual(cells(await exported(review, 'risk-of-bias.csv'), 'Study', 'Overall'), ['Abbott 2020 (Pain)|High']);
});

story('a review of animal studies gives a forest plot and a bias figure', async () => {
  const started = await startedReview((page) => page.getByLabel('Animal studies').check()),
    { lead } = started;
  await extractBoth(started, () =>
    outcomeTables(
      [[{ format: 'meanSe' }, { mean: '20', se: '3', participants: 9 }, { mean: '30', se: '3', participants: 9 }]],
      { species: 'Rat', ...unclear('animals') },
    ),
  );
  await visit(lead, 'Analyses');
  await click(lead, 'Create the forest plot');
  await pooled(lead, '−10.00 (95% CI −15.88 to −4.12), 2 studies'); // each variance is 18
  assert.match(await biasFigure(lead), /Baker 2020.*Random housing/s);
});

story('a review without a meta-analysis prints several findings of a study, and gives a bias figure', async () => {
  const started = await startedReview((page) => page.getByLabel('No meta-analysis').check());
  const instances = [
    { finding: 'Pain', statement: 'Less pain.' },
    { finding: 'Sleep', statement: 'Longer sleep.' },
  ];
  await extractBoth(started, () => ({ studyType: 'cohort', finding: { instances }, ...unclear('narrative') }));
  const { admin, path } = started.review;
  const { text } = await admin.get(`${path}/exports/manuscript.md`);
  for (const { finding, statement } of instances) assert.ok(text.includes(`${finding}: ${statement}`), finding);
  assert.match(await biasFigure(started.lead), /Baker 2020.*Selection of participants/s);
});

story('an existing form with outcome tables gains judgements for them', async () => {
  const { review, ada, show } = await trial(listing({ Death: { type: 'events' } }));
  const lead = await open(review.admin, `/projects/${review.project}/forms/${review.form}`);
  await addTool(lead, 'ROBINS-I');
  await publishForm(lead);
  const page = await show(ada, 'extract');
  await page.getByRole('checkbox', { name: 'Death' }).check();
  assert.equal(await question(page, 'Death: risk of bias').locator('.domain').count(), 8);
});
