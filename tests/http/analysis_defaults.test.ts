// A request with only its required members gets the analysis that the console gets.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { changed, chooseMethods, pooled, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import {
  analysisFindings,
  ASPIRIN,
  judgedCohorts,
  OUTCOMES,
  percentOf,
  rareEvents,
  ROBINS_I,
  toolOf,
  totalOf,
  trial,
} from './support/default_analyses.js';
import { approve } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { counts, means, Meanings } from './support/meaning.js';
import { cells, complete, exported, questions } from './support/results.js';
import { Review } from './support/review.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const proposalsOf = (made: Meanings, query = ''): Promise<Schemas['AnalysisProposals']> =>
  made.get(`analysis-proposals${query}`);

async function acceptFirst(made: Meanings, query = ''): Promise<Schemas['AnalysisResult']> {
  const { proposals, sorting } = await proposalsOf(made, query);
  return pooled(made.review, (await made.post('analyses', { definition: proposals[0]!.definition, sorting })).id);
}

const sortedArms = async (made: Meanings): Promise<string[]> =>
  (await made.get('analyses')).sorting.arms.map(({ arm }: Schemas['ArmAssignment']) => arm).sort();
const criticalEffects = async ({ review }: Pick<Meanings, 'review'>, column: string) =>
  cells(await exported(review, 'effects.csv'), column, 'critical_risk');
const pointersOf = ({ json }: { json: any }) => json.errors.map(({ code, pointer }: any) => `${code} ${pointer}`);

test('the first proposal pools Aspirin, Aspirin 100 mg and ASA', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  assert.equal(totalOf(await acceptFirst(made)), '0.81 (0.32 to 2.05)');
  assert.deepEqual(await analysisFindings(made), []);
  assert.deepEqual((await proposalsOf(made)).proposals, []);
});

test('so it does where the outcome is a question of the form', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, questions);
  await review.addStudies([{ title: 'A' }, { title: 'B' }, { title: 'C' }]);
  const reviewer = await review.member('reviewer');
  const trials = [
    ['Aspirin', 10, 20],
    ['Aspirin 100 mg', 15, 30],
    ['ASA', 40, 20],
  ] as const;
  for (const [at, [arm, treated, control]] of trials.entries()) {
    const instances = [
      { arm, control: false, n: 100, deaths: treated },
      { arm: 'Placebo', control: true, n: 100, deaths: control },
    ];
    await complete(review, reviewer, review.studies[at]!, { arm: { instances } });
  }
  await approve(review);
  assert.equal(totalOf(await acceptFirst(new Meanings(review, reviewer))), '0.81 (0.32 to 2.05)');
});

test('an analysis of aspirin alone groups only its two sides, and ASA waits', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  assert.ok((await proposalsOf(made)).protocol, 'a cached response, which the next request must not get');
  assert.equal(totalOf(await acceptFirst(made, '?withProtocol=false')), '0.50 (0.32 to 0.77)');
  assert.deepEqual(await sortedArms(made), ['Aspirin', 'Aspirin 100 mg', 'Placebo']);
  assert.deepEqual(await analysisFindings(made), ['unsortedArm: C']);
});

test("one response has both the protocol's analyses and those that keep the interventions apart", async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  const merged = await proposalsOf(made);
  const apart = await proposalsOf(made, '?withProtocol=false');
  assert.notDeepEqual(merged.proposals, apart.proposals);
  assert.deepEqual(await proposalsOf(made, '?protocolApart=true'), { ...apart, protocol: merged.protocol });
});

test('a late study still waits after an analysis of another outcome is created', async () => {
  const pain = { id: 'P', arms: ['Aspirin', 'Placebo'], tables: [means({ listed: 'pain' }, 30, 40)] };
  const made = await Meanings.of(daemon, OUTCOMES, [...ASPIRIN, pain]);
  await acceptFirst(made);
  await made.add([trial('D', 'Acetylsalicylic acid', 5, 9)]);
  assert.equal((await acceptFirst(made)).analysis.definition.name, 'Pain');
  assert.deepEqual(await sortedArms(made), ['ASA', 'Aspirin', 'Aspirin 100 mg', 'Placebo']);
  assert.ok((await analysisFindings(made)).includes('unsortedArm: D'));
  assert.equal((await proposalsOf(made)).protocol!.sorting.interventions.length, 2);
});

test('a study with the outcome and a control is a finding until an analysis has it, or its arm is not analysed', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  await made.sortArms(['Aspirin', 'Aspirin 100 mg'], ['Placebo'], ['ASA']);
  await made.analyse('Death', 'RR');
  assert.deepEqual(await analysisFindings(made), ['otherComparison: C']);

  const own = await made.analyse('Death', 'RR', { interventionId: 'i2' });
  assert.deepEqual(await analysisFindings(made), []);
  await made.post(`analyses/${own}/delete`, { baseVersion: 1 });
  assert.deepEqual(await analysisFindings(made), ['otherComparison: C']);

  const { sorting } = await made.get('analyses');
  sorting.arms.find(({ arm }: Schemas['ArmAssignment']) => arm === 'ASA').interventionId = null;
  await made.post('interventions', { sorting });
  assert.deepEqual(await analysisFindings(made), []);
});

test('a side of several names takes the protocol’s words if they are short and distinct', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  async function sidesWith(intervention: string) {
    const { version, statements } = await made.get('protocol');
    await made.post('protocol', {
      baseVersion: version,
      statements: { ...statements, intervention, comparator: 'Any control' },
    });
    return (await proposalsOf(made)).sorting.interventions.map(({ name }) => name);
  }
  assert.deepEqual(await sidesWith('Antithrombotics.'), ['Antithrombotics', 'Placebo']);
  assert.deepEqual(await sidesWith('Any antithrombotic drug, at any dose and by any route'), [
    'Intervention',
    'Placebo',
  ]);
  assert.deepEqual(await sidesWith('placebo'), ['Intervention', 'Placebo']);
});

test('an analysis of 5 events in 740 gets and stores what its proposal has', async () => {
  const { review, proposed, minimal } = await rareEvents(daemon);
  const create = async (definition: object, clear?: string[]) =>
    pooled(review, (await body(review.admin.post(`${review.path}/analyses`, { definition, clear }))).id);
  const result = await create(minimal);
  assert.deepEqual({ unit: '', ...result.analysis.definition }, proposed);
  assert.equal(percentOf(result), '0.48');
  assert.doesNotMatch(result.cautions ?? '', /GLMM/);
  assert.equal(percentOf(await create(minimal, ['glmm'])), '1.15');
  assert.equal(percentOf(await create({ ...minimal, model: 'reml' })), '1.15');
});

test('a new analysis gets the listed unit, the form that judges bias, and the review’s methods', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, []);
  await made.sortArms(['Aspirin'], ['Placebo']);
  await chooseMethods(made.review, { model: 'derSimonianLaird', hartungKnapp: true });
  async function stored(outcome: string, measure: string, more = {}) {
    const id = await made.analyse(outcome, measure, { biasFormId: undefined, ...more });
    return (await pooled(made.review, id)).analysis.definition;
  }
  const pain = await stored('Pain', 'MD');
  assert.deepEqual(
    [pain.unit, pain.biasFormId, pain.model, pain.hartungKnapp, pain.predictionInterval, pain.criticalRisk],
    ['mm', made.review.form, 'derSimonianLaird', true, 't', 'leftOut'],
  );
  assert.equal((await stored('Death', 'RR')).asymmetryTest, 'peters');
  assert.equal((await stored('Death', 'RR', { model: 'mantelHaenszel' })).hartungKnapp, undefined);
  const declined = { unit: undefined, biasFormId: undefined, model: undefined, predictionInterval: undefined };
  const { id } = await made.post('analyses', changed(pain, { ...declined, hartungKnapp: false }));
  const none = (await pooled(made.review, id)).analysis.definition;
  assert.deepEqual(
    Object.keys(pain)
      .filter((setting) => !(setting in none))
      .sort(),
    ['biasFormId', 'hartungKnapp', 'model', 'predictionInterval', 'unit'],
  );
});

test('a null setting is an omitted one, whichever it is', async () => {
  const { review, minimal } = await rareEvents(daemon);
  const { schemas } = JSON.parse(readFileSync('api/openapi.json', 'utf8')).components;
  const nullsOf = (name: string) => Object.fromEntries(Object.keys(schemas[name].properties).map((key) => [key, null]));
  const post = (path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
  const stored = async (id: string) => (await pooled(review, id)).analysis.definition;
  const padded = { ...nullsOf('AnalysisDefinitionInput'), ...minimal };
  const plain = await body(post('analyses', { definition: minimal }));
  const { id } = await body(post('analyses', { definition: padded }));
  assert.deepEqual(await stored(id), await stored(plain.id));
  assert.deepEqual(
    pointersOf(await post(`analyses/${id}`, { baseVersion: 1, definition: padded })),
    pointersOf(await post(`analyses/${id}`, { baseVersion: 1, definition: minimal })),
  );
  const { version, statements } = await body(review.admin.get(`${review.path}/protocol`));
  const funded = await body(post('protocol', { baseVersion: version, statements: { ...statements, funding: 'None' } }));
  const request = { baseVersion: funded.version, statements: { ...nullsOf('ProtocolStatementsInput'), ...statements } };
  assert.deepEqual(pointersOf(await post('protocol', request)), ['omittedSetting /statements/funding']);
});

test('only an optional setting without a value can be cleared', async () => {
  const { review, minimal } = await rareEvents(daemon);
  const request = { definition: { ...minimal, glmm: true }, clear: ['name', 'GLMM', 'unit', 'glmm'] };
  assert.deepEqual(pointersOf(await review.admin.post(`${review.path}/analyses`, request)), [
    'notClearable /clear/0',
    'notClearable /clear/1',
    'setAndCleared /clear/3',
  ]);
});

test('an update that omits a stored setting is refused and names it, and `clear` removes it', async () => {
  const { review, minimal } = await rareEvents(daemon);
  const { id } = await body(review.admin.post(`${review.path}/analyses`, { definition: minimal }));
  const { ids: _, glmm, ...rest } = (await pooled(review, id)).analysis.definition;
  const update = (definition: object, more = {}) =>
    review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: 1, definition, ...more });
  assert.equal(glmm, true);
  assert.deepEqual(pointersOf(await update(rest)), ['omittedSetting /definition/glmm']);
  assert.deepEqual(pointersOf(await update(rest, { resetsOmitted: true })), ['omittedSetting /definition/glmm']);
  assert.deepEqual(
    pointersOf(await update(minimal)),
    ['model', 'glmm', 'predictionInterval', 'asymmetryTest', 'criticalRisk'].map(
      (key) => `omittedSetting /definition/${key}`,
    ),
  );
  await body(update(rest, { clear: ['glmm'] }));
  assert.equal(percentOf(await pooled(review, id)), '1.15');
});

test('the protocol’s statements are replaced by the same rule', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, []);
  const scope = { kind: 'intervention', subjects: 'people' };
  const set = (baseVersion: number, statements: object, clear?: string[]) =>
    made.review.admin.post(`${made.review.path}/protocol`, { baseVersion, statements, clear });
  assert.equal((await set(0, { funding: 'None' })).json.outcome, 'StaleBase');
  await body(set(1, { ...scope, funding: 'None', aiUse: 'None' }));
  assert.deepEqual(pointersOf(await set(2, scope)), [
    'omittedSetting /statements/funding',
    'omittedSetting /statements/aiUse',
  ]);
  assert.deepEqual(pointersOf(await set(2, { aiUse: '' }, ['funding', 'kind', 'subjects'])), [
    'omittedSetting /statements/kind',
  ]);
  await body(set(2, { ...scope, aiUse: '' }, ['funding']));
  assert.deepEqual((await made.get('protocol')).statements, scope);
});

test('a proposal leaves out a result at critical risk and names it, and the lead can include it', async () => {
  const made = await judgedCohorts(daemon);
  const [preview] = (await proposalsOf(made)).protocol!.proposals;
  assert.deepEqual(
    preview!.leftOut!.map(({ label }) => label),
    ['C n.d.'],
  );
  const result = await acceptFirst(made);
  assert.equal(totalOf(result), '0.88 (0.62 to 1.25)');
  assert.match(result.forestSvg, /C n\.d\..*Left out for its critical risk of bias/s);
  const sentence = 'Results at critical risk of bias were left out (C n.d.).';
  assert.ok(result.methods.includes(sentence));
  assert.ok(textOf(await manuscriptOf(made.review)).includes(sentence));
  assert.deepEqual(await analysisFindings(made), []);
  assert.deepEqual(await criticalEffects(made, 'study'), ['A n.d.|false', 'B n.d.|false', 'C n.d.|true']);

  const included = await redefine(made.review, result.analysis.id, { criticalRisk: 'included' });
  assert.equal(totalOf(included), '0.59 (0.26 to 1.32)');
  assert.match(included.methods, /Results at critical risk of bias were included \(C n\.d\.\)/);
  assert.deepEqual(await analysisFindings(made), []);
});

test('the worst level of a tool with another scale is pooled, whatever the tool is called', async () => {
  const made = await judgedCohorts(daemon, toolOf('ROBINS-I', ['low', 'someConcerns', 'high', 'critical']));
  assert.equal(totalOf(await acceptFirst(made)), '0.59 (0.26 to 1.32)');
});

test('only the result that was judged critical is left out, and its study gives another', async () => {
  const judged = [{ id: 'assessed', label: 'Results assessed', kind: 'unit' }, ...toolOf('Ours', ROBINS_I, 'assessed')];
  const study = {
    id: 'A',
    arms: ['Aspirin', 'Placebo'],
    tables: [counts({ listed: 'death' }, 18, 20), { ...counts({ listed: 'death' }, 20, 60), time: '5 years' }],
    more: { assessed: { instances: [{ assessed: 'Death at 5 years', biasOverall: 'level3' }] } },
  };
  const made = await Meanings.of(daemon, OUTCOMES, [study], judged);
  const { rows, studies } = await acceptFirst(made);
  assert.deepEqual(
    rows.map(({ time }) => time),
    ['1 year'],
  );
  assert.match(studies[0]!.explanation!, /^Left out for a critical risk of bias: Death.*5 years/);
  assert.deepEqual(await criticalEffects(made, 'time'), ['1 year|false', '5 years|true']);
  assert.deepEqual(await analysisFindings(made), []);
});

test('an import leaves out a study at critical risk, also if its other domains were not judged', async () => {
  const sheet = [
    'Study,Outcome,Treatment events,Treatment total,Control events,Control total,Bias due to confounding,Bias due to missing data,Overall risk of bias',
    'Lund 2001,Death,18,100,20,100,Moderate,Low,Moderate',
    'Berg 2002,Death,26,100,30,100,Serious,Low,Serious',
    'Holm 2003,Death,10,100,40,100,Critical,,Critical',
  ];
  const { review, get } = await importFile(daemon, sheet.join('\n'), { 'direction:Death': 'lower' });
  const result = await pooled(review, (await get('/analyses')).items[0].id);
  assert.equal(totalOf(result), '0.88 (0.62 to 1.25)');
  assert.equal(result.studies.find(({ criticalRisk }) => criticalRisk)!.reason, 'criticalRisk');
  assert.match(
    JSON.stringify(await get('/import-report')),
    /critical risk of bias are imported, but not pooled: Holm 2003/,
  );
});

test('a sheet with only Low and Very high does not get the rule of ROBINS-I', async () => {
  const sheet = [
    'Study,Outcome,Treatment events,Treatment total,Control events,Control total,Bias due to confounding,Overall risk of bias',
    'Lund 2001,Death,18,100,20,100,Low,Low',
    'Berg 2002,Death,26,100,30,100,Low,Low',
    'Holm 2003,Death,10,100,40,100,Very high,Very high',
  ];
  const { review, get } = await importFile(daemon, sheet.join('\n'), { 'direction:Death': 'lower' });
  assert.equal(totalOf(await pooled(review, (await get('/analyses')).items[0].id)), '0.59 (0.26 to 1.32)');
});

test('the effect table marks a result that another form judged critical', async () => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  const { review } = made;
  assert.doesNotMatch(await exported(review, 'effects.csv'), /critical_risk/);
  const appraisal = Object.assign(Object.create(review), await review.addForm({ target: 1 }, toolOf('Ours', ROBINS_I)));
  await complete(appraisal, made.reviewer, review.studies[1]!, { biasOverall: 'level3' });
  await approve(appraisal);
  assert.deepEqual(await criticalEffects(made, 'study'), ['A n.d.|false', 'B n.d.|true', 'C n.d.|false']);
});
