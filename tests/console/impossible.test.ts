// One table of cases for the console's warnings and the daemon's omissions.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Answer, Question } from '../../web/src/rules/tree.js';
import { OUTCOMES } from './templates.js';
import { numberWarnings } from '../../web/src/rules/warnings.js';
import { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import {
  cells,
  complete,
  exported,
  flatten,
  outcomeTables,
  type OutcomeTable,
  type Tree,
} from '../http/support/results.js';
import { republish } from '../http/support/publishing.js';
import { Review } from '../http/support/review.js';

const arms = (format: string, row: Tree, more: Tree = {}): OutcomeTable => [{ format, ...more }, row, row];
const alone = (format: string, row: Tree): OutcomeTable => [{ format }, row];
const estimate = (estimateType: string, value: string, row: Tree): OutcomeTable => [
  { format: 'estimate', estimateType },
  { estimate: value, ...row },
];
const interval = (ciLower: string, ciUpper: string) => ({ ciLower, ciUpper });
const counts = { truePositives: 0, falsePositives: 0, falseNegatives: 0 },
  participants = 10;

/** The table, the daemon's reason, and the questions at which the console warns. A missing number is no warning. */
const CASES: [OutcomeTable, string?, ...string[]][] = [
  [arms('events', { events: 10, participants })],
  [arms('events', { events: 11, participants }), 'tooManyEvents', 'events'],
  [arms('events', { events: -1, participants }), 'negative', 'events'],
  [arms('events', { events: 0, participants: 0 }), 'tooFewParticipants', 'participants'],
  [arms('events', { events: 1 }), 'noParticipants'],
  [arms('events', { participants, notReported: ['events'] }), 'notReported'],
  [arms('events', { events: 1, participants, notReported: ['events'] }), 'contradictory', 'events'],
  [arms('meanSd', { mean: '-1', sd: '0', participants: 2 })],
  [arms('meanSd', { mean: '1', sd: '-0.1', participants }), 'negative', 'sd'],
  [arms('meanSd', { mean: '1', sd: '1', participants: 1 }), undefined, 'sd'],
  [arms('meanSe', { mean: '1', se: '1', participants: 1 }), undefined, 'se'],
  [arms('meanSd', { mean: '1', sd: '1', participants: 0 }), 'tooFewParticipants', 'participants'],
  [arms('meanSd', { mean: '1', participants, notReported: ['sd'] }), 'notReported'],
  [arms('meanSe', { mean: '1', se: '-1', participants }), 'negative', 'se'],
  [arms('meanCi', { mean: '1', ...interval('1', '2'), participants })],
  [arms('meanCi', { mean: '3', ...interval('1', '2'), participants }), 'outOfOrder', 'mean'],
  [arms('meanCi', { mean: '1', ...interval('1', '1.0'), participants }), 'outOfOrder', 'ciUpper'],
  [arms('meanCi', { mean: '1', ...interval('0', '2'), participants: 1 }), 'tooFewParticipants', 'ciLower'],
  [arms('meanCi', { mean: '1', ...interval('0', '2'), participants }, { ciLevel: '0.95' }), 'outOfRange', 'ciLevel'],
  [arms('meanCi', { mean: '1', ...interval('0', '2'), participants }, { ciLevel: '100' }), 'outOfRange', 'ciLevel'],
  [arms('meanCi', { mean: '1', ciLower: '0', participants }), 'noSpread'],
  [arms('median', { median: '2', q1: '2', q3: '10', participants })],
  [arms('median', { median: '2', minimum: '3', participants }), 'outOfOrder', 'median'],
  [arms('median', { median: '2', q3: '5', maximum: '4', participants }), 'outOfOrder', 'maximum'],
  [arms('rate', { eventCount: 30, personTime: '0.5' })],
  [arms('rate', { eventCount: 3, personTime: '0' }), 'outOfRange', 'personTime'],
  [arms('rate', { eventCount: -3, personTime: '1' }), 'negative', 'eventCount'],
  [arms('rate', { eventCount: 3 }), 'noPersonTime'],
  [estimate('MD', '-1', interval('-2', '0'))],
  [estimate('RD', '-0.08', interval('-0.12', '-0.04'))],
  [estimate('RD', '-8', { se: '2' }), 'unclearPercent', 'estimate', 'se'],
  [estimate('RD', '0.2', interval('-1.4', '1.8')), 'unclearPercent', 'ciLower', 'ciUpper'],
  [
    [
      { format: 'estimate', estimateType: 'RD', scale: 'Percentage points' },
      { estimate: '-8', se: '2' },
    ],
  ],
  [estimate('HR', '-1', { se: '1' }), 'outOfRange', 'estimate'],
  [estimate('OR', '1', interval('0', '2')), 'outOfRange', 'ciLower'],
  [estimate('RR', '1', interval('2', '0.5')), 'outOfOrder', 'estimate', 'ciUpper'],
  [estimate('SMD', '1', { se: '0' }), 'outOfRange', 'se'],
  [estimate('SMD', '1', {}), 'noPrecision'],
  [alone('proportion', { cases: 11, participants }), 'tooManyEvents', 'cases'],
  [alone('incidence', { cases: 11, personTime: '10' })],
  [alone('correlation', { correlation: '-1', participants })],
  [alone('correlation', { correlation: '1.01', participants }), 'outOfRange', 'correlation'],
  [alone('diagnostic', { ...counts, trueNegatives: 1 })],
  [alone('diagnostic', { ...counts, trueNegatives: 0 }), 'tooFewParticipants', 'trueNegatives'],
  [alone('diagnostic', { ...counts, falsePositives: -1, trueNegatives: 5 }), 'negative', 'falsePositives'],
  [alone('diagnostic', counts), 'incompleteTable'],
];

// Without its bounds, the form accepts every case.
const questions = OUTCOMES.definition.questions.map((question) => ({ ...question, min: undefined, max: undefined }));

test('the console warns of each impossible number', () => {
  for (const [table, , ...expected] of CASES) {
    const warnings = numberWarnings(questions as Question[], flatten(outcomeTables([table])) as Answer[]);
    assert.deepEqual([...new Set(warnings.map(({ place }) => place.question))], expected, JSON.stringify(table));
  }
});

test('a size may be a fraction beside a mean, but not beside events', () => {
  const decimal = questions.map((each) => (each.measures === 'participants' ? { ...each, kind: 'decimal' } : each));
  const warned = (table: OutcomeTable) =>
    numberWarnings(decimal as Question[], flatten(outcomeTables([table])) as Answer[]).length > 0;
  assert.equal(warned(arms('meanSd', { mean: '1', sd: '1', participants: '7.5' })), false);
  assert.equal(warned(arms('events', { events: 1, participants: '7.0' })), false);
  assert.equal(warned(arms('events', { events: 1, participants: '7.5' })), true);
});

test('the effect table leaves out the same ones, and exports the others', async (t) => {
  const daemon = await Daemon.start();
  t.after(() => daemon.done());
  const review = await Review.create(daemon);
  // Too many events are not approved, so those questions get their measures afterwards.
  const isCount = ({ measures = '' }) => ['events', 'cases'].includes(measures);
  await review.addForm(
    { target: 1 },
    questions.map((each) => (isCount(each) ? { ...each, measures: undefined } : each)),
  );
  await review.addStudies([{ title: 'A trial' }]);
  const tables = CASES.map(([[outcome, ...rows]], at): OutcomeTable => [{ ...outcome, outcome: `${at}` }, ...rows]);
  await complete(review, await review.member('reviewer'), review.studies[0]!, outcomeTables(tables));
  await approve(review);
  await republish(review, questions);
  const found = [
    ...cells(await exported(review, 'effects.csv'), 'outcome'),
    ...new Set(cells(await exported(review, 'left-out.csv'), 'outcome', 'reason')),
  ];
  assert.deepEqual(found.sort(), CASES.map(([, reason], at) => (reason ? `${at}|${reason}` : `${at}`)).sort());
});
