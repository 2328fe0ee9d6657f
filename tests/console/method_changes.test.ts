// What the console says about methods: on the Protocol page, before a form is published, and in figures and downloads.
import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { lostModerators } from '../../web/src/pages/forms/lost-moderators.js';
import { toolsOf, withTool } from '../../web/src/pages/forms/appraisal/tools.js';
import { confirm } from '../http/support/analyses.js';
import type { Schemas } from '../http/support/caller.js';
import { reviewOf } from '../http/support/outcome-form.js';
import { edit } from '../http/support/publishing.js';
import { body } from '../http/support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from '../http/support/trials.js';
import { audit, card, click, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { savedFile } from './word_file.js';

setUpStories();

async function analysed(members: object = {}) {
  const trials = [0, 1, 2, 3].map((at) =>
    trialWith(
      { '8 weeks': [30 + ((at * 3) % 7), 40] },
      { outcome: { scale: 'VAS', direction: 'lower' }, study: { age: `${40 + at}` } },
    ),
  );
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  return { review, id: await confirm(review, members), home: `/projects/${review.project}` };
}

story('the protocol names a correlated model, and takes the statement that nothing was amended', async () => {
  const { review, home } = await analysed({ threeLevel: true, experimentsApart: true, rowCorrelation: '0.5' });
  const page = await open(review.admin, `${home}/protocol`);
  await sees(card(page, 'Methods and analyses'), 'Correlated rows (ρ = 0.5), MD');
  await click(page, 'Add the statement that there were none');
  await page.getByLabel('The plan was not amended').check();
  await click(card(page, 'Amendments'), 'Save');
  await sees(page, 'The plan was not amended.');
  await audit(page, 'protocol-unamended');
  assert.equal((await body(review.admin.get(`${review.path}/protocol`))).statements.noAmendments, true);
});

story('publishing a form names the analysis that loses a moderator', async () => {
  const { review, home } = await analysed({ name: 'Pain by age', moderators: ['age'] });
  await edit(review, TRIAL_QUESTIONS.filter(({ id }) => id !== 'age') as Schemas['QuestionInput'][]);
  const page = await open(review.admin, `${home}/forms/${review.form}`);
  await click(page, 'Review and publish');
  await sees(page.getByRole('dialog'), '“Pain by age” loses “Mean age”');
});

story('a version that changes the plots in two ways names them once', async () => {
  const { review, home } = await analysed();
  await edit(review, TRIAL_QUESTIONS.filter(({ id }) => id !== 'biasOverall') as Schemas['QuestionInput'][]);
  const page = await open(review.admin, `${home}/forms/${review.form}`);
  await click(page, 'Review and publish');
  await page.getByLabel('They no longer count').check();
  await sees(page.getByRole('dialog'), /Each leaves all plots.*check them afterwards/);
  assert.equal(await page.getByText('4 studies are in the plot').count(), 1);
});

story('a tool that goes, or loses its points, takes its total with it', async () => {
  const item = (points?: number) =>
    ({
      id: 'a',
      label: 'A',
      kind: 'choice',
      toolId: 'nos',
      tool: { name: 'NOS', rates: 'quality' },
      options: [{ id: 'yes', label: 'Yes', rating: { countsAs: 'low', points } }],
    }) as Schemas['Question'];
  const analyses = [
    { name: 'Pain', formId: 'results', biasFormId: 'bias', moderators: ['$points:nos'] },
  ] as Schemas['AnalysisDefinition'][];
  const lost = (form: string, after?: Schemas['Question']) =>
    lostModerators(analyses, form, [{ before: item(1), after } as Schemas['QuestionChange']], after ? [after] : []);
  assert.deepEqual(lost('bias'), [{ analysis: 'Pain', label: 'NOS total' }]);
  assert.deepEqual(lost('bias', item()), [{ analysis: 'Pain', label: 'NOS total' }]);
  assert.deepEqual([lost('bias', item(2)), lost('results')], [[], []]);
});

story('imported judgements can be edited without naming their tool', async () => {
  const { review, home } = await analysed();
  const page = await open(review.admin, `${home}/forms/${review.form}`);
  await click(page, 'Edit the tool');
  assert.equal(await page.getByLabel('Name of the tool').inputValue(), '');
  await click(page, 'Keep the changes');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  const questions = TRIAL_QUESTIONS as Schemas['Question'][];
  const [tool] = toolsOf(questions, []);
  assert.ok(withTool(questions, tool!, tool).every((each) => !each.toolId && !each.tool));
});

story('a phone scrolls the leave-one-out plot, and does not shrink it', async () => {
  const { review, id, home } = await analysed();
  const page = await open(review.admin, `${home}/analyses/${id}?view=influence`);
  const plot = page.getByRole('group', { name: 'Leave-one-out plot' }).locator('svg');
  await sees(plot, 'Left out');
  await audit(page, 'leave-one-out');
  await page.setViewportSize({ width: 375, height: 800 });
  assert.ok((await plot.boundingBox())!.width > 800);
});

story('a figure that cannot be drawn is named, and the rest is downloaded', async () => {
  const { review, home } = await analysed();
  const page = await open(review.admin, home);
  await visit(page, 'Exports');
  await page.evaluate(() => {
    HTMLImageElement.prototype.decode = new Proxy(Reflect.get(HTMLImageElement.prototype, 'decode'), {
      apply: (decode, image: HTMLImageElement): Promise<void> =>
        image.src.includes('Leave-one-out') ? Promise.reject(new Error('No memory')) : decode.call(image),
    });
  });
  const { name, bytes } = await savedFile(page, 'Download everything');
  const files = unzipSync(bytes);
  assert.equal(name, 'For the paper (incomplete).zip');
  assert.match(strFromU8(files['LEFT OUT.txt']!), /leave-one-out\.png/);
  assert.ok(files['prisma.png'] && Object.keys(files).some((path) => path.endsWith('leave-one-out.svg')));
  assert.match(strFromU8(unzipSync(files['submission/supplement.docx']!)['word/document.xml']!), /could not be drawn/);
  await sees(page, /could not draw.*leave-one-out\.png/);
});
