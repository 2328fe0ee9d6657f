// Trials and cohorts under two tools, from the builder to Word; and a team's own checklist.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { toolQuestions } from '../../web/src/rules/appraisal.js';
import {
  linesOf,
  missingVariants,
  oneLine,
  toolsOf,
  withItems,
  withShippedTool,
  withTool,
} from '../../web/src/pages/forms/appraisal/tools.js';
import { changeRows } from '../../web/src/pages/forms/changes.js';
import { remove } from '../../web/src/pages/forms/edit.js';
import { questionsOf } from '../../web/src/rules/templates.js';
import type { Schemas } from '../http/support/caller.js';
import { approve } from '../http/support/gold.js';
import { complete, outcomeTables, type Tree } from '../http/support/results.js';
import type { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { pooled } from './analyses.js';
import { addTool, editTool } from './appraisal.js';
import { audit, click, question, sees, textbox, visit } from './browser.js';
import { analysisRows, ROB_LOW, startedReview } from './new_review.js';
import { setUpStories, story } from './stories.js';
import { cell, nameArms, submit } from './tables.js';
import { SERVED } from './templates.js';
import { paragraphsOf, savedWord } from './word_file.js';

setUpStories();

const shipped = (id: string) => SERVED.tools!.find((tool) => tool.id === id)!;
const NOS = shipped('nosCohort');

async function publishForm(lead: Page) {
  await click(lead, 'Review and publish');
  await click(lead.getByRole('dialog'), 'Publish');
  await lead.getByRole('dialog').waitFor({ state: 'detached' });
}

const draftOf = async ({ admin, path, form }: Review): Promise<Schemas['Question'][]> =>
  (await body(admin.get(`${path}/forms/${form}`))).draft;

const deaths = (events: number, outcome: Tree, study: Tree = {}) =>
  outcomeTables(
    [
      [
        { outcome: 'Death', listed: 'other', format: 'events', ...outcome },
        { events, participants: 100 },
        { events: 2 * events, participants: 100 },
      ],
    ],
    study,
  );

story('trials with cohorts, under two tools, reach Word', async () => {
  const { review, lead, ben, cleo, show } = await startedReview(),
    [abbott, baker] = review.studies as [string, string];
  await visit(lead, 'Extraction forms');
  await click(lead, 'Edit the form');
  const first = (await lead.getByRole('button', { name: /^1\. / }).boundingBox())!;
  assert.ok(first.y < lead.viewportSize()!.height / 2, 'the builder starts with its questions');
  await click(lead, 'Add an appraisal tool');
  await audit(lead, 'appraisal-chooser');
  await click(lead.getByRole('dialog'), 'Cancel');
  await addTool(lead, NOS.tool.name);
  await sees(lead, 'is added, and replaces RoB 2 for its designs.');
  await editTool(lead, NOS.tool.name, async (dialog) => {
    await dialog.getByLabel('Overall rating').selectOption('cutOffs');
    await dialog.getByLabel('Rating 1: at least').fill('4');
    await dialog.getByLabel('Rating 2: at least').fill('7');
    await click(dialog, 'Keep the changes');
    await sees(dialog, 'Each cut-off must be lower than the one above it');
    await dialog.getByLabel('Rating 1: at least').fill('7');
    await dialog.getByLabel('Rating 2: at least').fill('4');
    await audit(lead, 'appraisal-tool');
  });
  await sees(lead, 'Cohort · each study · 9 items · up to 9 points');
  await audit(lead, 'appraisal-builder');
  await publishForm(lead);

  const stars = Object.fromEntries(NOS.items.map(({ id }, at) => [id, at < 3 ? 'star' : 'noStar']));
  for (const person of [ben, cleo]) await complete(review, person, abbott, deaths(10, ROB_LOW), 2);
  await complete(review, cleo, baker, deaths(20, {}, { design: 'cohort', ...stars }), 2);
  const page = await show(ben, 'extract', review.stage, baker);
  await page.getByLabel('Cohort', { exact: true }).check();
  await nameArms(page, 'Drug', 'Placebo');
  await textbox(page, 'Add an outcome').pressSequentially('Death\n');
  await question(page, 'Reported as').getByRole('combobox').selectOption({ label: 'Events and participants' });
  await textbox(page, 'Time point').pressSequentially('1 year\n');
  await cell(page, 'Death, 1 year, Drug: Events').pressSequentially('20\n100\n40\n100');
  assert.equal(await question(page, 'Death: risk of bias').count(), 0);
  for (const [at, { label }] of NOS.items.entries())
    await question(page, label)
      .getByLabel(at < 3 ? 'Star' : 'No star', { exact: true })
      .check();
  await submit(page, 'Complete');
  await approve(review);

  await visit(lead, 'Analyses');
  await click(lead, 'Create the forest plot');
  await pooled(lead, '0.50 (95% CI 0.34 to 0.74), 2 studies');
  assert.match(await analysisRows(lead), /Abbott.*Low.*\nBaker.*High/);

  await visit(lead, 'Manuscript');
  const files = [await savedWord(lead), await savedWord(lead, 'Supplement')];
  const text = files
    .flatMap((file) => paragraphsOf(file))
    .map((paragraph) => paragraph.text)
    .join('\n');
  assert.match(text, /Study design: Parallel groups, .*in the domains of RoB 2/);
  assert.match(text, /Study design: Cohort\. The quality was judged for each study on the items of the Newcastle/);
  assert.match(text, /“Good” \(7 points or more\), “Fair” \(4 to 6 points\) and “Poor” \(0 to 3 points\)/);
  assert.match(text, /Risk of bias by domain: RoB 2.*Quality by item: Newcastle-Ottawa Scale \(cohort\)/s);
  assert.match(text, /^Wells GA, Shea B/m);
  assert.match(text, /^3 of 9\nPoor$/m);
  const pictures = files.flatMap((file) => Object.keys(unzipSync(file))).filter((name) => name.endsWith('.png'));
  assert.equal(pictures.length, 6, 'the flow, the forest plot, and two figures for each tool');
});

story('a variant is offered while its design has the main tool, and takes only that design', async () => {
  const catalogue = SERVED.tools!;
  const offered = (questions: Schemas['Question'][]) => missingVariants(questions, catalogue).map(({ id }) => id);
  const trials = questionsOf(SERVED, 'trials') as Schemas['Question'][];
  assert.deepEqual(offered(trials), ['rob2Cluster', 'rob2Crossover']);
  const { questions } = withShippedTool(trials, shipped('rob2Cluster'), catalogue);
  assert.deepEqual(
    toolsOf(questions, catalogue).map(({ id, unit, condition }) => [id, unit, condition!.anyOf!.includes('cluster')]),
    [
      ['rob2', 'outcome', false],
      ['rob2Cluster', 'outcome', true],
    ],
  );
  assert.deepEqual(offered(questions), ['rob2Crossover']);
  assert.deepEqual(offered(questionsOf(SERVED, 'animals') as Schemas['Question'][]), []);
  assert.deepEqual(offered(toolQuestions(shipped('rob2'))), [], 'no question says which design a study has');
});

story('a tool that gives up a design is one change, and a domain but no overall judgement may not apply', async () => {
  const trials = questionsOf(SERVED, 'trials') as Schemas['Question'][];
  const { questions } = withShippedTool(trials, shipped('rob2Cluster'), SERVED.tools!);
  const changes = trials
    .filter(({ toolId }) => toolId === 'rob2')
    .map((before) => ({ before, after: questions.find(({ id }) => id === before.id), members: ['parent'] }));
  assert.deepEqual(changeRows(changes as Schemas['QuestionChange'][], questions), [
    ['RoB 2', 'The studies that this tool is used for have changed.'],
  ]);
  for (const { id } of SERVED.tools!.filter((tool) => /^rob(2|ins)/.test(tool.id)))
    for (const { measures, options = [] } of toolQuestions(shipped(id)))
      assert.equal(
        options.some((option) => option.id === 'notApplicable'),
        measures === 'biasDomain',
        id,
      );
});

story('every shipped tool names its edition', async () => {
  assert.deepEqual(
    SERVED.tools!.filter(({ tool }) => !/\d{4}/.test(tool.edition ?? '')),
    [],
  );
});

story('a team pastes its own checklist, and rewords it later', async () => {
  const { review, lead } = await startedReview();
  await visit(lead, 'Extraction forms');
  await click(lead, 'Edit the form');
  await click(question(lead, 'Tool: RoB 2'), 'Remove the tool');
  await click(lead, 'Add an appraisal tool');
  await click(lead, 'Our own items');
  const dialog = lead.getByRole('dialog', { name: 'Add our own items' });
  await dialog.getByLabel('Name of the tool').fill('Field checklist');
  await dialog.getByLabel(/^Items/).fill('1. Sites described\n\n2) Plots replicated\n');
  await dialog.getByLabel('Add up points').check();
  await click(dialog, 'Add the tool');
  await click(lead, 'Save the draft');
  await sees(lead, 'Draft saved');
  await click(lead, 'Edit the tool');
  await lead
    .getByRole('dialog')
    .getByLabel(/^Items/)
    .fill('Were the sites described?\nPlots replicated');
  await click(lead, 'Keep the changes');
  await click(lead, 'Save the draft');
  await sees(lead, 'Draft saved');
  const items = (await draftOf(review)).filter(({ toolId }) => toolId);
  assert.deepEqual(
    items.map(({ id, label, tool, options }) => [id, label, tool?.name, options![0]!.rating]),
    [
      ['sites_described', 'Were the sites described?', 'Field checklist', { countsAs: 'low', points: 1 }],
      ['plots_replicated', 'Plots replicated', undefined, { countsAs: 'low', points: 1 }],
    ],
  );
});

story('the console and the daemon make the same questions of a tool, and every tool is a valid form', async () => {
  const { review } = await startedReview();
  assert.deepEqual(await body(review.admin.get('/v1/form-templates')), SERVED);
  for (const tool of SERVED.tools!) {
    const form = { name: tool.tool.name, capacity: { target: 1 }, questions: toolQuestions(tool) };
    await body(review.admin.post(`${review.path}/forms`, form));
  }
});

story('in a pasted list, a line without a marker continues its item', async () => {
  assert.deepEqual(linesOf('1. Sites\r\n  described\n\n2) Plots\n2a. Size'), ['Sites described', 'Plots', '2a. Size']);
  assert.deepEqual(linesOf('• Sites\ndescribed\n• Plots'), ['Sites described', 'Plots']);
  assert.deepEqual(linesOf('Sites\nPlots'), ['Sites', 'Plots']);
  assert.deepEqual(linesOf('1. Funding\nSites\nPlots', ['Sites']), ['Funding', 'Sites', 'Plots']);
});

story('items are read alike from Word, a PDF and a spreadsheet', async () => {
  const pasted = [
    '1.\tSites described\r2.\tPlots',
    '1\tSites\u00a0described\n2\tPlots',
    '(1) Sites  described\n(2) Plots',
    '1.Sites described\n2.Plots',
    '1.\nSites\ndescribed\n2.\nPlots',
    '\uf0b7\tSites described\n\uf0b7\tPlots',
    '1. Sites described □ □ □\n2. Plots\n□ □ □',
  ];
  for (const text of pasted) assert.deepEqual(linesOf(text), ['Sites described', 'Plots'], text);
});

story('an item whose label has a number or two lines keeps its answers when another is added', async () => {
  const labels = ['1. Sites', 'Plots,\nand their size'];
  const questions = toolQuestions(NOS)
    .slice(0, 2)
    .map((each, at) => ({ ...each, id: `item${at}`, label: labels[at]!, measures: 'biasDomain' as const }));
  const present = labels.map(oneLine);
  const edited = withItems(toolsOf(questions, [])[0]!, linesOf([...present, 'Funding'].join('\n'), present));
  assert.deepEqual(
    edited.questions.map(({ id, label }) => `${id.replace(/^new:.*/, 'new')} ${label}`),
    ['item0 1. Sites', 'item1 Plots,\nand their size', 'new Funding'],
  );
});

story('removing a tool’s first item keeps its description, and a new item gets no old answers', async () => {
  const questions = toolQuestions(shipped('quadas2'));
  assert.equal(remove(questions, 'quadas.patients').find(({ tool }) => tool)!.id, 'quadas.index');
  const edited = withItems(toolsOf(questions, [])[0]!, linesOf('Reference test\nFunding'));
  assert.deepEqual(
    edited.questions.map(({ id }) => id.replace(/^new:.*/, 'new')),
    ['quadas.reference', 'quadas.reference.support', 'new'],
  );
});

story('the judgements of an earlier release become the shipped tool whose items they are', async () => {
  const questions = toolQuestions(shipped('rob2')).map((each) => ({ ...each, toolId: undefined, tool: undefined }));
  const [tool] = toolsOf(questions, [shipped('rob2')]);
  const edited = withTool(questions, withItems(tool!, ['Funding']), tool);
  assert.deepEqual([...new Set(edited.map(({ toolId }) => toolId))], ['rob2']);
});
