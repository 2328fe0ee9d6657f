// The Analyses page: sorting arms, editing, each remedy, and corrections that need a step first.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { questions as judged } from '../../http/support/results.js';
import { body } from '../../http/support/screening.js';
import { analysedReview, plotRow, pooled, type Trial } from '../analyses.js';
import { audit, card, click, download, MARKUP, question, sees, textbox, visit } from '../browser.js';
import { open, setUpStories, story } from '../stories.js';
import { countActions } from '../tables.js';
import { giveReason } from '../reasons.js';

setUpStories();

const listed = (page: Page, author: string) => page.locator('.analysis-study', { hasText: `${author} 2020` });
const choose = (page: Page, name: string, label: string) =>
  page.getByRole('combobox', { name }).selectOption({ label });
const tick = (scope: Page | Locator, name: string) => scope.getByRole('checkbox', { name }).check();
const trials = (length: number, trial: (at: number) => Trial) =>
  Object.fromEntries(Array.from({ length }, (_, at) => [`Author${at + 1}`, trial(at)]));

async function firstPlot(page: Page) {
  await visit(page, 'Analyses');
  await click(page, 'Create the forest plot');
  await page.locator('.plot').waitFor();
}

async function enter(scope: Page | Locator, label: string, text: string) {
  await scope.getByLabel(label).fill(text);
  await scope.getByLabel(label).press('Enter');
}

story('sixty names are sorted in a few steps, which survive a reload and a colleague’s sorting', async () => {
  const { review, page, add, stored } = await analysedReview();
  await visit(page, 'Analyses');
  await sees(page, 'There are no results to pool yet');
  await audit(page, 'analyses-empty');
  const spelt = (names: string[], at: number) =>
    `${names[at % 5]} ${['tablets', 'gel', 'capsules', 'group', 'arm', 'syrup'][at % 6]}`;
  await add(
    trials(30, (at) => ({
      arms: {
        [spelt(['Ibuprofen', 'IBU', 'Brufen', 'Advil', 'Ибупрофен'], at)]: 30,
        ...(at === 0 && { Sham: 2 }),
        [spelt(['Placebo', 'Dummy', 'Vehicle', 'Inert', 'Control'], at)]: 40,
      },
    })),
  );
  await page.reload();
  await click(page, 'Group the arms');
  await sees(page, '61 names');
  const actions = await countActions(page);
  await click(page, 'Tick the controls');
  await audit(page, 'arms-unsorted');
  await enter(page, 'for 30 ticked names', 'Placebo');
  await click(page, 'Tick all but the controls');
  await enter(page, 'for 31 ticked names', 'Drug');
  await sees(page, '2 interventions');
  assert.equal(await actions(), 4);
  await page.getByLabel('Find names').fill('sham');
  await click(page, 'Tick all shown');
  await click(page, 'Not analysed');
  await click(question(page, 'Drug'), 'Rename');
  await enter(page, 'Name in the plots', 'placebo');
  await sees(page, 'exists already');
  await enter(page, 'Name in the plots', `NSAID ${MARKUP}`);
  await choose(page, 'Add an exception', 'Author2 2020');
  await enter(page, '“Dummy gel” in this study', 'Morphine');
  await click(page, 'Remove');
  await click(page, 'Undo');
  await page.reload();
  await sees(page, '5 changes to save');

  const sorting = {
    version: 0,
    interventions: [{ id: 'i1', name: 'Heat' }],
    arms: [{ arm: 'Hot packs', interventionId: 'i1' }],
  };
  await body(review.admin.post(`${review.path}/interventions`, { sorting }));
  await click(page, 'Save');
  await click(page, 'Add my changes to theirs');
  await audit(page, 'arms-sorted');
  await click(page, 'Save');
  await click(page, 'Create the forest plot');
  await pooled(page, /−10\.00.*29 studies/);
  assert.deepEqual((await stored()).sorting.interventions.map(({ name }) => name).sort(), [
    'Heat',
    'Morphine',
    `NSAID ${MARKUP}`,
    'Placebo',
  ]);
  await audit(page, 'analysis-29');

  await click(page, 'Group the arms');
  await click(page, 'Tick the controls');
  await enter(page, 'for 30 ticked names', 'Any control');
  await click(page, 'Save');
  await sees(page.locator('.plot'), 'Any control');
  await pooled(page, '29 studies');
});

story('each study that waits has its remedy beside it, and a late name is not sorted unseen', async () => {
  const { page, add, stored } = await analysedReview();
  await add({ Abbott: {}, Baker: {} });
  await firstPlot(page);
  await add({
    Chen: { arms: { 'Ibuprofen 600 mg': 30, Placebo: 40 } },
    Diaz: { time: '2 months' },
    Evans: { arms: { Ibuprofen: 3, Placebo: 5 }, outcome: { scale: 'cm' } },
    Fofana: { estimates: { Adults: -6, Children: -12 } },
    Gupta: { study: { design: 'cluster' } },
    Haas: { arms: { 'Ibuprofen 800 mg': 30, Placebo: 40 } },
  });
  await click(page, 'Edit');
  await click(page, 'Save and show the plot');
  await sees(page, '6 studies need your attention');
  await audit(page, 'analysis-remedies');
  await enter(listed(page, 'Chen'), 'Intervention for', 'ibuprofen');
  await pooled(page, '3 studies');
  assert.deepEqual((await stored()).sorting.arms.map(({ arm }) => arm).sort(), [
    'Ibuprofen',
    'Ibuprofen 600 mg',
    'Placebo',
  ]);
  await click(page, 'Also pool “2 months”');
  await pooled(page, '4 studies');
  await enter(page, 'How many “mm” make one “cm”?', 'ten');
  await sees(page, 'A factor is a number above 0');
  await enter(page, 'How many “mm” make one “cm”?', '10');
  await plotRow(page, 'Evans', '−20.00').waitFor();

  await page.getByRole('radio', { name: 'Children' }).check();
  await click(page, 'Save the choice');
  await plotRow(page, 'Fofana', '−12.00').waitFor();
  await page.getByText('In the plot (6)').click();
  await click(page, 'These are subgroups that share nobody');
  await tick(page, ', Adults');
  await click(page, 'Save the choice');
  await plotRow(page, 'Fofana', '−9.00').waitFor();

  await click(listed(page, 'Baker'), 'Leave out…');
  await enter(page, 'Reason', `Retracted ${MARKUP}`);
  await sees(page.locator('.plot'), `Retracted ${MARKUP}`);
  await click(page, 'Put back');
  await pooled(page, '6 studies');
  await click(listed(page, 'Gupta'), 'Correct its answers');
  await textbox(page, 'Average cluster size').fill('11');
  await textbox(page, 'Intracluster correlation (ICC)').fill('0.1');
  await click(page, 'Finalise');
  await plotRow(page, 'Gupta', '−10.00').getByText('[−18.32, −1.68]').waitFor();

  await click(page, 'Edit');
  await choose(page, 'Effect measure', 'Standardised mean difference');
  await click(page, 'Save and show the plot');
  await click(page, 'Higher is better on “cm”');
  await plotRow(page, 'Evans', '0.13').waitFor();
});

story('a finding leads to the study in its analysis', async () => {
  const { page, add } = await analysedReview();
  await add({ Abbott: {}, Baker: {}, Chen: { time: '1 year' } });
  await firstPlot(page);
  await visit(page, 'Checks');
  await click(page, 'Choose the times');
  await sees(page.locator('.analysis-study:focus'), 'Also pool “1 year”');
});

story('an analysis is defined, viewed, downloaded, copied, edited beside a colleague, and deleted', async () => {
  const { review, page, add, stored } = await analysedReview({ questions: judged.slice(0, 2) });
  await add(
    trials(13, (at) => ({
      arms: { Ibuprofen: 22 + ((at * 7) % 19), Placebo: 40 },
      n: 20 + at * 11,
      study: { blinding: 'a', overall: at % 4 ? 'a' : 'b' },
    })),
  );
  await visit(page, 'Analyses');
  await sees(page, 'Which arms are the same');
  await audit(page, 'analysis-proposals');
  await click(page, 'Define your own');
  await tick(page, 'Pain');
  await choose(page, 'Effect measure', 'Mean difference');
  await choose(page, 'Intervention', 'Ibuprofen');
  await choose(page, 'Compared with', 'Placebo');
  await page.getByText('Model, subgroups').click();
  await page.getByLabel('Risk of bias from').selectOption(review.form);
  await choose(page, 'Subgroups', 'Overall risk of bias');
  await audit(page, 'analysis-editor');
  await click(page, 'Save and show the plot');
  await click(page, 'Use Hartung-Knapp');
  await sees(card(page, 'For your paper'), 'Knapp');
  for (const [view, text] of [
    ['Table', 'Subgroup differences'],
    ['Leave one out', 'With all studies'],
    ['Funnel plot', 'lopsided'],
  ] as const) {
    await click(page, view);
    await sees(page, text);
    await audit(page, `analysis-${view.split(' ')[0]!.toLowerCase()}`);
  }
  for (const [name, content] of Object.entries({
    'Download › Forest plot SVG': /Author13/,
    'Download › Funnel plot SVG': /Egger/,
    'Download › Numbers CSV': /Author13/,
    'Download › Methods TXT': /Knapp/,
    'Download › metafor script R': /rma/,
  }))
    assert.match(await download(page, page, name), content);
  const [png] = await Promise.all([page.waitForEvent('download'), click(page, 'Download › Forest plot PNG')]);
  assert.equal(png.suggestedFilename(), 'Pain - Forest plot.png');
  assert.ok(readFileSync(await png.path()).readUInt32BE(16) > 3000, 'wide enough to print');

  await click(page, 'More › Copy');
  await page.getByText('Model, subgroups').click();
  await tick(page, 'Leave out studies at high risk');
  await choose(page, 'Model', 'Common effect (inverse variance)');
  await click(page, 'Save and show the plot');
  await pooled(page, '9 studies');
  await click(page, 'Edit');
  await textbox(page, 'Title').fill('Low risk only');
  const { id, definition } = (await stored()).items[1]!;
  await body(
    review.admin.post(`${review.path}/analyses/${id}`, {
      baseVersion: 1,
      definition: { ...definition, name: 'Theirs', model: 'derSimonianLaird' },
    }),
  );
  await click(page, 'Save and show the plot');
  await sees(page, 'changed: Title, Model. Your input is kept. It would replace theirs for: Title.');
  await click(page, 'Add my changes to theirs');
  await click(page, 'Save and show the plot');
  await pooled(page, '9 studies');
  assert.deepEqual((await stored()).items[1]!.definition, {
    ...definition,
    name: 'Low risk only',
    model: 'derSimonianLaird',
  });

  await visit(page, 'Analyses');
  await pooled(page, '13 studies');
  await audit(page, 'analysis-subgroups');
  await page.getByRole('link', { name: 'Low risk only' }).click();
  await pooled(page, '9 studies');
  await click(page, 'More › Delete');
  await pooled(page, '13 studies');
  await click(page, 'More › Delete');
  await sees(page, 'Create the forest plot');
});

story(
  'a team of two corrects a number in a completed stage, and the keyboard reaches a study without a PDF',
  async () => {
    const { review, page, add, addMisread } = await analysedReview({ target: 2, consensus: false });
    await addMisread('Abbott');
    await add({ Baker: {} });
    await body(review.admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} }));
    await firstPlot(page);
    await question(page, 'Forest plot').focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await sees(page, 'Nobody quoted a passage');
    await sees(page, 'No full text is attached');
    await audit(page, 'sources-without-pdf');
    const colleague = await open(await review.member('reconciler'), page.url().split(/[#?]/)[1]!);
    await click(colleague, 'Change');
    await sees(colleague, 'Send an administrator');
    assert.equal(await colleague.getByText('raise a query').count(), 0, 'a completed stage would refuse it');
    await click(page, 'Back to the plot');
    await plotRow(page, 'Baker').and(page.locator(':focus')).waitFor();

    await plotRow(page, 'Abbott').getByText('40', { exact: true }).click();
    await click(page, 'Open the paper');
    await page.locator('[data-page-number="3"] .pdf-marks.shown > div').waitFor();
    await audit(page, 'sources');
    await click(question(page, 'Ibuprofen 400 mg: Mean'), 'Change');
    await click(page, 'Reopen and correct');
    await click(page, 'Turn on consensus and correct');
    await page.locator('[data-page-number="2"] .pdf-marks.shown > div').waitFor();
    await page.keyboard.type('23');
    await audit(page, 'sources-correction');
    await click(page, 'Finalise');
    await giveReason(page);
    await plotRow(page, 'Abbott', '−17.00').getByText('23', { exact: true }).click();
    await click(page, 'Open the paper');
    await sees(question(page, 'Ibuprofen 400 mg: Mean'), 'Mean pain was 23 mm');

    await click(question(page, 'Placebo: SD'), 'Change');
    await question(page, 'Pain, 6 weeks, Placebo: SD').locator('input:focus').waitFor();
    await click(page, 'Back to the plot');
    await pooled(page, /−13\.50.*2 studies/);
    const completion = await body(review.admin.finish(`${review.path}/stages/${review.stage}/complete`, { body: {} }));
    assert.equal(completion.status, 'succeeded', 'looking at the comparison leaves no work open');
  },
);

story('somebody who may not correct a study queries it, and the plot keeps its answers', async () => {
  const { page, add } = await analysedReview({ consensus: false });
  await add({ Abbott: {}, Baker: {} });
  await firstPlot(page);
  await plotRow(page, 'Baker').press('Enter');
  for (const name of ['Change', 'raise a query', 'Query']) await click(page, name);
  await enter(page, 'What seems wrong?', 'Table 2 says otherwise');
  await sees(page, 'question an answer');
  await visit(page, 'Analyses');
  await pooled(page, '2 studies');
  await visit(page, 'Inbox');
  await click(page, 'Open the discussion');
  await sees(page, 'Table 2 says otherwise');
});
