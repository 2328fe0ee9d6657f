// The normalised mean difference, from reviewers' forms. The studies are invented, and the numbers were checked in R.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, pooled, proposed, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { exported, cells } from './support/results.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { animalReview, cohorts, TWO_DOSES } from './support/shams.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Result = Schemas['AnalysisResult'];
const APART = { threeLevel: true, experimentsApart: true, resultsApart: true };
const Z = 1.959963984540054;

const effects = ({ rows }: Result, digits = 3) =>
  rows.map(({ estimate, interval }) =>
    [Number(estimate), (Number(interval!.upper) - Number(estimate)) / Z].map((each) => each.toFixed(digits)).join(' '),
  );

async function analysed(studies: Parameters<typeof animalReview>[1], changes: object = {}) {
  const review = await animalReview(daemon, studies);
  const id = await confirm(review, { measure: 'NMD', ...changes });
  return { review, id, result: await pooled(review, id) };
}

const causes = async (review: Review) =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.map(({ cause }: { cause?: string }) => cause);

test('two doses share a control, which is divided unless the rows are correlated', async () => {
  const { review, id, result } = await analysed([TWO_DOSES], APART);
  assert.deepEqual(effects(result), ['41.667 16.197', '66.667 14.434']);
  assert.deepEqual(result.rows[0]!.sources.map(({ part }) => part).sort(), ['comparator', 'intervention', 'sham']);

  const correlated = await redefine(review, id, { resultsApart: undefined, rowCorrelation: '0.5' });
  assert.deepEqual(effects(correlated), ['41.667 13.889', '66.667 11.785']);

  const standardised = await redefine(review, id, { measure: 'SMD', rowCorrelation: undefined, resultsApart: true });
  const [first, second] = [Math.sqrt(0.3505), Math.sqrt(0.4988)].map((se) => se.toFixed(3));
  assert.deepEqual(effects(standardised), [`-1.283 ${first}`, `-2.408 ${second}`]);
});

test('towards the sham is positive, whichever way the scale runs', async () => {
  const lower = cohorts({ Drug: [25, 4, 8], Vehicle: [40, 3, 12], Sham: [4, 1, 6] }, { direction: 'lower' });
  const higher = cohorts(
    { Drug: [75, 4, 8], Vehicle: [60, 3, 12], Sham: [96, 1, 6] },
    { scale: 'score', direction: 'higher' },
  );
  const { review, result } = await analysed([lower, higher]);
  assert.deepEqual(effects(result), ['41.667 13.889', '41.667 13.889']);
  assert.equal(result.better, 'higher');
  const manuscript = (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  assert.match(manuscript, /percentage of the difference between the control and the sham/);
  assert.doesNotMatch(manuscript, /higher (values|infarct)/i);
});

test('a study without a sham waits for the healthy value of its unit', async () => {
  const study = cohorts({ Drug: [25, 4, 8], Vehicle: [40, 3, 12] });
  const { review, id, result } = await analysed([study, study]);
  assert.deepEqual(result.studies[0]!.obstacles, [{ reason: 'noHealthyValue', name: 'mm3' }]);
  assert.ok((await causes(review)).includes('noHealthyValue'));
  assert.deepEqual((await redefine(review, id, { healthyValues: [{ unit: '%', value: '0' }] })).rows, []);

  const own = { studyId: result.studies[0]!.id, unit: 'mm3', value: '4' };
  const stated = await redefine(review, id, { healthyValues: [{ unit: 'mm3', value: '0' }, own] });
  assert.deepEqual(effects(stated), ['41.667 13.889', '37.500 12.500']);
  assert.match(stated.studies[0]!.explanation!, /the healthy value is taken to be 4\./);

  const definition = { ...stated.analysis.definition, healthyValues: [{ value: 'none' }] };
  const refused = await review.admin.post(`${review.path}/analyses`, { definition });
  assert.match(refused.text, /A healthy value is a number/);
});

test('a deficit near 0 is a finding, and no deficit gives no row', async () => {
  const near = cohorts({ Drug: [30, 4, 8], Vehicle: [40, 3, 12], Sham: [37, 2, 6] });
  const none = cohorts({ Drug: [30, 4, 8], Vehicle: [40, 3, 12], Sham: [40, 2, 6] });
  const { review, result } = await analysed([near, none, TWO_DOSES]);
  const states = result.studies.map(({ reason, needsAttention }) => `${reason} ${needsAttention}`);
  assert.deepEqual(states, ['undefined true', 'unusable true', 'undefined false']);
  assert.equal(effects(result)[0], '333.333 166.667');
  assert.ok((await causes(review)).includes('smallDeficit'));
});

test('an arm with two shams gives no row, and neither sham is a treatment', async () => {
  const study = () => {
    const tree = cohorts({ Drug: [25, 4, 8], Vehicle: [40, 3, 12], Sham: [4, 1, 6], Naive: [2, 1, 6] })();
    const [drug, , , naive] = (tree['arm'] as { instances: { $id: string; sham: string[] }[] }).instances;
    drug!.sham.push(naive!.$id);
    return tree;
  };
  const { review, result } = await analysed([study]);
  assert.deepEqual(result.rows, []);
  assert.match(result.studies[0]!.explanation!, /Its arms name different shams/);
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'control').flat(), ['Vehicle']);
});

test('a sham is neither a treatment nor a control, even if it is marked or named as one', async () => {
  const marked = cohorts({ Drug: [25, 4, 8], Vehicle: [40, 3, 12], Sham: [4, 1, 6] }, {}, ['Vehicle', 'Sham']);
  const review = await animalReview(daemon, [marked, TWO_DOSES]);
  const { proposals, sorting } = await proposed(review);
  assert.equal(proposals.length, 1);
  assert.deepEqual(new Set(cells(await exported(review, 'effects.csv'), 'control').flat()), new Set(['Vehicle']));

  const { definition } = proposals[0]!;
  const arms = sorting.arms.map((each) =>
    each.arm === 'Sham' ? { ...each, interventionId: definition.comparatorId } : each,
  );
  const { id } = await body(
    review.admin.post(`${review.path}/analyses`, { definition, sorting: { ...sorting, arms } }),
  );
  assert.equal((await pooled(review, id)).rows[0]!.estimate, '-15');
});
