// Whole manuscripts with the words of their plots, for each kind of review on the form that it starts with.
// `make manuscripts` rewrites the expected files. Read their diff as an editor would.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, pooled } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { judgement, rateAll, stateKind } from './support/grade.js';
import { manuscriptOf, partsOf, textOf, type Manuscript } from './support/manuscript.js';
import { add, choice, QUESTIONS, reviewOf as reviewWith } from './support/outcome-form.js';
import { means, trial } from './support/pooling.js';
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

/** Each section's heading and lines, then its plots' words, then the references. */
function documentOf({ sections, references }: Manuscript): string {
  const blocks = sections.flatMap((section) => [
    `${'#'.repeat(section.level)} ${section.title}`,
    textOf({ sections: [section] } as Manuscript),
    ...section.blocks.flatMap(({ figure }) => figure?.pages.map(({ svg }) => `    ${plain(svg).trim()}`) ?? []),
  ]);
  return [...blocks, references.map(({ number, text }) => `${number}. ${text}`).join('\n')]
    .filter(Boolean)
    .join('\n\n');
}

async function assertExpected(review: Review, name: string) {
  const { paper, supplement } = await partsOf(review);
  const path = `tests/fixtures/manuscripts/${name}.txt`;
  const text = `${documentOf(paper)}\n\n==== Supplement ====\n\n${documentOf(supplement)}\n`
    .replace(/version \d+\.\d+\.\d+/, 'version N')
    .replace(/\d\d? [A-Z][a-z]+ 20\d\d/g, 'DATE');
  if (process.env['WRITES_EXPECTED']) writeFileSync(path, text);
  assert.equal(text, readFileSync(path, 'utf8'));
}

const DOWN = { imprecision: [1, 'The interval is wide'] as [number, string] };

test('an intervention, with subgroups, a sensitivity analysis and chosen methods', async () => {
  const deaths = [40, 30, 20, 8, 3, 12, 25, 17, 6, 33, 14].map((events, at) => () => ({
    ...trial(
      { outcome: 'Death from stroke', format: 'events' },
      {
        Aspirin: { events, participants: 100 + 20 * at },
        Warfarin: { events: events + 7, participants: 100 + 20 * at },
      },
    )(),
    design: at < 9 ? 'parallel' : 'cohort',
    children: at % 2 === 0,
    biasOverall: at === 1 ? 'High' : 'Low',
  }));
  const pain = [30, 33, 36].map((mean) => means({ Aspirin: mean, Warfarin: 40 }, { listed: 'pain' }));
  const questions = [choice('design', undefined, 'parallel', 'cohort'), ...QUESTIONS.slice(1)] as typeof QUESTIONS;
  const review = await stateKind(await reviewWith(daemon, [...deaths, ...pain], questions));
  await chooseMethods(review, { model: 'derSimonianLaird', hartungKnapp: true, trimAndFill: 'L0' });
  const main = await pooled(review, await confirm(review, { event: { name: 'death', is: 'unwanted' } }));
  await confirm(review);
  await rateAll(review, { ...judgement({}, 'nonRandomised'), size: 'small' });
  for (const members of [
    { name: 'Death from stroke, by age', role: 'subgroup', subgroupQuestionId: 'children' },
    { name: 'Death from stroke, at low risk of bias', withoutHighRisk: true },
  ])
    await body(
      review.admin.post(`${review.path}/analyses`, { definition: { ...main.analysis.definition, ...members } }),
    );
  await assertExpected(review, 'intervention');
});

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
  const { methods } = await pooled(review, await confirm(review));
  const unrated = textOf(await manuscriptOf(review), 'analysis-');
  assert.doesNotMatch(unrated, /associated with/, 'only a rating asks for the words of the outcome');
  await rateAll(review, { ...judgement({}, 'nonRandomised'), size: 'large' });
  await assertExpected(review, 'association');
  const words = wordsOf(await manuscriptOf(review)).replace(/.*(effects as trivial|rated up|absolute effect).*/g, '');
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
  await assertExpected(review, 'unstated');
  assert.deepEqual(unstated.match(/\[State the kind[^\]]*\]/g), [
    '[State the kind of question and who was studied, so that the wording can follow.]',
  ]);
  assert.doesNotMatch(unstated, /.{0,40}participant.{0,40}/i);

  const statements = { kind: 'intervention', subjects: 'animals' };
  await body(review.admin.post(`${review.path}/protocol`, { baseVersion: 1, statements }));
  await rateAll(review, { ...judgement(DOWN), size: 'moderate' });
  await assertExpected(review, 'animals');
  const words = wordsOf(await manuscriptOf(review));
  assert.doesNotMatch(words, /.{0,40}(participant|people|\btrial|wording can follow).{0,40}/i);
});

const survey = (cases: number): Tree => ({
  design: 'crossSectional',
  outcome: reported({ outcome: 'Depression', format: 'proportion' }, 'At diagnosis', [{ cases, participants: 200 }]),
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
  assert.doesNotMatch(
    words + withoutModels(plain(forestSvg) + methods),
    /.{0,40}(favour|\btrial|intervention|compar(ator|ison)|\barms?\b|\beffect).{0,40}/i,
  );
  await rateAll(review, judgement(DOWN));
  await assertExpected(review, 'prevalence');
});

test('a scoping review has the checklist of PRISMA-ScR', async () => {
  const charted = [{ studyType: 'qualitative', concept: 'Peer support' }];
  const review = await reviewOf('scoping', { kind: 'scoping', subjects: 'people' }, charted);
  const manuscript = await manuscriptOf(review);
  assert.equal(manuscript.checklist.length, 22);
  assert.deepEqual(manuscript.checklist[9]!.sectionIds, ['collection']);
  await assertExpected(review, 'scoping');
});
