// The words of whole manuscripts and their plots, for each kind of review on the form that it starts with.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { confirm, pooled } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { manuscriptOf, textOf, type Manuscript } from './support/manuscript.js';
import { add } from './support/outcome-form.js';
import type { Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function formOf(review: Review, kind: string, listed?: object): Promise<any[]> {
  const { items, reviewKinds } = await body(review.admin.get('/v1/form-templates'));
  const byId = (list: any[], wanted: string) => list.find(({ id }) => id === wanted);
  return byId(reviewKinds, kind)
    .sections.flatMap(({ templateId, questions, replacements = [], omitted = [] }: any) =>
      (questions ?? byId(items, templateId).questions)
        .filter(({ id }: any) => !omitted.includes(id))
        .map((question: any) => byId(replacements, question.id) ?? question),
    )
    .map((question: any) =>
      question.measures === 'listedOutcome' ? { ...question, options: [{ id: 'main', ...listed }] } : question,
    );
}

async function reviewOf(kind: string, statements: object, studies: Tree[], listed?: object): Promise<Review> {
  const review = await Review.create(daemon);
  const questions = await formOf(review, kind, listed);
  const judged = questions.filter(({ measures }) => measures?.startsWith('bias')).map(({ id }) => [id, 'low']);
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements }));
  await review.addForm({ target: 1 }, questions);
  return add(
    review,
    studies.map((study) => () => ({ ...Object.fromEntries(judged), ...study })),
  );
}

const reported = (outcome: Tree, time: string, rows: Tree[]): Tree => ({
  instances: [
    {
      listed: 'main',
      ...outcome,
      time: { instances: [{ time, result: { instances: rows.map((row) => ({ result: 'Result', ...row })) } }] },
    },
  ],
});

function compared(names: [string, string], rest: (treated: string, control: string) => Tree): Tree {
  const arms = names.map((arm, at) => ({ $id: randomUUID(), arm, control: at === 1 }));
  return { arm: { instances: arms }, ...rest(arms[0]!.$id, arms[1]!.$id) };
}

const withoutModels = (text: string) => text.replace(/(random|common|mixed)-effects?/g, '');
const plain = (svg: string) => svg.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');

/** Headings, text and figures, without the names of models, and without the references, whose titles are not ours. */
function wordsOf(manuscript: Manuscript): string {
  const sections = manuscript.sections.filter(({ id }) => id !== 'references');
  const pages = sections.flatMap(({ blocks }) => blocks.flatMap(({ figure }) => figure?.pages ?? []));
  return withoutModels(
    [
      ...sections.map(({ title }) => title),
      textOf({ ...manuscript, sections }),
      ...pages.map(({ svg }) => plain(svg)),
    ].join('\n'),
  );
}

function assertHas(text: string, ...sentences: string[]) {
  for (const sentence of sentences) assert.ok(text.includes(sentence), `${sentence}\n${text}`);
}

const cohort = (estimate: number): Tree =>
  compared(['Smokers', 'Never smokers'], (exposed, reference) => ({
    design: 'cohort',
    outcome: reported({ outcome: 'Lung cancer', format: 'estimate', estimateType: 'OR' }, '10 years', [
      {
        treatmentArm: [exposed],
        controlArm: [reference],
        estimate: `${estimate}`,
        ciLower: `${estimate / 2}`,
        ciUpper: `${estimate * 2}`,
        participants: 1000,
        adjustedFor: 'Age, sex',
      },
    ]),
  }));

test('an association is no effect, and favours nobody', async () => {
  const review = await reviewOf('association', { kind: 'association', subjects: 'people' }, [2, 3, 4].map(cohort), {
    label: 'Lung cancer',
    outcome: { type: 'estimate', rank: 'primary', event: { name: 'Lung cancer', is: 'unwanted' } },
  });
  const { forestSvg, methods } = await pooled(review, await confirm(review));
  const words = wordsOf(await manuscriptOf(review));
  assertHas(
    words,
    'with its population, exposure and reference.',
    'The design was “Cohort” (3 studies).',
    'Lung cancer (primary outcome; unwanted event: Lung cancer)',
    'the pooled odds ratio for lung cancer was 2.88 (95% CI 1.93 to 4.30',
    'The exposure was associated with higher odds of lung cancer (“Smokers” versus “Never smokers”).',
  );
  assert.match(plain(forestSvg), /Lower odds of lung cancer with Smokers Higher odds of lung cancer with Smokers/);
  assert.doesNotMatch(words + methods, /.{0,40}(favour|\btrial|intervention|comparator|\barms?\b|\beffect\b).{0,40}/i);
});

const rats = (mean: number): Tree =>
  compared(['Minocycline', 'Vehicle'], (treated, control) => ({
    species: 'Rat',
    design: 'parallel',
    outcome: reported({ outcome: 'Infarct volume', format: 'meanSe' }, '24 hours', [
      { resultArm: [treated], mean: `${mean}`, se: '5', participants: 10 },
      { resultArm: [control], mean: '200', se: '5', participants: 12 },
    ]),
  }));
const INFARCT = { label: 'Infarct volume', outcome: { type: 'meanSe', unit: 'mm³', direction: 'lower' } };

test('rats are animals, and a review that does not say so has no noun and one question', async () => {
  const review = await reviewOf('animals', {}, [150, 160, 170].map(rats), INFARCT);
  await confirm(review);
  const unstated = wordsOf(await manuscriptOf(review));
  assertHas(unstated, 'In 3 studies (n = 66), the pooled mean difference was −40.00', 'Favours Minocycline');
  assert.deepEqual(unstated.match(/\[State the kind[^\]]*\]/g), [
    '[State the kind of question and who was studied, so that the wording can follow.]',
  ]);
  assert.doesNotMatch(unstated, /.{0,40}participant.{0,40}/i);

  const statements = { kind: 'intervention', subjects: 'animals' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 1, statements }));
  const words = wordsOf(await manuscriptOf(review));
  assertHas(
    words,
    'In 3 studies with 66 animals',
    'This favours minocycline.',
    "SYRCLE's tool",
    'show no other change',
  );
  assert.doesNotMatch(words, /.{0,40}(participant|people|\btrial|wording can follow).{0,40}/i);
});

const survey = (cases: number): Tree => ({
  design: 'crossSectional',
  outcome: reported({ outcome: 'Depression', format: 'proportion' }, '1 year', [{ cases, participants: 200 }]),
});

test('a prevalence compares nothing', async () => {
  const statements = { kind: 'singleGroup', subjects: 'people', intervention: 'Depression' };
  const surveys = [0, 20, 24, 30, 31, 35, 40, 44, 50, 60].map(survey);
  const review = await reviewOf('prevalence', statements, surveys, {
    label: 'Depression',
    outcome: { type: 'proportion' },
  });
  const { forestSvg, methods } = await pooled(review, await confirm(review));
  const words = wordsOf(await manuscriptOf(review));
  assertHas(words, 'Condition: Depression', 'In 10 studies with 2,000 participants, the pooled proportion was');
  assert.doesNotMatch(
    words + withoutModels(plain(forestSvg) + methods),
    /.{0,40}(favour|\btrial|intervention|compar(ator|ison)|\barms?\b|\beffect).{0,40}/i,
  );
});

test('a scoping review has the checklist of PRISMA-ScR', async () => {
  const charted = [{ studyType: 'qualitative', concept: 'Peer support' }];
  const review = await reviewOf('scoping', { kind: 'scoping', subjects: 'people' }, charted);
  const manuscript = await manuscriptOf(review);
  assert.equal(manuscript.checklist.length, 22);
  assert.deepEqual(manuscript.checklist[9]!.sectionIds, ['collection']);
  assert.match(textOf(manuscript, 'checklist'), /^Where the items of PRISMA-ScR/);
  assert.doesNotMatch(wordsOf(manuscript), /PRISMA 2020 checklist|items of PRISMA 2020/);
});
