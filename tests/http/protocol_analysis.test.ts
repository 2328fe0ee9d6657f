// The first proposal: each listed outcome, all interventions against their controls, at the longest follow-up.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled, proposed } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { counts, hazardRatio, means, Meanings, type Listed, type Study, type Table } from './support/meaning.js';
import { markProtocol } from './support/protocol.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const OUTCOMES: Listed[] = [
  { id: 'death', label: 'Death', outcome: { type: 'events', event: { name: 'death', is: 'unwanted' } } },
  { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'mm', direction: 'lower' } },
];
const deaths = (time: string, ...events: number[]): Table => ({ ...counts({ listed: 'death' }, ...events), time });
const trial = (id: string, arms: string[], ...tables: Table[]): Study => ({ id, arms, tables });
const THREE = [
  trial(
    'A',
    ['Empagliflozin 10 mg', 'Empagliflozin 25 mg', 'Placebo'],
    deaths('1 year', 2, 3, 4),
    deaths('3.1 years', 6, 5, 9),
  ),
  trial('B', ['Dapagliflozin', 'Matching placebo'], deaths('36 weeks', 2, 4)),
  trial('C', ['Canagliflozin', 'Usual care'], deaths('End of treatment', 7, 8)),
];

const nameOf = (label: string) => label.replace(' n.d.', '');
const protocolOf = async (made: Meanings): Promise<Schemas['ProtocolProposals']> =>
  (await made.get('analysis-proposals')).protocol;
const rowsOf = ({ rows }: Schemas['ProtocolProposal']) =>
  rows.map(
    (row) =>
      `${nameOf(row.label)}: ${row.intervention!.split(' + ').sort().join(' + ')} v ${row.comparator}, ${row.time}`,
  );
const reasonsOf = ({ studies }: Schemas['AnalysisResult']) =>
  studies.flatMap(({ label, reason }) => (reason ? `${nameOf(label)} ${reason}` : []));

/** Stores a proposal, and checks that the plot has what it promised. */
async function confirmed(made: Meanings, at = 0): Promise<Schemas['AnalysisResult']> {
  const { sorting, proposals } = await protocolOf(made);
  const { definition, studyCount, rows, waiting } = proposals[at]!;
  const result = await pooled(made.review, (await made.post('analyses', { definition, sorting })).id);
  assert.equal(result.pooled!.studyCount, studyCount);
  assert.deepEqual(
    [result.rows, result.studies.filter(({ reason, needsAttention }) => reason && needsAttention)].map((list) =>
      list.map(({ label }) => label),
    ),
    [rows, waiting].map((list) => list.map(({ label }) => label)),
  );
  return result;
}

test('three trials with their own arms and times are one proposal, which leaves no problem behind', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, THREE);
  const { proposals, protocol: unasked } = await proposed(made.review);
  assert.equal(unasked, undefined, 'a client can ask for the interventions apart');
  const protocol = await protocolOf(made);
  assert.deepEqual(
    proposals.map(({ studyCount }) => studyCount),
    [1, 1, 1],
  );
  assert.deepEqual(
    protocol.sorting.interventions.map(({ name }) => name),
    ['Intervention', 'Control'],
  );
  assert.deepEqual(protocol.proposals.map(rowsOf), [
    [
      'A: Empagliflozin 10 mg + Empagliflozin 25 mg v Placebo, 3.1 years',
      'B: Dapagliflozin v Matching placebo, 36 weeks',
      'C: Canagliflozin v Usual care, End of treatment',
    ],
  ]);
  assert.deepEqual((await made.get('analyses')).sorting.arms, [], 'nothing is grouped unasked');

  const { rows, pooled: total } = await confirmed(made);
  assert.equal(total!.studyCount, 3);
  const [{ intervention, comparator }] = rows as [Schemas['AnalysisRow']];
  assert.deepEqual(
    [intervention, comparator],
    [
      { events: '11', n: '200' },
      { events: '9', n: '100' },
    ],
  );
  assert.deepEqual(await made.findings('analysis', 'splitAnalysis', 'mixedComparison', 'unclearName'), []);
  assert.deepEqual((await protocolOf(made)).proposals, []);
});

test('times of different lengths are no problem, and arms are none while all are grouped apart', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, [
    trial('A', ['Aspirin', 'Placebo'], deaths('3.1 years', 6, 9)),
    trial('B', ['Heparin', 'Placebo'], deaths('36 weeks', 2, 4)),
  ]);
  assert.deepEqual(await made.findings('splitAnalysis', 'mixedComparison'), [
    'mixedComparison: Death. Treatments: Aspirin; Heparin.',
  ]);
  await made.sortArms(['Aspirin'], ['Placebo'], ['Heparin']);
  assert.deepEqual(await made.findings('splitAnalysis', 'mixedComparison'), []);
  assert.equal(await protocolOf(made), undefined, 'what a person keeps apart is not proposed together');
  await made.add([trial('C', ['Warfarin', 'Placebo'], deaths('2 years', 3, 5))]);
  assert.deepEqual(await made.findings('mixedComparison'), [
    'mixedComparison: Death. Treatments: Aspirin; Heparin; Warfarin.',
  ]);
  await made.sortArms(['Aspirin'], ['Placebo'], ['Heparin', 'Warfarin']);
  assert.deepEqual(await made.findings('mixedComparison'), []);
});

test('a later study joins if a person has grouped its names, and otherwise waits', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, THREE);
  const { analysis } = await confirmed(made);
  const pain = means({ listed: 'pain' }, 30, 40);
  await made.add([
    trial('D', ['Dapagliflozin', 'Placebo'], deaths('6 months', 1, 2), deaths('2 years', 3, 5), pain),
    trial('E', ['Metformin', 'Placebo'], deaths('1 year', 4, 5), pain),
  ]);
  const result = await pooled(made.review, analysis.id);
  assert.equal(result.rows.find(({ label }) => nameOf(label) === 'D')!.time, '2 years');
  assert.deepEqual(reasonsOf(result), ['E unsortedArm']);
  assert.deepEqual(reasonsOf(await confirmed(made)), [
    'A notReported',
    'B notReported',
    'C notReported',
    'E unsortedArm',
  ]);
});

test('the count leaves out a study without a marked control, without events, or of another kind', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, [
    ...THREE.slice(0, 2),
    { ...trial('D', ['Diet', 'Exercise'], deaths('1 year', 3, 4)), controls: 0 },
    trial('E', ['Dapagliflozin', 'Placebo'], deaths('1 year', 0, 0)),
    trial('F', ['Dapagliflozin', 'Placebo'], hazardRatio({ listed: 'death' }, 0.8)),
  ]);
  const { proposals, sorting } = await protocolOf(made);
  assert.deepEqual(
    proposals.map(({ definition, studyCount }) => `${definition.measure} ${studyCount}`),
    ['RR 2', 'HR 1'],
  );
  assert.ok(!sorting.arms.some(({ arm }) => arm === 'Diet' || arm === 'Exercise'));
  assert.deepEqual(reasonsOf(await confirmed(made)), ['D unsortedArm', 'F otherMeasure']);
});

test('a name that is a control in one study and a treatment in another is grouped for each study alone', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, [
    trial('A', ['Aspirin', 'Placebo'], deaths('1 year', 6, 9)),
    trial('B', ['Heparin', 'Aspirin'], deaths('1 year', 2, 4)),
  ]);
  const { proposals, sorting } = await protocolOf(made);
  assert.deepEqual(rowsOf(proposals[0]!), ['A: Aspirin v Placebo, 1 year', 'B: Heparin v Aspirin, 1 year']);
  assert.deepEqual(
    sorting.arms.filter(({ arm }) => arm === 'Aspirin').map(({ studyId }) => studyId),
    made.review.studies,
  );
  await confirmed(made);
});

test('scores on another scale are standardised, and wait for their direction', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, [
    trial('A', ['Drug 10 mg', 'Placebo'], means({ listed: 'pain' }, 30, 40)),
    trial('B', ['Drug 20 mg', 'Placebo'], means({ listed: 'pain' }, 32, 40)),
    trial('C', ['Drug 20 mg', 'Placebo'], means({ listed: 'pain', scale: 'Comfort' }, 60, 50)),
  ]);
  const result = await confirmed(made);
  assert.deepEqual(
    [result.analysis.definition.measure, result.intervention, result.comparator],
    ['SMD', 'Drug', 'Placebo'],
  );
  assert.deepEqual(reasonsOf(result), ['C unknownDirection']);
});

test('an analysis that was planned earlier names the two sides', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, THREE.slice(0, 2));
  const interventions = [
    { id: 'i1', name: 'No drug' },
    { id: 'i0', name: 'Gliflozins' },
  ];
  await made.post('interventions', { sorting: { version: 0, interventions, arms: [] } });
  assert.equal(await protocolOf(made), undefined);
  const id = await made.analyse('Death', 'RR', { times: [], window: {} });
  await made.post('interventions', { sorting: (await protocolOf(made)).sorting });
  const { rows, intervention } = await pooled(made.review, id);
  assert.deepEqual([intervention, ...rows.map((row) => row.intervention!.events)], ['Gliflozins', '11', '2']);
});

test('the protocol counts as planned only an analysis from before its mark', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, []);
  await made.sortArms(['Dapagliflozin'], ['Matching placebo']);
  const early = await made.analyse('Death', 'RR');
  await made.add(THREE.slice(1, 2));
  await markProtocol(made.review);
  await made.analyse('Pain', 'MD');
  assert.deepEqual((await made.get('protocol')).plannedAnalysisIds, [early]);
});

test('the methods say that each study gave its longest follow-up, unless a listed time comes first', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, THREE.slice(0, 2));
  await confirmed(made);
  assert.match(
    textOf(await manuscriptOf(made.review), 'synthesis'),
    /usable data for its comparison and outcome\. Where no time point was set, we took each study.s longest follow-up\./,
  );

  const listing = await Meanings.of(daemon, OUTCOMES, THREE);
  const { analysis } = await confirmed(listing);
  await listing.add([
    trial('D', ['Dapagliflozin', 'Placebo'], deaths('End of treatment', 1, 2), deaths('5 years', 5, 9)),
  ]);
  assert.equal((await pooled(listing.review, analysis.id)).rows.at(-1)!.time, 'End of treatment');
  assert.match(
    textOf(await manuscriptOf(listing.review), 'synthesis'),
    /longest follow-up, unless it reported a selected time/,
  );
});
