// Fits and hints from the cache equal uncached ones, whichever member of the analysis changes. SEED chooses other rows.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changed } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { schemaNamed } from './support/contract.js';
import { Daemon } from './support/daemon.js';
import { randomSheet } from './support/described_sheets.js';
import { describedImport } from './support/descriptions.js';
import { body } from './support/screening.js';

type Changes = Partial<Schemas['AnalysisDefinition']>;
type Imported = Awaited<ReturnType<typeof describedImport>>;

const SEED = Number(process.env['SEED'] ?? 1);
const THREE_LEVELS = { rowCorrelation: undefined };
const TWO_LEVELS = { ...THREE_LEVELS, threeLevel: false };
const ONE_GROUP = { ...TWO_LEVELS, interventionId: undefined, comparatorId: undefined, better: undefined };

/** For each member, changes in which it differs from the imported analysis. Some need other members to be valid. */
function changesOf({ analyses, first, question, only }: Imported): Record<string, Changes[]> {
  const { definition, id } = analyses[0]!;
  const { studyId, label } = first.rows[0]!;
  const byRegion = { subgroupQuestionId: question('Region').id };
  const swapped = { interventionId: definition.comparatorId, comparatorId: definition.interventionId };
  const appraised = { biasFormId: definition.formId };
  return {
    name: [{ name: 'Another name' }],
    interventionId: [swapped],
    comparatorId: [swapped],
    outcomes: [{ outcomes: ['Another outcome'] }],
    times: [{ times: ['1 year'] }],
    measure: [{ measure: 'SMD' }],
    unit: [{ unit: 'points' }],
    better: [{ better: 'lower' }],
    scales: [{ unit: 'tenths', scales: [{ factor: '10' }] }],
    score: [{ score: 'change' }],
    model: [{ ...TWO_LEVELS, model: 'derSimonianLaird' }],
    hartungKnapp: [
      { ...TWO_LEVELS, hartungKnapp: true },
      { ...THREE_LEVELS, hartungKnapp: true },
    ],
    experimentsApart: [{ ...TWO_LEVELS, experimentsApart: false }],
    subgroupQuestionId: [byRegion, { subgroupQuestionId: question('Task').id }],
    subgroupsByBias: [{ ...appraised, subgroupsByBias: true }],
    biasFormId: [appraised],
    biasResults: [{ ...appraised, biasResults: ['Score'] }],
    withoutHighRisk: [{ ...appraised, withoutHighRisk: true }],
    exclusions: [{ exclusions: [{ studyId, reason: 'Another population' }] }],
    choices: [{ choices: [{ studyId, results: [label] }] }],
    window: [{ times: [], window: { from: '6 months' } }],
    changes: [{ changes: [{ better: 'lower' }] }],
    peto: [{ ...TWO_LEVELS, measure: 'OR', model: 'inverseVariance', peto: true }],
    ratioOfMeans: [{ ratioOfMeans: true }],
    mantelHaenszelRandom: [{ ...TWO_LEVELS, measure: 'RR', model: 'derSimonianLaird', mantelHaenszelRandom: true }],
    threeLevel: [TWO_LEVELS],
    conventions: [{ conventions: 'revman5' }],
    moderators: [['Age'], ['Delay'], ['Age', 'Route']].map((labels) => ({
      moderators: labels.map((each) => question(each).id),
    })),
    subgroupsWithin: [{ subgroupsWithin: 'arm' }],
    subgroups: [{ ...byRegion, subgroups: [{ name: 'Anywhere', includes: ['North', 'South'] }] }],
    onlyListedSubgroups: [{ ...byRegion, subgroups: [{ name: 'North' }], onlyListedSubgroups: true }],
    totals: [{ ...byRegion, totals: 'subtotals' }],
    sharedControl: [{ ...TWO_LEVELS, subgroupsWithin: 'arm', sharedControl: 'divided' }],
    order: [{ order: 'effect' }],
    axisFrom: [{ axisFrom: '-5', axisTo: '9' }],
    axisTo: [{ axisFrom: '-5', axisTo: '20' }],
    subgroupHeading: [{ ...byRegion, subgroupHeading: 'Where' }],
    conversions: [{ conversions: { medians: true } }],
    singleMean: [{ ...TWO_LEVELS, comparatorId: undefined, better: undefined, singleMean: true }],
    smallStudyTests: [{ smallStudyTests: true }],
    role: [{ role: 'other' }],
    event: [{ measure: 'RR', better: undefined, event: { is: 'unwanted' } }],
    glmm: [{ ...ONE_GROUP, measure: 'proportion', glmm: true }],
    restrictions: [only('Task', 'verbal'), only('Region', 'North')],
    trimFillEstimator: [{ ...TWO_LEVELS, trimFillEstimator: 'R0' }],
    ids: [{ ids: undefined }],
    mainAnalysisId: [{ role: 'sensitivity', mainAnalysisId: id }],
    rowCorrelation: [{ rowCorrelation: '0.6' }, { rowCorrelation: '0.2' }, THREE_LEVELS],
    predictionInterval: [{ ...TWO_LEVELS, predictionInterval: 't' }],
    asymmetryTest: [{ asymmetryTest: 'none' }],
    freemanTukey: [{ ...ONE_GROUP, measure: 'proportion', freemanTukey: true }],
    criticalRisk: [{ criticalRisk: 'included' }],
    neitherBetter: [{ better: undefined, neitherBetter: true }],
    healthyValues: ['0', '1'].map((value) => ({ measure: 'NMD', healthyValues: [{ value }] })),
    resultsApart: [{ ...THREE_LEVELS, resultsApart: true }],
    logModerators: [{ moderators: [question('Age').id], logModerators: [question('Age').id] }],
  };
}

test('a cached fit equals an uncached one after each member of its definition changes', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const sheet = randomSheet(SEED, 'arms side by side');
  const imported = await describedImport(daemon, sheet.text, sheet.answers, [sheet.recipe]);
  const { admin, path, get, analyses } = imported;
  const { definition } = analyses[0]!;
  const { id } = await body(admin.post(`${path}/analyses`, { definition }));
  const changes = changesOf(imported);
  const members = Object.keys(schemaNamed('#/components/schemas/AnalysisDefinition')['properties'] as object);
  // Another form gives other rows, as another outcome does.
  assert.deepEqual(['formId', ...Object.keys(changes)].sort(), members.sort());

  async function compare(after: string): Promise<void> {
    for (const report of [`/analyses/${id}/result`, '/checks']) {
      const [cached, uncached] = [await get(report), await get(`${report}?uncached=true`)];
      assert.deepEqual({ ...cached, asOf: '' }, { ...uncached, asOf: '' }, `${report} after ${after}, seed ${SEED}`);
    }
  }

  const cleared = Object.fromEntries(members.map((member) => [member, undefined]));
  let baseVersion = 1;
  for (const change of [...Object.values(changes).flat(), {}]) {
    const request = { baseVersion: baseVersion++, ...changed(cleared, { ...definition, ...change }) };
    const { status, text } = await admin.post(`${path}/analyses/${id}`, request);
    assert.equal(status, 200, `${JSON.stringify(change)}: ${text}`);
    await compare(JSON.stringify(change));
  }
  const { methods } = await get('/analyses');
  const chosen = { ...methods, regressionTest: true, beggTest: true, trimAndFill: 'L0' };
  await body(admin.post(`${path}/protocol/methods`, { methods: chosen }));
  await compare('the review’s methods');
});
