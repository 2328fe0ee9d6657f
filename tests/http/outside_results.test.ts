// The sheet for netmeta, and a result that another program computed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { atWeek8, CONVERSION_QUESTIONS, mean, MEDIANS, REPORTED, trialOf as tablesOf } from './support/conversions.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { add, QUESTIONS, reviewOf } from './support/outcome-form.js';
import {
  analyse,
  NETWORK,
  networkSheet,
  outsideResult,
  png,
  trialOf,
  undecodablePng,
  uploadFigure,
} from './support/outside.js';
import { estimated } from './support/pooling.js';
import type { Tree } from './support/results.js';
import { markRetracted } from './support/retractions.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Outside = Schemas['OutsideDefinition'];

const NAMES = ['Alpha', 'Beta', 'Placebo'];
const ESTIMATE = { measure: 'Odds ratio', value: '0.55', lower: '0.31', upper: '0.97' };
const ENTERED = { method: 'We used netmeta 3.2', text: 'Beta ranked <first>.', estimate: ESTIMATE };

const get = (review: Review, path: string) => review.admin.get(`${review.path}/${path}`);
const send = (review: Review, path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
const post = (review: Review, path: string, request: object) => body(send(review, path, request));
const findingsOf = async (review: Review): Promise<string[]> =>
  (await body(get(review, 'checks'))).findings
    .filter(({ kind }: Schemas['ReviewFinding']) => /^outdated/.test(kind))
    .map(({ kind }: Schemas['ReviewFinding']) => kind);

/** Stores these members, for the data that the export has now. */
async function enter(review: Review, id: string, members: Partial<Outside>) {
  const { synthesis, outside } = await outsideResult(review, id);
  const stored = synthesis.definition.outside!;
  const source = { ...stored.source, dataId: outside!.data!.id, asOf: outside!.data!.asOf };
  const definition = { ...synthesis.definition, outside: { ...stored, ...members, source } };
  await post(review, `syntheses/${id}`, { baseVersion: synthesis.version, definition });
}

async function computed(review: Review, source: Outside['source'], members: Partial<Outside> = ENTERED) {
  const { id } = await post(review, 'syntheses', { definition: { name: 'The network', outside: { source } } });
  await enter(review, id, members);
  return id as string;
}

async function network() {
  const review = await reviewOf(daemon, NETWORK);
  return { review, analysisId: await analyse(review, NAMES) };
}

test('the sheet has every pair of a study’s arms, and corrects all of them for one zero cell', async () => {
  const { review, analysisId } = await network();
  const lines = parseRecords(await networkSheet(review, analysisId));
  assert.deepEqual(
    lines
      .map((line) => [line['studlab'], line['treat1'], line['treat2'], line['event1'], line['event2']].join())
      .sort(),
    [
      'S0 n.d.,Alpha,Placebo,20,30',
      'S1 n.d.,Alpha,Beta,4,0',
      'S1 n.d.,Alpha,Placebo,4,9',
      'S1 n.d.,Beta,Placebo,0,9',
      'S2 n.d.,Alpha,Beta,12,10',
    ],
  );
  const effect = (events: string) =>
    Number(lines.find((line) => `${line['event1']} ${line['event2']}` === events)!['TE']);
  assert.equal(effect('20 30').toFixed(8), Math.log(20 / 80 / (30 / 70)).toFixed(8));
  assert.equal(effect('4 9').toFixed(8), Math.log(4.5 / 96.5 / (9.5 / 91.5)).toFixed(8));
  assert.equal((effect('4 0') + effect('0 9')).toFixed(8), effect('4 9').toFixed(8));
});

test('a study of three interventions that lacks one estimate has no effects, and says why', async () => {
  const hazards = { outcome: 'Death', estimateType: 'HR' };
  const review = await reviewOf(daemon, [
    estimated(hazards, ['0.8', '0.64', '1']),
    estimated(hazards, ['0.8', '0.64', '1'], ['Other', 'Placebo']),
  ]);
  const lines = parseRecords(
    await networkSheet(review, await analyse(review, ['Drug', 'Other', 'Placebo'], { measure: 'HR' })),
  );
  assert.deepEqual(
    lines.map((line) => line['TE'] && Number(line['TE']).toFixed(4)),
    ['-0.2231', '', '', ''],
  );
  assert.equal(lines.filter((line) => /needs an effect for each pair/.test(line['note']!)).length, 2);
});

test('converted effects of three arms are in the sheet only if they add up', async () => {
  const names = ['Drug', 'Other', 'Placebo'];
  const threeArms = (...rows: Tree[]) => tablesOf([atWeek8(rows)], names);
  const review = await reviewOf(
    daemon,
    [threeArms(mean(5, 4), mean(6, 4), mean(9, 4)), threeArms(mean(5, 2), mean(6, 4), mean(9, 8))],
    CONVERSION_QUESTIONS,
  );
  const conversions = { otherMeasures: true, signs: [{ reversed: false }] };
  const settings = { outcomes: ['Pain'], times: ['8 weeks'], conversions };
  const lines = parseRecords(await networkSheet(review, await analyse(review, names, settings)));
  assert.deepEqual(lines.map((line) => line['note'] || Number(line['TE']).toFixed(4)).sort(), [
    '-0.4534',
    '-1.3603',
    '-1.8138',
    ...Array(3).fill('Its effects were converted one pair at a time, and do not add up.'),
  ]);
});

test('the sheet marks converted numbers', async () => {
  const review = await reviewOf(daemon, [...REPORTED, MEDIANS], CONVERSION_QUESTIONS);
  const settings = {
    outcomes: ['Pain'],
    times: ['8 weeks'],
    measure: 'MD',
    unit: 'VAS',
    conversions: { medians: true },
  };
  const lines = parseRecords(await networkSheet(review, await analyse(review, ['Drug', 'Placebo'], settings)));
  assert.deepEqual(
    lines.map((line) => line['conversions']),
    ['', '', 'medians'],
  );
});

test('a result is outdated when a numeric moderator of its rows has other values', async () => {
  const questions = ['age', 'weight'].map((id) => ({ id, label: id, kind: 'integer' as const }));
  const studies = NETWORK.map((study) => () => ({ ...study(), age: 40, weight: 70 }));
  const review = await reviewOf(daemon, studies, [...QUESTIONS, ...questions]);
  const analysisId = await analyse(review, NAMES, { moderators: ['age'] });
  const id = await computed(review, { export: 'rows', analysisId });
  assert.equal((await outsideResult(review, id)).outside!.outdated, false);

  const { definition } = (await body(get(review, 'analyses'))).items[0];
  await post(review, `analyses/${analysisId}`, {
    baseVersion: 1,
    definition: { ...definition, moderators: ['weight'] },
  });
  assert.equal((await outsideResult(review, id)).outside!.outdated, true);
});

test('an outdated result is not credited with the studies of the present export', async () => {
  const { review, analysisId } = await network();
  const outsideResultId = await computed(review, { export: 'network', analysisId }, { ...ENTERED, participants: 700 });
  const row = { id: 'a', outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId };
  await post(review, 'grade-tables', { definition: { rows: [row] } });
  const certainty = async () => textOf(await manuscriptOf(review), 'certainty');
  assert.match(await certainty(), /Death \| 700\n\(3 studies\) \| Odds ratio 0\.55/);

  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  assert.match(await certainty(), /Death \| 700 \| Odds ratio 0\.55/);
  const finding = /<li><h4>Death<.*/.exec((await get(review, 'exports/review.html')).text)![0];
  assert.match(finding, /Another program computed this result from data that have since changed/);

  await post(review, `analyses/${analysisId}/delete`, { baseVersion: 1 });
  assert.match(await certainty(), /Death \| 700 \| Odds ratio 0\.55/);
});

test('a result is outdated, and a finding, when its export gets other data', async () => {
  const { review, analysisId } = await network();
  const ids = [
    await computed(review, { export: 'network', analysisId }),
    await computed(review, { export: 'rows', analysisId }),
    await computed(review, { export: 'results', formId: review.form }),
  ];
  const outdated = () => Promise.all(ids.map(async (id) => (await outsideResult(review, id)).outside!.outdated));
  const sheet = await networkSheet(review, analysisId);
  assert.deepEqual(await outdated(), [false, false, false]);
  assert.deepEqual(await findingsOf(review), []);

  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  assert.deepEqual(await outdated(), [true, false, true]);
  assert.deepEqual(await findingsOf(review), ['outdatedOutsideResult', 'outdatedOutsideResult']);
  assert.match(textOf(await manuscriptOf(review), 'outside'), /This result is outdated/);
  const { asOf } = (await outsideResult(review, ids[0]!)).synthesis.definition.outside!.source;
  assert.equal(await networkSheet(review, analysisId, `?asOf=${asOf}`), sheet);

  await enter(review, ids[0]!, {});
  assert.deepEqual(await outdated(), [false, false, true]);
  await post(review, `analyses/${analysisId}/delete`, { baseVersion: 1 });
  assert.deepEqual(await outdated(), [true, true, true]);
  assert.equal((await outsideResult(review, ids[1]!)).outside!.problem, 'Its analysis was deleted.');
});

test('it is rated with GRADE, and its rating is outdated with it', async () => {
  const { review, analysisId } = await network();
  const outsideResultId = await computed(review, { export: 'network', analysisId }, { ...ENTERED, participants: 700 });
  const row = { id: 'a', outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId };
  const unknown = await send(review, 'grade-tables', {
    definition: { rows: [{ ...row, outsideResultId: analysisId }] },
  });
  assert.match(unknown.text, /The review has no such outside result/);
  const table = (await post(review, 'grade-tables', { definition: { rows: [row] } })).id;
  const shown = async () => (await summaryOf(review)).tables[0]!.rows[0]!;
  const rating = { ...seen(await shown()), judgement: judgement({ imprecision: [1, 'Few deaths'] }) };
  await post(review, `grade-tables/${table}/rate`, rating);
  assert.match(
    textOf(await manuscriptOf(review), 'certainty'),
    /Death \| 700\n\(3 randomised trials\) \| Odds ratio 0\.55 \(95% CI 0\.31 to 0\.97\)a \| Moderateb \| Beta may reduce deaths\./,
  );

  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  assert.deepEqual(await findingsOf(review), ['outdatedOutsideResult', 'outdatedRating']);
  await enter(review, outsideResultId, {});
  assert.equal((await shown()).state, 'outdated');
  await post(review, `syntheses/${outsideResultId}/delete`, { baseVersion: 3 });
  assert.equal((await shown()).problem, 'The outside result of this outcome was deleted.');
});

test('a version keeps its figure, also after a change, a deletion and a dump', async () => {
  const { review, analysisId } = await network();
  const [first, second] = [png(1750, 1000), png(40, 30)];
  const figureId = (await body(uploadFigure(review, first))).id;
  assert.equal((await body(uploadFigure(review, first))).id, figureId);
  const id = await computed(
    review,
    { export: 'network', analysisId },
    { ...ENTERED, figureId, caption: 'Its <graph>' },
  );
  const manuscript = await manuscriptOf(review);
  assert.match(
    textOf(manuscript),
    /The network\. This analysis was computed with another program, from .* We used netmeta 3\.2\./,
  );
  assert.match(
    textOf(manuscript, 'outside'),
    /^Odds ratio 0\.55 \(95% CI 0\.31 to 0\.97\)\. .*\nBeta ranked <first>\.\nIts <graph>$/,
  );
  const version = (await post(review, 'versions', { name: 'Submitted' })).id;
  const image = `<image href="data:image/png;base64,${first.toString('base64')}" width="875" height="500"/>`;
  const page = async () => (await get(review, `versions/${version}/review.html`)).text;
  assert.ok((await page()).includes(image));
  assert.ok((await page()).includes('Beta ranked &lt;first&gt;'));

  await enter(review, id, { figureId: (await body(uploadFigure(review, second))).id });
  const changes = await body(get(review, `versions/${version}/changes`));
  assert.deepEqual(changes.syntheses[0].details, ['“Figure” has changed. It is another image.']);
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  await verified(review);
  assert.ok((await outsideResult(review, id)).figurePages![0]!.includes(second.toString('base64')));
  await post(review, `syntheses/${id}/delete`, { baseVersion: 3 });
  assert.ok((await page()).includes(image));
});

test('what is no figure, or no result, is refused with the reason', async () => {
  const { review, analysisId } = await network();
  for (const [bytes, reason] of [
    [Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'), /not a PNG or JPEG file/],
    [png(20, 20).subarray(0, -5), /damaged or cut short/],
    [undecodablePng(), /damaged or cut short/],
    [png(16001, 1), /16001 × 1 pixels/],
    [Buffer.alloc(7 * 1024 * 1024 + 1), /BodyTooLarge/],
  ] as const)
    assert.match((await uploadFigure(review, bytes)).text, reason);

  const source = { export: 'network', analysisId, dataId: analysisId, asOf: '2026-03-01T09:30:00.000Z' };
  for (const [outside, reason] of [
    [{ source: { export: 'network', analysisId }, text: 'Found' }, /needs the id of the data/],
    [{ source: { ...source, analysisId: review.form } }, /no such analysis/],
    [{ source: { ...source, export: 'results' } }, /Choose the form whose results are exported/],
    [{ source, estimate: { ...ESTIMATE, value: '1.2' } }, /outside its interval/],
    [{ source, estimate: { ...ESTIMATE, upper: undefined } }, /both limits/],
    [{ source, figureId: analysisId, caption: 'A graph' }, /no such figure/],
  ] as const)
    assert.match((await send(review, 'syntheses', { definition: { name: 'Wrong', outside } })).text, reason);
});

test('a result names the retracted studies of its export, and they outdate its rating', async () => {
  const { review, analysisId } = await network();
  const ids = [
    await computed(review, { export: 'network', analysisId }),
    await computed(review, { export: 'rows', analysisId }),
    await computed(review, { export: 'results', formId: review.form }),
  ];
  const row = { id: 'a', outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId: ids[0] };
  const table = (await post(review, 'grade-tables', { definition: { rows: [row] } })).id;
  const shown = async () => (await summaryOf(review)).tables[0]!;
  await post(review, `grade-tables/${table}/rate`, { ...seen((await shown()).rows[0]!), judgement: judgement() });

  // The last study has no placebo, and so no row.
  for (const study of review.studies.slice(1)) await markRetracted(review, study);
  const results = await Promise.all(ids.map((id) => outsideResult(review, id)));
  assert.deepEqual(
    results.map(({ retractions }) => retractions!.studies.map(({ label }) => label).join()),
    ['S1 n.d.,S2 n.d.', 'S1 n.d.', 'S1 n.d.,S2 n.d.'],
  );
  assert.match(textOf(await manuscriptOf(review), 'outside'), /The data include 1 study with a retracted report: S1/);
  assert.equal((await shown()).rows[0]!.state, 'outdated');
  assert.ok((await shown()).footnotes.some(({ text }) => text.startsWith('This includes 2 studies with a retracted')));
});

test('a version is compared although a rated row has lost its result', async () => {
  const { review, analysisId } = await network();
  const outsideResultId = await computed(review, { export: 'network', analysisId });
  const row = { id: 'a', outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId };
  const table = (await post(review, 'grade-tables', { definition: { rows: [row] } })).id;
  const rated = seen((await summaryOf(review)).tables[0]!.rows[0]!);
  await post(review, `grade-tables/${table}/rate`, { ...rated, judgement: judgement() });
  await post(review, `syntheses/${outsideResultId}/delete`, { baseVersion: 2 });
  const version = (await post(review, 'versions', { name: 'Submitted' })).id;
  assert.deepEqual((await body(get(review, `versions/${version}/changes`))).ratings, []);
});

test('a result cannot claim more studies than the review has, and asks for a correction when it comes to', async () => {
  const { review, analysisId } = await network();
  const source = { export: 'network', analysisId } as const;
  const refused = await send(review, 'syntheses', {
    definition: { name: 'Wrong', outside: { source, studyCount: 4 } },
  });
  assert.equal(refused.json.errors[0].pointer, '/definition/outside/studyCount');
  assert.match(refused.text, /The review includes only 3 studies/);

  const outsideResultId = await computed(review, source, { ...ENTERED, studyCount: 3 });
  const row = { id: 'a', outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId };
  await post(review, 'grade-tables', { definition: { rows: [row] } });
  const request = async () => (await summaryOf(review)).tables[0]!.rows[0]!.request;
  assert.doesNotMatch((await request()) ?? '', /number of studies/);
  await post(review, `studies/${review.studies[0]}/remove`, { reason: 'Not a trial' });
  assert.equal(await request(), 'Correct the number of studies: the review includes only 2.');
  await enter(review, outsideResultId, { text: 'Another text' });
});

test('the methods claim no computation before a result is entered', async () => {
  const { review, analysisId } = await network();
  const outside = { source: { export: 'network', analysisId } };
  await post(review, 'syntheses', { definition: { name: 'The network', outside } });
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /“The network” has no result yet/);
  assert.doesNotMatch(text, /another program/);
});
