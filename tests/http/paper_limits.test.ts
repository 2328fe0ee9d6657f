// The paper says what an analysis left out, how many studies a subgroup has, and what the records do not show.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, pooled, proposed, redefine } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { stateKind } from './support/grade.js';
import { partsOf, textOf } from './support/manuscript.js';
import { reviewOf } from './support/outcome-form.js';
import { Rated } from './support/rated.js';
import { complete, type Tree } from './support/results.js';
import type { Review } from './support/review.js';
import { importFile, revManFile, WITH_EXCLUSION } from './support/revman.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';
import { Published } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const pain = (drug: number, outcome: Tree = {}, study: Tree = {}) =>
  trialWith({ '8 weeks': [drug, 40] }, { outcome: { scale: 'VAS', direction: 'lower', ...outcome }, study });

const paperOf = async (review: Review, section: string) => textOf((await partsOf(review)).paper, section);

async function copy(review: Review, id: string, changes: object, clear: string[] = []) {
  const { definition } = (await pooled(review, id)).analysis;
  await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes }, clear }));
}

test('studies with the other kind of score are an exception, and are counted', async () => {
  const trials = ['final', 'final', 'change'].map((score, at) => pain(30 + at, { score }));
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  await confirm(review, { measure: 'SMD', unit: '', score: 'final' });
  assert.match(
    await paperOf(review, 'synthesis'),
    /time point, with the exceptions stated below\. Studies with changes from baseline but no usable final scores /,
  );
  assert.deepEqual((await paperOf(review, 'analysis-')).match(/\b1 (other )?study\b/g), ['1 other study']);
});

test('an excluded study is named beside the result', async () => {
  const review = await reviewOf(daemon, [pain(30), pain(31), pain(35)], TRIAL_QUESTIONS);
  const id = await confirm(review);
  assert.match(await paperOf(review, 'synthesis'), /outcome and time point\. /);
  const study = (await pooled(review, id)).studies[0]!;
  await redefine(review, id, { exclusions: [{ studyId: study.id, reason: 'Wrong dose' }] });
  assert.match(await paperOf(review, 'synthesis'), /time point, with the exceptions stated below\./);
  const sentence = `We excluded ${study.label} from this analysis (reason: Wrong dose).`;
  assert.ok((await paperOf(review, 'analysis-')).includes(sentence));
  const other = (await pooled(review, id)).studies[1]!;
  const exclusions = [
    { studyId: study.id, reason: 'Wrong dose' },
    { studyId: other.id, reason: 'Retracted.' },
  ];
  await redefine(review, id, { exclusions });
  const both = `We excluded ${study.label} (reason: Wrong dose) and ${other.label} (reason: Retracted) from this analysis.`;
  assert.ok((await paperOf(review, 'analysis-')).includes(both));
});

test('subgroups have their numbers of studies, and a meta-regression is not one of their analyses', async () => {
  const trials = [30, 31, 35, 28].map((mean, at) => pain(mean, {}, { children: at === 0, age: `${20 + at}` }));
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  const main = await confirm(review);
  const age = (await proposed(review)).forms[0]!.moderators.find(({ label }) => label === 'Mean age')!;
  await copy(review, main, { name: 'In children', role: 'subgroup', subgroupQuestionId: 'children' });
  await copy(review, main, { name: 'By age', role: 'subgroup', moderators: [age.id] });
  const further = await paperOf(review, 'further-subgroup');
  assert.match(await paperOf(review, 'synthesis'), /also performed one subgroup analysis and one meta-regression /);
  assert.match(further, /^Yes \| 1 \| /m);
  assert.match(further, /^No \| 3 \| /m);
  assert.match(further, /This test may mislead, because one subgroup's estimate is from a single study\./);
  assert.match(further, /of the mean difference in 4 studies[^]*\nMean age, for each unit: /);
});

test('a copy of a main analysis is no further evidence, and many other analyses are a table', async () => {
  const review = await reviewOf(daemon, [pain(30), pain(31)], TRIAL_QUESTIONS);
  const main = await confirm(review, { name: 'Pain' });
  await copy(review, main, { role: 'other' });
  assert.doesNotMatch(textOf((await partsOf(review)).paper), /other analys/i);
  assert.doesNotMatch(textOf((await partsOf(review)).supplement), /analysis 2|^2: /im);
  for (let at = 0; at < 11; at++) await copy(review, main, { name: `Variant ${at}`, role: 'other' });
  const { paper, supplement } = await partsOf(review);
  const tables = supplement.sections.flatMap(({ blocks }) => blocks.flatMap(({ table }) => table ?? []));
  assert.match(textOf(paper, 'further-other'), /^Table S\d gives the results\.$/);
  assert.match(
    JSON.stringify(tables.find(({ id }) => id === 'further-other-table')),
    /the pooled mean difference was −9\.50/,
  );
});

test('a mean difference without a unit has a gap', async () => {
  const trials = [30, 31].map((mean) => trialWith({ '8 weeks': [mean, 40] }));
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  await confirm(review, { measure: 'MD' });
  assert.match(await paperOf(review, 'analysis-'), /\[Give the unit, or the scale and its range\.\]/);
});

test('the design of one study is not given as that of all', async () => {
  const trials = [30, 31, 32, 33, 34].map((mean, at) => pain(mean, {}, at === 0 ? { design: 'parallel' } : {}));
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  const text = await paperOf(review, 'characteristics');
  assert.match(
    text,
    /\[Describe the designs: the question on the design has a final answer for only 1 of the 5 studies\.\]/,
  );
  assert.doesNotMatch(text, /The design was/);
});

test('a copy is recognised although only the main analysis names its event', async () => {
  const { review, get } = await importFile(
    daemon,
    revManFile([{ drug: 'Drug', rows: { Ames: [1, 3], Berg: [9, 14] } }]),
  );
  const { id } = (await get('/analyses')).items[0];
  await redefine(review, id, { name: 'Mortality', role: 'main', event: { name: 'fatal stroke', is: 'unwanted' } });
  await copy(review, id, { role: 'other', event: undefined, predictionInterval: undefined, asymmetryTest: undefined }, [
    'predictionInterval',
    'asymmetryTest',
  ]);
  assert.doesNotMatch(textOf((await partsOf(review)).supplement), /analysis 2|^2: /im);
});

test('the paper of a RevMan review states no rule for entering an analysis', async () => {
  const { review } = await importFile(daemon, revManFile([{ drug: 'Drug', rows: { Ames: [1, 3], Berg: [9, 14] } }]));
  const text = await paperOf(review, 'synthesis');
  assert.match(text, /^\[Say how the studies of each analysis were chosen[^\]]* with its outcome\.\]/);
  assert.doesNotMatch(text, /usable data/);
});

test('an analysis without a time point is not said to have one', async () => {
  const trials = [30, 31].map((mean) => trialWith({ 'Not specified': [mean, 40] }));
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  await confirm(review);
  assert.match(await paperOf(review, 'synthesis'), /usable data for its comparison and outcome\. /);
});

test('an exclusion that an import inferred is not the authors’, until they give it a reason', async () => {
  const { review, get } = await importFile(daemon, revManFile(WITH_EXCLUSION));
  const { id, definition } = (await get('/analyses')).items[0];
  const [inferred] = definition.exclusions;
  const own = (await pooled(review, id)).studies.find(({ label }) => label === 'Aas 1957')!;
  const paper = async () => (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  const exclusions = [{ studyId: own.id, reason: 'Wrong dose' }, inferred];
  await copy(review, id, { name: 'Fewer', role: 'sensitivity', exclusions });
  assert.match(await paper(), /We excluded Aas 1957 from .* This analysis also leaves out Berg 1992/);
  await redefine(review, id, { exclusions });
  const text = await paperOf(review, 'analysis-');
  assert.ok(text.includes('We excluded Aas 1957 from this analysis (reason: Wrong dose).'));
  assert.ok(text.includes('This analysis also leaves out Berg 1992. [Give the reason.]'));

  await redefine(review, id, { exclusions: [{ ...inferred, reason: 'Not measured' }] });
  assert.ok((await paper()).includes('We excluded Berg 1992 from this analysis (reason: Not measured).'));
  await redefine(review, id, { exclusions: [{ studyId: own.id, reason: inferred.reason }] });
  assert.ok((await paper()).includes(`We excluded Aas 1957 from this analysis (reason: ${inferred.reason}).`));
});

test('the better side is stated although a scale was reversed', async () => {
  const published = await Published.of(daemon, [30, 33], { measure: 'SMD', unit: '', better: 'lower' });
  const { review } = published;
  const study = await published.record();
  for (const screening of [published.abstracts, published.fullTexts])
    await body(screening.decide(published.reviewer, study, 'include'));
  await complete(review, published.reviewer, study, pain(48, { scale: 'Relief', direction: 'higher' })());
  await approve(review);
  await stateKind(review);
  await Rated.of(published, {});
  assert.match(await paperOf(review, 'analysis-'), /scales aligned so that lower is better/);
});

test('the table of reporting bias has each test of asymmetry', async () => {
  const trials = [30, 36, 36, 30, 33, 33, 30, 36, 36, 30].map((mean, at) =>
    trialWith({ '8 weeks': [{ means: [mean, 40], n: 40 + 10 * at }] }),
  );
  const review = await reviewOf(daemon, trials, TRIAL_QUESTIONS);
  await copy(review, await confirm(review), { name: 'Ache', role: 'main', model: 'inverseVariance' });
  assert.match(
    textOf((await partsOf(review)).supplement, 'reporting-bias'),
    /\n1: .* \| t\(8\) = .*\n2: .* \| t\(8\) = /,
  );
});

test('an amendment names the comparison of an analysis that shares its name', async () => {
  const { review, get } = await importFile(
    daemon,
    revManFile(['Aspirin', 'Heparin'].map((drug) => ({ drug, rows: { [`${drug} trial`]: [9, 14] } }))),
  );
  const [first, second] = (await get('/analyses')).items;
  await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
  await redefine(review, first.id, { name: 'Death' });
  await redefine(review, second.id, { name: 'Death', measure: 'OR' });
  const [{ summary }] = (await get('/protocol')).amendments;
  assert.equal(summary, 'The analysis “2.1 Death” (“Heparin” versus “Placebo”) was changed in its effect measure.');
});
