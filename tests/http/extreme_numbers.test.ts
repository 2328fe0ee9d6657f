// Extreme but valid numbers, through every output that shows a result. SEEDS='4 5' runs other seeds.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, pooled, proposed } from './support/analyses.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { EXTREME_QUESTIONS, Extremes, POOLINGS } from './support/extreme_numbers.js';
import { analyseAll, summaryOf } from './support/grade.js';
import { add, reviewOf } from './support/outcome-form.js';
import { outcomeTables } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

const SEEDS = (process.env['SEEDS'] ?? '1').split(' ').map(Number);
/** Also after a command of an SVG path. The digits are those of the largest double and the smallest integers. */
const NOT_A_NUMBER =
  /(?<![a-zA-Z])[MLHV]?(inf|nan)(?![a-z])|1\.79769\d*e\+308|×10³⁰⁸|-2147483648\b|9223372036854775808/;
const FORM_EXPORTS = ['results.csv', 'effects.csv', 'left-out.csv', 'characteristics.csv'];
const ANALYSIS_EXPORTS = [
  'forest.svg',
  'funnel.svg',
  'bubble.svg',
  'leave-one-out.svg',
  'rows.csv',
  'methods.txt',
  'metafor.R',
];
const WIDE = 'Study,logOR,SE\nEk 2019,18.2,3200\nLund 2020,0.4,0.3\n';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const post = (review: Review, path: string, request: object) =>
  body(review.admin.post(`${review.path}/${path}`, request));
const analysesOf = async (review: Review): Promise<Schemas['AnalysisList']['items']> =>
  (await body(review.admin.get(`${review.path}/analyses`))).items;

/** The text of an output, which must hold only real numbers. */
async function read(review: Review, path: string): Promise<string> {
  const { status, text } = await review.admin.get(`${review.path}/${path}`);
  assert.equal(status, 200, `${path}: ${text.slice(0, 300)}`);
  const shown = text.replace(/(base64,|sha256-)[\w+/]+/g, '');
  const at = shown.search(NOT_A_NUMBER);
  assert.equal(at, -1, `${path}: ${shown.slice(Math.max(0, at - 200), at + 100)}`);
  return text;
}

/** A project from a sheet, and its only analysis. */
async function imported(text: string) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const answers = encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]));
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const { id } = await body(admin.ask('POST', `/v1/project-imports?answers=${answers}`, file));
  const review = Review.of(daemon, admin, id);
  return { review, analysis: (await analysesOf(review))[0]! };
}

/** The cells of a summary of findings for the first analysis. */
async function findingsOf(review: Review, settings: object = {}): Promise<string> {
  const analysis = (await analysesOf(review))[0]!;
  const { interventionId, comparatorId } = analysis.definition;
  const rows = [{ id: 'a', outcome: 'Falls', analysisId: analysis.id, ...settings }];
  await post(review, 'grade-tables', { definition: { interventionId, comparatorId, rows } });
  return (await summaryOf(review)).tables[0]!.rows[0]!.cells.flatMap(({ lines }) => lines).join(' ');
}

test('a limit that overflows is shown as a bound', async () => {
  const { review, analysis } = await imported(WIDE);
  const { rows, forestSvg } = await pooled(review, analysis.id);
  assert.deepEqual(rows[0]!.interval, { lower: '0', upper: '1e+308' });
  assert.match(forestSvg, /\[&lt;10⁻¹⁰⁰, &gt;10¹⁰⁰\]/);
  assert.match(await read(review, `analyses/${analysis.id}/exports/rows.csv`), /,0,1e\+308,/);
  assert.match(await read(review, 'exports/review.html'), /&lt;10⁻¹⁰⁰ to &gt;10¹⁰⁰/);
});

test('a funnel that is too wide for an axis of ratios has one of their logarithms', async () => {
  const others = Array.from({ length: 8 }, (_, at) => `Berg ${2000 + at},0.${at},0.3\n`);
  const { review, analysis } = await imported(WIDE + others.join(''));
  assert.match(
    await read(review, `analyses/${analysis.id}/exports/funnel.svg`),
    />10000<[^]*Odds ratio, natural logarithm/,
  );
});

test('a stated rate gives an absolute effect although a limit overflows', async () => {
  const risks = [{ per1000: '100', source: 'A cohort' }];
  const { review } = await imported('Study,log rate ratio,SE\nEk 2019,0.693147,3200\n');
  const cells = await findingsOf(review, { risks });
  assert.match(cells, /100 more per 1,000 person-years \(100 fewer to >10¹⁰⁰ more\)/);
});

test('a difference in a very small unit is not shown as zero', async () => {
  const { review } = await imported('Study,MD,SE\nEk 2019,0.0000000000005,0.0000000000001\n');
  assert.match(await findingsOf(review), /5×10⁻¹³ higher/);
  assert.match(await read(review, 'exports/review.html'), /5×10⁻¹³ \(95% CI 3\.04×10⁻¹³ to 6\.96×10⁻¹³\)/);
});

test('a narrow interval adds no digits that were not calculated', async () => {
  const { review, analysis } = await imported('Study,MD,SE\nEk 2019,1234567.12345,0.0001\n');
  assert.match((await pooled(review, analysis.id)).forestSvg, />1234567\.123 \[/);
});

test('a proportion of a huge population has the right interval and size', async () => {
  const studies = [0, 2e15].map((cases) => () => outcomeTables([[{}, { cases, participants: 4e15 }]]));
  const review = await analyseAll(await reviewOf(daemon, studies, EXTREME_QUESTIONS));
  const analysis = (await analysesOf(review))[0]!;
  // These logits are too far apart for the proposed GLMM.
  assert.match((await pooled(review, analysis.id)).warning!, /did not converge/);
  const definition = { ...analysis.definition, glmm: false };
  await post(review, `analyses/${analysis.id}`, { baseVersion: analysis.version, definition });
  const [none, half] = (await pooled(review, analysis.id)).rows.map(({ interval }) => Number(interval!.upper));
  assert.equal(none!.toPrecision(4), (-Math.log(0.025) / 4e15).toPrecision(4));
  assert.equal(half!.toFixed(10), (0.5 + 1.96 * Math.sqrt(0.25 / 4e15)).toFixed(10));
  assert.match(await findingsOf(review), /At least 1×10¹⁵/);
});

test('the changes show a total whose limit overflows', async () => {
  const { review, analysis } = await imported(WIDE);
  const version = await post(review, 'versions', { name: 'First' });
  const exclusions = [{ studyId: (await pooled(review, analysis.id)).rows[1]!.studyId, reason: 'Not randomised' }];
  const definition = { ...analysis.definition, exclusions };
  await post(review, `analyses/${analysis.id}`, { baseVersion: analysis.version, definition });
  assert.match(
    await read(review, `versions/${version.id}/changes`),
    /80197267\.41 \(95% CI <10⁻¹⁰⁰ to >10¹⁰⁰; 1 study\)/,
  );
  const arrows = /v-4l-7 4l7 4z.*v-4l7 4l-7 4z/;
  assert.match(await read(review, `versions/${version.id}/analyses/${analysis.id}/steps.svg`), arrows);
});

function anyModel(extremes: Extremes, hasCounts: boolean): object {
  return extremes.pick([
    { model: 'inverseVariance' },
    { model: extremes.pick(['reml', 'derSimonianLaird']), hartungKnapp: extremes.pick([true, false]) },
    { model: 'reml', threeLevel: true, experimentsApart: true },
    ...(hasCounts ? [{ model: 'mantelHaenszel' }, { model: 'derSimonianLaird', mantelHaenszelRandom: true }] : []),
  ]);
}

/** Stores an analysis and a summary of findings for each way to pool. */
async function analyse(review: Review, extremes: Extremes): Promise<void> {
  const { sorting } = await proposed(review);
  const idOf = (arm: string) => sorting.interventions.find(({ name }) => name === arm)!.id;
  const amount = () => extremes.pick(['0.000001', '1', '1000000000']);
  for (const [at, { outcome, ...pooling }] of POOLINGS.entries()) {
    const isComparison = /^[A-Z]/.test(pooling.measure);
    const sides = isComparison ? { interventionId: idOf('Drug'), comparatorId: idOf('Placebo') } : {};
    const definition = {
      name: `Analysis ${at}`,
      formId: review.form,
      biasFormId: review.form,
      outcomes: [outcome],
      times: ['1 year'],
      moderators: ['dose'],
      conventions: extremes.pick(['metafor', 'revman5']),
      subgroupQuestionId: extremes.pick(['children', undefined]),
      ...anyModel(extremes, ['Events', 'Rates'].includes(outcome) && !('peto' in pooling)),
      ...sides,
      ...pooling,
    };
    const { id } = await post(review, 'analyses', { definition, ...(at === 0 && { sorting }) });
    const risk = { label: 'Stated', per1000: extremes.pick(['0.000001', '999.999999']), source: 'A cohort' };
    const assumed = pooling.measure.endsWith('MD')
      ? { scale: { unit: 'mm', sd: amount(), mean: amount(), source: 'A cohort' }, importantDifference: amount() }
      : {
          risks: [risk, { label: 'Median' }],
          importantPer1000: amount(),
          eventFree: extremes.pick([true, false]),
        };
    const rows = [{ id: 'a', outcome, followUp: '1 year', analysisId: id, ...assumed }];
    await post(review, 'grade-tables', { definition: { ...sides, rows } });
  }
}

/** Precise studies hide the others in a total, so only one or two stay. */
async function leaveMostOut(review: Review, extremes: Extremes): Promise<void> {
  for (const { id, version, definition } of await analysesOf(review)) {
    const kept = [extremes.pick(review.studies), extremes.pick([extremes.pick(review.studies), undefined])];
    const exclusions = review.studies
      .filter((each) => !kept.includes(each))
      .map((studyId) => ({ studyId, reason: 'Other' }));
    await post(review, `analyses/${id}`, { baseVersion: version, definition: { ...definition, exclusions } });
  }
}

async function readResults(review: Review): Promise<void> {
  for (const path of ['checks', 'summary-of-findings', 'exports/manuscript.json', 'exports/review.html'])
    await read(review, path);
  for (const { id } of await analysesOf(review))
    for (const name of ANALYSIS_EXPORTS) await read(review, `analyses/${id}/exports/${name}`);
}

for (const seed of SEEDS)
  test(`seed ${seed}: every output of extreme numbers has only real numbers`, async () => {
    const extremes = new Extremes(seed);
    const study = () => extremes.study();
    const review = await reviewOf(
      daemon,
      Array.from({ length: 13 }, () => study),
      EXTREME_QUESTIONS,
    );
    await analyse(review, extremes);
    for (const { id, definition } of await analysesOf(review)) {
      const { rows, studies }: Schemas['AnalysisResult'] = JSON.parse(await read(review, `analyses/${id}/result`));
      assert.ok(rows.length > 0, definition.name);
      assert.equal(rows.length + studies.filter(({ reason }) => reason).length, review.studies.length, definition.name);
    }
    for (const name of FORM_EXPORTS) await read(review, `forms/${review.form}/exports/${name}`);
    await readResults(review);

    const version = await post(review, 'versions', { name: 'First' });
    await post(review, 'update', { versionId: version.id });
    await add(review, [study]);
    await leaveMostOut(review, extremes);
    await readResults(review);
    for (const name of ['content', 'manuscript.md', 'review.html', 'changes'])
      await read(review, `versions/${version.id}/${name}`);
  });

test('names of the greatest length pass through the same outputs', async () => {
  const long = (start: string) => start + 'ﷺ'.repeat(6660); // the character with the longest decomposition
  const lines = ['a', 'b'].map((name) => ({ means: [30, 40], subgroup: long(name) }));
  const study = trialWith({ '1 year': lines }, { outcome: { scale: long('mm') } });
  const review = await reviewOf(daemon, [study, study], TRIAL_QUESTIONS);
  await confirm(review, { name: 'é'.repeat(200), subgroupsWithin: 'participants' });
  const version = await post(review, 'versions', { name: 'First' });
  await add(review, [study]);
  await readResults(review);
  assert.match(await read(review, `versions/${version.id}/changes`), /; 3 studies/);
});
