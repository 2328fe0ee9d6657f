// The paper and its supplement, and the roles that decide which has an analysis.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { chooseMethods, confirm, pooled, redefine } from './support/analyses.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, partsOf, textOf, type Manuscript } from './support/manuscript.js';
import { reviewOf } from './support/outcome-form.js';
import { markProtocol } from './support/protocol.js';
import { read } from './support/publishing.js';
import { Review } from './support/review.js';
import { importFile, revManFile } from './support/revman.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

type Parts = Schemas['ManuscriptParts'];

/** Each block as text, with what a label or a citation stands for in place of its number. */
function contentOf({ sections, references }: Manuscript): string[] {
  const meaning = (member: string, value: any) => {
    if (member === 'label' || member === 'file') return undefined;
    if (value?.target) return value.target;
    return value?.kind === 'citation' ? references[value.reference - 1]!.text : value;
  };
  // Only the paper cites the studies where it mentions their table.
  const withoutStudies = (runs?: Schemas['ManuscriptRun'][]) => {
    const at = runs?.findIndex(({ target }) => target?.startsWith('studies-')) ?? -1;
    const cites = at >= 0 && runs![at + 2]?.kind === 'citation';
    return runs?.filter((_, each) => !cites || (each !== at + 1 && each !== at + 2));
  };
  return sections.flatMap(({ id, blocks }) =>
    blocks
      .filter(({ kind }) => kind !== 'references')
      .map(
        (block) =>
          id.replace(/-supplement$/, '') + JSON.stringify({ ...block, runs: withoutStudies(block.runs) }, meaning),
      ),
  );
}

function assertNothingLost(whole: Manuscript, { paper, supplement }: Parts) {
  const works = (...documents: Manuscript[]) =>
    new Set(documents.flatMap(({ references }) => references.map(({ text }) => text)));
  assert.deepEqual([...contentOf(paper), ...contentOf(supplement)].sort(), contentOf(whole).sort());
  assert.deepEqual(works(paper, supplement), works(whole));
  assert.equal(paper.gapCount + supplement.gapCount, whole.gapCount);
  const names = new Map(
    [...paper.sections, ...supplement.sections].flatMap(({ id, title, blocks }) => [
      [id, title] as const,
      ...blocks.flatMap(({ table, figure }) => table ?? figure ?? []).map((item) => [item.id, item.label] as const),
    ]),
  );
  JSON.stringify([paper, supplement], (_, value) => {
    if (value?.target) assert.equal(value.text, names.get(value.target), value.target);
    return value;
  });
}

const pain = (drug: number) =>
  trialWith(
    { '8 weeks': [drug, 40] },
    { outcome: { scale: 'VAS', direction: 'lower' }, study: { biasOverall: 'Low', children: drug % 2 === 0 } },
  );

async function variedReview() {
  const review = await reviewOf(daemon, [30, 31, 35, 28].map(pain), TRIAL_QUESTIONS);
  const main = await confirm(review, { name: 'Pain', biasFormId: review.form });
  const { definition } = (await pooled(review, main)).analysis;
  const vary = async (changes: object): Promise<string> =>
    (await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } }))).id;
  const byAge = await vary({ name: 'By age', role: 'subgroup', subgroupQuestionId: 'children' });
  const common = await vary({ name: 'Common effect', role: 'sensitivity', model: 'inverseVariance' });
  return { review, main, byAge, common };
}

const analysesIn = ({ sections }: Manuscript) =>
  sections.flatMap(({ blocks }) =>
    blocks.flatMap(({ figure }) => (figure?.kind === 'forest' ? figure.analysisId : [])),
  );

test('a main analysis is in the paper, and each other one has a row there', async () => {
  const { review, main, byAge, common } = await variedReview();
  const parts = await partsOf(review);
  const { paper, supplement } = parts;
  assertNothingLost(await manuscriptOf(review), parts);
  assert.deepEqual(analysesIn(paper), [main]);
  assert.deepEqual(analysesIn(supplement), [undefined, byAge, common], 'the first is the leave-one-out plot');
  assert.match(
    textOf(paper, 'further-subgroup'),
    /Analysis 2\. By age \(Figure S\d\)\nSubgroups: In children .* p = [\d.]+\nYes \| 2 \| 400 \| −11\.00 .*\nNo \| 2 \| 400 \| −7\.00 /,
  );
  assert.match(
    textOf(paper, 'further-sensitivity'),
    /In 4 studies .* was −9\.00 VAS .* \| Analysis 1: mean difference/,
  );
  assert.doesNotMatch(textOf(paper, 'synthesis'), /common-effect|\(analys/);
  assert.match(
    textOf(paper, 'synthesis'),
    /performed one subgroup analysis and one sensitivity analysis \(see Appendix/,
  );
  assert.match(
    textOf(supplement, 'synthesis'),
    /main analysis\. In analysis 3, we pooled the results in a common-effect model/,
  );
  assert.doesNotMatch(textOf(supplement, 'synthesis'), /Wald|We repeated/, 'what all share is said once');
  assert.match(textOf(paper, 'measures'), /^We made one main comparison: Drug versus Placebo\./);
  assert.match(
    textOf(paper, 'reporting-bias'),
    /We found no included study that omitted the analysed outcome \(Table S\d\)/,
  );
  assert.doesNotMatch(textOf(paper), /approved without changes/);
  assert.doesNotMatch(textOf(supplement, 'collection'), /approved without changes/);
});

test('the parts without figures lack only the drawings', async () => {
  const { review } = await variedReview();
  const whole = await partsOf(review);
  const withoutDrawings = (member: string, value: unknown) =>
    member === 'svg' ? '' : member === 'rowStudyIds' ? undefined : value;
  assert.match(JSON.stringify(whole), /<svg/);
  assert.deepEqual(await partsOf(review, '?withFigures=false'), JSON.parse(JSON.stringify(whole, withoutDrawings)));
});

test('only main analyses are proposed for the summary of findings, and no update drops a role unawares', async () => {
  const { review, main, common } = await variedReview();
  const proposed = async () => (await summaryOf(review)).proposals[0]!.definition.rows.map((row) => row.analysisId);
  const update = async (changes: object) => {
    const { version, definition } = (await pooled(review, common)).analysis;
    const request = { baseVersion: version, definition: { ...definition, ...changes } };
    return review.admin.post(`${review.path}/analyses/${common}`, request);
  };
  assert.deepEqual(await proposed(), [main]);
  assert.equal((await update({ role: undefined })).json.errors[0].pointer, '/definition/role');
  const unknown = await update({ role: 'primary' });
  assert.equal(unknown.status, 400);
  assert.match(unknown.text, /role/);

  await markProtocol(review);
  await redefine(review, common, { role: undefined });
  assert.deepEqual(await proposed(), [main, common]);
  assert.deepEqual((await read(review, '/protocol')).amendments, [], 'a role is no amendment');
});

test('a further analysis is not said to share a method that it lacks', async () => {
  const high = trialWith({ '8 weeks': [20, 40] }, { outcome: { scale: 'VAS' }, study: { biasOverall: 'High' } });
  const review = await reviewOf(daemon, [pain(30), pain(31), high], TRIAL_QUESTIONS);
  const sound = await confirm(review, { role: 'main', biasFormId: review.form, withoutHighRisk: true });
  const definition = {
    ...(await pooled(review, sound)).analysis.definition,
    role: 'sensitivity',
    withoutHighRisk: false,
  };
  await body(review.admin.post(`${review.path}/analyses`, { definition }));
  const { paper, supplement } = await partsOf(review);
  assert.match(textOf(paper, 'synthesis'), /high risk of bias were left out\./);
  assert.match(textOf(supplement, 'synthesis'), /^We pooled/);
  assert.doesNotMatch(textOf(supplement, 'synthesis') + textOf(paper, 'synthesis'), /those of the main|same way/);
});

test('a paper whose analyses all have another role reports them in full', async () => {
  const review = await reviewOf(daemon, [30, 31].map(pain), TRIAL_QUESTIONS);
  const only = await confirm(review, { role: 'other' });
  assert.deepEqual(analysesIn((await partsOf(review)).paper), [only]);
});

test('a version gives the parts as they were, and evidencectl writes each', async () => {
  const { review, byAge } = await variedReview();
  const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'Submitted' }));
  await body(review.admin.post(`${review.path}/analyses/${byAge}/delete`, { baseVersion: 1 }));
  const parts: Parts = await read(review, `/versions/${id}/manuscript-parts.json`);
  assertNothingLost((await read(review, `/versions/${id}/content`)).manuscript, parts);
  assert.ok(analysesIn(parts.supplement).includes(byAge));

  const [token, file] = [`${dataOf(daemon)}/token`, `${dataOf(daemon)}/part.md`];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const run = (...words: string[]) =>
    ctl([...words, '--token-file', token, '--server', daemon.api, '--project', review.project]);
  run('version', 'export', id, '--part', 'supplement', '-o', file);
  assert.match(readFileSync(file, 'utf8'), /^% .*: supplement\n.*By age/s);
  assert.doesNotMatch(run('export', 'manuscript', '--part', 'paper'), /By age|^# Appendix/m);
  assert.deepEqual(await manuscriptOf(review, '?part=paper'), (await partsOf(review)).paper);
  assert.equal((await review.admin.get(`${review.path}/exports/manuscript.md?part=both`)).status, 400);

  const frozen = await body(review.admin.post(`${review.path}/prisma/reports`, { name: 'Frozen' }));
  await review.admin.refused('NotFound', 'GET', `${review.path}/versions/${frozen.id}/manuscript-parts.json`);
});

async function imported(path: string) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const request = { text: readFileSync(path), headers: { 'Content-Type': 'application/octet-stream' } };
  const { id, report }: Schemas['ProjectImportReceipt'] = await body(admin.ask('POST', '/v1/project-imports', request));
  const numbers = (wanted: string) => report.analyses.flatMap(({ number, role }) => (role === wanted ? number! : []));
  return { review: Review.of(daemon, admin, id), numbers };
}

const soreThroat = testData('reviews/sore-throat.rm5');
test('choosing a published review’s own model is no amendment', { skip: soreThroat.skip }, async () => {
  const { review } = await imported(soreThroat.path);
  await markProtocol(review);
  async function amendments() {
    const protocol: Schemas['Protocol'] = await body(review.admin.get(`${review.path}/protocol`));
    return protocol.amendments.map(({ summary }) => summary);
  }
  await chooseMethods(review, { model: 'derSimonianLaird', beggTest: true });
  assert.deepEqual(await amendments(), []);
  await chooseMethods(review, { model: 'reml' }, true);
  assert.deepEqual(await amendments(), ['The statistical methods of several analyses were changed together.']);

  const { id } = (await body(review.admin.get(`${review.path}/analyses`))).items[0]!;
  const { event } = await redefine(review, id, { event: { name: 'sore throat', is: 'unwanted' } });
  assert.equal(event, 'sore throat');
});

test('the main analyses of a published review are the six of its own table', { skip: soreThroat.skip }, async () => {
  const { review, numbers } = await imported(soreThroat.path);
  assert.deepEqual(numbers('main'), ['1.1', '1.5', '4.1', '4.4', '4.7', '4.8']);
  assert.deepEqual(numbers('subgroup'), ['1.2', '1.3', '1.4', '1.6', '1.7', '2.2', '2.3', '3.2', '4.3', '4.5']);
  assert.deepEqual(numbers('sensitivity'), []);
  assert.deepEqual(numbers('other'), ['2.1', '2.4', '3.1', '4.2', '4.6']);
  assert.equal((await summaryOf(review)).proposals[0]!.definition.rows.length, 6);
  const parts = await partsOf(review);
  assertNothingLost(await manuscriptOf(review), parts);
  assert.equal(analysesIn(parts.paper).length, 6);
  assert.doesNotMatch(JSON.stringify(parts.paper), /not sought/, 'the file does not say what its authors sought');
  assert.doesNotMatch(textOf(parts.paper, 'synthesis'), /\(analys/, 'the six share their methods');
  assert.match(textOf(parts.paper, 'reporting-bias'), /Say whether any study measured an outcome without reporting it/);
  assert.match(textOf(parts.paper, 'reporting-bias-methods'), /^We examined small-study effects/);
  assert.doesNotMatch(JSON.stringify(parts.paper), /years of publication|described in \d|was judged for \d/);
  assert.match(
    textOf(parts.paper, 'further-subgroup'),
    /blinded studies \| 3, plus 1 result without an estimate \| 677 \| 0\.82 \(0\.54 to 1\.23\)/,
  );
  assert.equal(textOf(parts.paper, 'reporting-bias-methods').match(/\(analyses /g)!.length, 1);
  assert.equal(parts.paper.references.filter(({ studyId }) => studyId).length, 28);

  const { definition } = (await summaryOf(review)).proposals[0]!;
  const { id } = await body(review.admin.post(`${review.path}/grade-tables`, { definition }));
  const quinsy = async () => (await summaryOf(review)).tables[0]!.rows[4]!;
  const rating = { ...seen(await quinsy()), judgement: { ...judgement(), size: 'moderate' } };
  await body(review.admin.post(`${review.path}/grade-tables/${id}/rate`, rating));
  assert.match(
    (await quinsy()).statement!,
    /^Incidence of quinsy within 2 months\. Quinsy defined by clinical diagnosis \(Antibiotics versus Placebo\): the /,
  );
});

test('rare outcomes with the same counts by chance are no repetition', async () => {
  const file = revManFile([
    { drug: 'Drug', name: 'Death', rows: { Ames: [1, 0], Berg: [0, 1] } },
    { drug: 'Drug', name: 'Stroke', rows: { Ames: [1, 0], Berg: [0, 1] } },
    { drug: 'Drug', name: 'Relapse', rows: { Ames: [1, 0], Berg: [9, 14] } },
    { drug: 'Drug', name: 'Confirmed relapse', rows: { Ames: [1, 0], Berg: [9, 14] } },
  ]);
  const analyses: Schemas['Analysis'][] = (await (await importFile(daemon, file)).get('/analyses')).items;
  assert.deepEqual(
    analyses.map(({ definition }) => definition.role),
    ['main', 'main', 'main', 'other'],
  );
});

test('an analysis that is added to an imported review leaves the others their numbers', async () => {
  const rows = { Ames: [1, 3], Berg: [9, 14] };
  const { review, get } = await importFile(daemon, revManFile([{ drug: 'Drug', name: 'Death', rows }]));
  const { definition }: Schemas['Analysis'] = (await get('/analyses')).items[0];
  await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, name: 'Again' } }));
  const titles = (await manuscriptOf(review)).sections.flatMap(({ title, analysisId }) => (analysisId ? title : []));
  assert.deepEqual(titles, ['Analysis 1.1. Death: Drug versus Placebo', 'Analysis 2.1. Again: Drug versus Placebo']);
});

test('the estimates of many subgroups without a total are a table, and no sentence', async () => {
  const row = '<DICH_DATA STUDY_ID="Ames" EVENTS_1="1" TOTAL_1="100" EVENTS_2="2" TOTAL_2="100"/>';
  const harms = Array.from(
    { length: 9 },
    (_, at) => `<DICH_SUBGROUP NO="${at + 1}"><NAME>Harm ${at}</NAME>${row}</DICH_SUBGROUP>`,
  );
  const file = revManFile([{ drug: 'Drug', rows: { Ames: [1, 2] } }])
    .replace('TOTALS="YES"', 'TOTALS="SUB" SUBGROUPS="YES"')
    .replace(/(<DICH_DATA [^>]*>)+/, harms.join(''));
  const { paper } = await partsOf((await importFile(daemon, file)).review);
  assert.doesNotMatch(textOf(paper, 'analysis-').split('\n')[0]!, /Harm/);
  assert.match(textOf(paper, 'analysis-'), /\nHarm 8 \| 1 \| /);
});

test('the people of a trial without events are not counted once for each scenario', async () => {
  const row = (study: string, events: number) =>
    `<DICH_DATA STUDY_ID="${study}" EVENTS_1="${events}" TOTAL_1="100" EVENTS_2="${2 * events}" TOTAL_2="100"/>`;
  const scenario = (name: string, events: number) =>
    `<DICH_SUBGROUP NO="${events}"><NAME>${name}</NAME>${row('Ames', events)}${row('Berg', 0)}</DICH_SUBGROUP>`;
  const file = revManFile([{ drug: 'Drug', rows: { Ames: [1, 2], Berg: [0, 0] } }])
    .replace('TOTALS="YES"', 'TOTALS="SUB" SUBGROUPS="YES"')
    .replace(/(<DICH_DATA [^>]*>)+/, scenario('Best case', 1) + scenario('Worst case', 2));
  const { review } = await importFile(daemon, file);
  assert.match(textOf(await manuscriptOf(review), 'analysis-'), /Another 2 results had no events/);
});

const amyloid = testData('reviews/amyloid-data-package.zip');
test('without a summary of findings, whatever repeats nothing is main', { skip: amyloid.skip }, async () => {
  const { numbers } = await imported(amyloid.path);
  assert.ok(['1.1', '2.1', '5.1', '6.1'].every((number) => numbers('main').includes(number)));
  assert.ok(['12.15', '13.1'].every((number) => numbers('sensitivity').includes(number)));
  assert.deepEqual(numbers('other'), []);
});
