// SyRF's quantitative export starts a review or is loaded into one, and its screening export moves in.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External, idle } from './support/adoption.js';
import { pooled, redefine, restate } from './support/analyses.js';
import { fileOf } from './support/bulk.js';
import { Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { approve } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { answerList } from './support/recipes.js';
import { Review } from './support/review.js';
import { importFile } from './support/revman.js';
import { Screening, body } from './support/screening.js';
import { cohort, headingsWithout, measured, paper, syrfFile, twoDoses, type Row } from './support/syrf.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const send = (path: string, text: string, answers: Record<string, string> = {}) =>
  new Caller(daemon, 'evidenced:create-project').ask(
    'POST',
    `/v1/project-imports${path}?answers=${encodeURIComponent(JSON.stringify(answerList(answers)))}`,
    { text, headers: { 'Content-Type': 'application/octet-stream' } },
  );
const preview = (text: string, answers = {}): Promise<Schemas['ProjectImportReport']> =>
  body(send('/preview', text, answers));
const openIn = ({ questions }: Schemas['ProjectImportReport']) =>
  questions.filter(({ open }) => open).map(({ id }) => id);
const reasonsIn = ({ notTaken }: Schemas['ProjectImportReport']) => notTaken.map(({ reason }) => reason).join('\n');
const effectsOf = ({ rows }: Schemas['AnalysisResult']) =>
  rows.map(({ estimate }) => Number(estimate).toFixed(4)).sort();
const firstPlot = async (text: string, answers = {}) => (await (await importFile(daemon, text, answers)).results())[0]!;
const comparatorsOf = ({ rows }: Schemas['AnalysisResult']) => rows.map(({ comparator }) => Number(comparator!.mean));

async function optionsOf({ review, get }: Awaited<ReturnType<typeof importFile>>, question: string) {
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions }: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  return questions.find(({ label }) => label === question)!.options!.map(({ id, label }) => `${id} ${label}`);
}

const LUND = paper('Lund');
const pair = (study: Row, controlMean: number): Row[] => [
  { ...study, ...cohort(['Stroke'], ['(Saline)']), ...measured(controlMean, 3, 12) },
  { ...study, ...cohort(['Stroke'], ['Drug']), ...measured(25, 4, 8) },
];

test('a plain export needs no answer, and gives the treatment’s effect, the model’s, and an NMD', async () => {
  const file = syrfFile(twoDoses(LUND));
  assert.equal((await send('', file)).status, 200);
  const { review, results } = await importFile(daemon, file);
  const [treatment, model, ...others] = await results();
  assert.deepEqual(others, []);
  assert.deepEqual(
    [treatment!.analysis.definition!.name, treatment!.analysis.definition!.role],
    ['Infarct volume', 'main'],
  );
  assert.deepEqual(effectsOf(treatment!), ['-1.3350', '-2.3706']);
  assert.deepEqual(comparatorsOf(treatment!), [40, 40]);
  assert.equal(model!.analysis.definition!.name, 'Infarct volume: effect of the model');
  assert.deepEqual(comparatorsOf(model!), [4]);
  const { definition } = treatment!.analysis;
  const { id } = await body(
    review.admin.post(`${review.path}/analyses`, { definition: { ...definition, name: 'NMD', measure: 'NMD' } }),
  );
  assert.deepEqual(effectsOf(await body(review.admin.get(`${review.path}/analyses/${id}/result`))), [
    '41.6667',
    '66.6667',
  ]);
});

test('one extraction of a study counts: SyRF’s reconciled one, or else the one that a person chooses', async () => {
  const by = (name: string, day: number, more = {}) => ({
    ...LUND,
    InvestigatorId: name,
    InvestigatorName: name,
    DateTimeDataEntered: `${day}/01/2024 10:00`,
    ...more,
  });
  const rows = [
    ...pair(by('Ada', 9, { 'Is this a reconciliation?': 'True' }), 41),
    ...pair(by('Bo', 20), 42),
    ...twoDoses(by('Cy', 3)),
  ];
  const file = syrfFile([...rows, ...pair({ ...by('Bo', 1), ...paper('Berg', 2) }, 50)]);
  assert.equal((await send('', file)).status, 400);
  assert.equal((await preview(file)).questions[0]!.proposal, 'reconciled');
  const expected = {
    reconciled: [50, 41],
    onlyReconciled: [41],
    newest: [50, 42],
    fullest: [50, 40, 40],
    'by:Ada': [50, 41],
  };
  for (const [extraction, means] of Object.entries(expected))
    assert.deepEqual(comparatorsOf(await firstPlot(file, { extraction })), means, extraction);
  const settled = syrfFile([...rows, ...pair(by('Ada', 1, { Reconciled: 'True' }), 43)]);
  assert.deepEqual(openIn(await preview(settled)), []);
  assert.deepEqual(comparatorsOf(await firstPlot(settled)), [43]);
  const blinded = await firstPlot(syrfFile(rows, headingsWithout(/Investigator|Title|Authors|Year|Doi/)), {
    extraction: 'newest',
  });
  assert.deepEqual(comparatorsOf(blinded), [42]);
  assert.match(blinded.rows[0]!.label, /^SyRF 00000001/);
});

test('the last time with a treated cohort and its control is proposed, and 0 is no baseline', async () => {
  const at = (TimeInMinute: number) => pair({ ...LUND, TimeInMinute }, 40 + TimeInMinute);
  const file = syrfFile([...at(0), ...at(10), ...at(9), at(20)[0]!]);
  assert.deepEqual(openIn(await preview(file)), ['times']);
  assert.deepEqual(comparatorsOf(await firstPlot(file, { times: 'last' })), [50]);
  const all = await firstPlot(file, { times: 'all', timeUnit: 'days' });
  assert.deepEqual(
    all.rows.map(({ time }) => time),
    ['SyRF time 0', '9 days', '10 days'],
  );
});

test('each comparison has its own last time', async () => {
  const [sham, control, low, high] = twoDoses(LUND) as [Row, Row, Row, Row];
  const healthy = { ...LUND, ...cohort(['(Sham)'], ['Low']), ...measured(5, 1, 6) };
  const at = (day: number, ...rows: Row[]) =>
    rows.map((row) => ({ ...row, TimeInMinute: day, OutcomeAverage: Number(row['OutcomeAverage']) + day }));
  const comparators = async (...rows: Row[]) =>
    (await (await importFile(daemon, syrfFile(rows), { times: 'last' })).results()).map((result) =>
      comparatorsOf(result).sort(),
    );
  assert.deepEqual(await comparators(...at(7, sham, control, low, healthy), ...at(28, sham, healthy)), [
    [47],
    [11],
    [32],
  ]);
  assert.deepEqual(await comparators(...at(7, sham, control, low), ...at(28, control, low)), [[68], [11]]);
  assert.deepEqual(await comparators(...at(7, control, low, high), ...at(28, control, high)), [[47, 68]]);
});

test('a study that lacks a comparison has no eligible result in its analysis', async () => {
  const twice = (rows: Row[]) => [7, 28].flatMap((day) => rows.map((row) => ({ ...row, TimeInMinute: day })));
  const healthy = { ...LUND, ...cohort(['(Sham)'], ['Low']), ...measured(5, 1, 6) };
  const withoutHealthy = twice(twoDoses(paper('Berg', 2)));
  const withoutSham = twice(twoDoses(paper('Holm', 3)).slice(1));
  const file = syrfFile([...twoDoses(LUND), healthy, ...withoutHealthy, ...withoutSham]);
  const { review, results } = await importFile(daemon, file, { times: 'last' });
  const lacking = (await results()).map(({ studies }) => studies.filter(({ reason }) => reason === 'otherComparison'));
  assert.deepEqual(
    lacking.map(({ length }) => length),
    [0, 1, 2],
  );
  assert.deepEqual(textOf(await manuscriptOf(review), 'analysis-').match(/(Eligible|Further) results from [^(]*/g), [
    'Further results from 2 studies in this analysis were not pooled ',
    'Further results from 1 study in this analysis were not pooled ',
  ]);
});

test('a control with a co-treatment that the treated cohort lacks is asked about', async () => {
  const file = syrfFile([
    { ...LUND, ...cohort(['Stroke'], ['(Saline)', '(Cocaine)']), ...measured(40, 3, 12) },
    { ...LUND, ...cohort(['Stroke'], ['Drug', '(Cocaine)']), ...measured(25, 4, 8) },
    { ...LUND, ...cohort(['Stroke'], ['Drug']), ...measured(16, 3, 8) },
  ]);
  assert.deepEqual(openIn(await preview(file)), ['controls']);
  assert.deepEqual(effectsOf(await firstPlot(file, { controls: 'unpaired' })), ['-1.3350']);
});

test('a co-treatment that is flagged as a treatment is asked about, and its vehicle cohort is offered', async () => {
  const file = syrfFile([
    ...pair(LUND, 40),
    { ...LUND, ...cohort(['Stroke'], ['(Saline)', 'KO']), ...measured(50, 3, 12) },
    { ...LUND, ...cohort(['Stroke'], ['Drug', 'KO']), ...measured(45, 3, 8) },
  ]);
  assert.deepEqual(openIn(await preview(file)), ['controls']);
  assert.deepEqual(comparatorsOf(await firstPlot(file, { controls: 'unpaired' })), [40]);
  const chosen = { controls: 'choose', 'control:Stroke + Drug + KO': 'Stroke + Saline + KO' };
  assert.deepEqual(openIn(await preview(file, chosen)), []);
  assert.deepEqual(comparatorsOf(await firstPlot(file, chosen)).sort(), [40, 50]);
});

test('authors may be joined by colons, and flags be in a spreadsheet’s language', async () => {
  const authors = ['LUND K :DAHL OB :MOE A', 'Berg C : Vik D'];
  const file = syrfFile(authors.flatMap((Authors, at) => pair({ ...paper('', at), Authors }, 40)));
  const { studies } = await preview(file);
  assert.deepEqual(studies.map(({ label }) => label.toLowerCase()).sort(), ['berg 2020', 'lund 2020']);
  const inWords = (yes: string, no: string) => file.replaceAll('True', yes).replaceAll('False', no);
  assert.deepEqual(effectsOf(await firstPlot(inWords('WAHR', 'FALSCH'))), ['-1.3350', '-1.3350']);
  assert.match((await send('/preview', inWords('IGAZ', 'HAMIS'))).json.detail, /“HAMIS” instead of True or False/);
});

test('a study whose reviewers cannot be told apart is refused, unless SyRF has reconciled it', async () => {
  const anonymous = { InvestigatorId: '', InvestigatorName: '', DateTimeDataEntered: '' };
  const partly = syrfFile([...pair(paper('Berg', 2), 40), ...pair({ ...LUND, ...anonymous }, 40)]);
  assert.match((await send('', partly)).json.detail, /row 4 has rows without an InvestigatorId/);
  const headings = headingsWithout(/Investigator|DateTime/);
  assert.match((await send('', syrfFile(pair(LUND, 40), headings))).json.detail, /without an InvestigatorId/);
  const reconciled = syrfFile(pair({ ...LUND, Reconciled: 'True' }, 40), headings);
  assert.deepEqual(comparatorsOf(await firstPlot(reconciled)), [40]);
});

test('NA, NE and NR are names in SyRF’s labels', async () => {
  const none = { IsTreatmentControl: 'NA', 'TreatmentId(s)': 'NA', 'TreatmentLabel(s)': 'NA' };
  const rows = ['NA', 'NE'].flatMap((OutcomeLabel) =>
    ['NR', 'NR', 'Drug'].flatMap((treatment, at) => {
      const study = { ...paper('Lund', at + 1), OutcomeId: `id of ${OutcomeLabel}`, OutcomeLabel };
      return [
        { ...study, ...cohort(['Stroke'], []), ...none, ...measured(40, 3, 12) },
        { ...study, ...cohort(['Stroke'], [treatment]), ...measured(25 + at, 4, 8) },
      ];
    }),
  );
  const imported = await importFile(daemon, syrfFile(rows));
  const names = (await imported.results()).map(({ analysis }) => analysis.definition!.name);
  assert.deepEqual(names, ['NA', 'NE']);
  assert.deepEqual(await optionsOf(imported, 'Treatment'), ['option1 NR', 'option2 Drug', 'option3 Other']);
});

test('the preview names the extraction that is taken, and a cohort whose control lacks an outcome', async () => {
  const rows = [
    ...pair({ ...LUND, InvestigatorId: 'bo', InvestigatorName: 'Bo' }, 45),
    ...pair(LUND, 40),
    pair({ ...LUND, OutcomeId: 'maze', OutcomeLabel: 'Maze' }, 40)[1]!,
  ];
  const reasons = reasonsIn(await preview(syrfFile(rows), { extraction: 'by:Ada' }));
  assert.match(reasons, /Of its 2 extractions, only the one with row 4 is taken, by Ada\./);
  assert.match(reasons, /“Stroke \+ Drug” is imported but not compared in “Maze”, because its control/);
  assert.doesNotMatch(reasons, /not compared in “Infarct/);
});

test('one cohort’s two tests are a finding among independent rows', async () => {
  const rows = ['first', 'second'].flatMap((OutcomeId, at) => pair({ ...LUND, OutcomeId }, 40 + at));
  const { review, get, results } = await importFile(daemon, syrfFile(rows));
  const { id } = (await results())[0]!.analysis;
  await redefine(review, id, { rowCorrelation: undefined, threeLevel: true, resultsApart: true });
  assert.match(JSON.stringify(await get('/checks')), /measuredAgain/);
});

test('a cohort whose control is unclear is compared with nothing until a person picks one', async () => {
  const file = syrfFile([
    ...pair(LUND, 40),
    { ...LUND, ...cohort(['Stroke'], ['(Aspirin)']), ...measured(30, 3, 12) },
    ...pair({ ...LUND, ExperimentId: 'second' }, 60).map((row) => ({ ...row, CohortId: `${row['CohortId']} 2` })),
  ]);
  const report = await preview(file);
  assert.deepEqual(openIn(report), ['controls']);
  assert.match(reasonsIn(report), /“Stroke \+ Drug” is imported without a control, because several cohorts fit/);
  assert.deepEqual(comparatorsOf(await firstPlot(file, { controls: 'unpaired' })), [60]);
  assert.deepEqual(openIn(await preview(file, { controls: 'choose' })), ['control:Stroke + Drug']);
  const chosen = await firstPlot(file, { controls: 'choose', 'control:Stroke + Drug': 'Stroke + Aspirin' });
  assert.deepEqual(comparatorsOf(chosen).sort(), [30, 60]);
});

test('a control in another experiment counts only if a person picks it', async () => {
  const file = syrfFile([
    pair({ ...LUND, OutcomeId: 'maze', OutcomeLabel: 'Maze' }, 9)[0]!,
    ...pair(LUND, 40).map((row, at) => ({ ...row, ExperimentId: `experiment ${at}` })),
  ]);
  assert.deepEqual((await preview(file)).analyses, []);
  const chosen = await firstPlot(file, { controls: 'choose', 'control:Stroke + Drug': 'Stroke + Saline' });
  assert.deepEqual(effectsOf(chosen), ['-1.3350']);
});

test('what cannot be pooled is listed: codes, errors of 0, modes, medians, IQRs and contradictions', async () => {
  const changes = [
    {},
    { NumberOfAnimals: '999.0' },
    { OutcomeError: 0 },
    { OutcomeAverageType: 'Mode' },
    { OutcomeAverageType: 'Median', ErrorType: 'IQR' },
    { ErrorType: 'IQR' },
    { OutcomeAverage: 'high' },
  ];
  const rows = changes.flatMap((change, at) =>
    pair(paper(`Lund${'abcdefg'[at]}`, at + 1), 40).map((row) => ({ ...row, ...change })),
  );
  const file = syrfFile([...rows, ...pair(paper('Vik', 9), 40), ...pair(paper('Vik', 9), 41)]);
  const report = await preview(file);
  assert.deepEqual(openIn(report), ['code']);
  assert.match(report.questions.find(({ id }) => id === 'code')!.text, /under “NumberOfAnimals”\?/);
  assert.match(
    reasonsIn(report),
    /“Mode” is neither a mean nor a median[^]*“high” is not read as a number[^]*other numbers for the same cohort/,
  );
  const { rows: pooled, studies } = await firstPlot(file, { code: 'missing' });
  assert.deepEqual(
    pooled.map(({ label }) => label.slice(0, 10)),
    ['Lunda 2020'],
  );
  assert.equal(studies.filter(({ reason }) => reason && reason !== 'notReported').length, 7);
});

test('999 can be a real mean beside a missing n, and the methods say how the export was read', async () => {
  const unsized = pair(paper('Vik', 2), 40).map((row) => ({ ...row, NumberOfAnimals: 999 }));
  const file = syrfFile([...pair(LUND, 999), ...unsized]);
  const { questions } = await preview(file, { code: 'byColumn' });
  const [size, mean, ...others] = questions.filter(({ open }) => open);
  assert.deepEqual(others, []);
  assert.match(`${size!.text} ${mean!.text}`, /under “NumberOfAnimals”\? .* under “OutcomeAverage”\?/);
  assert.equal((await send('', file, { code: 'byColumn', [size!.id]: 'missing' })).status, 400);

  const answers = { code: 'byColumn', [size!.id]: 'missing', [mean!.id]: 'number' };
  const { review, results } = await importFile(daemon, file, answers);
  assert.deepEqual(comparatorsOf((await results())[0]!), [999]);
  assert.ok(
    textOf(await manuscriptOf(review), 'collection').includes(
      'each treated cohort was paired with the untreated cohort of its experiment that had the same disease models ' +
        'and co-treatments. Its last time point is the last that it shared with its control. Entries of 999 or 9999 ' +
        'were read as missing values in the column “NumberOfAnimals”, and as real numbers elsewhere.',
    ),
  );
});

test('the paper speaks of animals, and gives a label that ends in a colon no second one', async () => {
  const unsized = pair(paper('Vik', 2), 40).map((row) => ({ ...row, NumberOfAnimals: 999 }));
  const asked = Array.from({ length: 12 }, (_, at) => `Detail ${at + 1}:`);
  const answers = Object.fromEntries(asked.map((heading) => [heading, 'Stated']));
  const rows = [...pair(LUND, 40), ...unsized].map((row) => ({ ...row, ...answers }));
  const file = syrfFile(rows, [...headingsWithout(/^$/), ...asked]);
  const { review } = await importFile(daemon, file, { code: 'missing' });
  const { text } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  assert.match(text, /The number of animals is missing\./);
  assert.match(text, /\*\*Detail 1:\*\* /);
  assert.deepEqual(text.match(/.{0,40}(participant|::).{0,20}/gi), null);
});

/** The sentences of a response or file that have the word. A name such as `noParticipants` is no sentence. */
const sentencesWith = (word: string, text: string) =>
  text.match(new RegExp(`[^".,]*(?: ${word}|\\b${word}s? )[^".,]*`, 'gi')) ?? [];

test('findings, reasons, left-out.csv and changes call the subjects what the protocol says', async () => {
  const [control, treated] = pair(paper('Vik', 2), 40) as [Row, Row];
  const single = pair(paper('Moe', 3), 30).map((row) => ({ ...row, NumberOfAnimals: 1 }));
  const twice = ['first', 'second'].flatMap((OutcomeId, at) => pair({ ...paper('Aas', 4), OutcomeId }, 50 + at));
  const rows = [...pair(LUND, 40), { ...control, NumberOfAnimals: '' }, treated, ...single, ...twice];
  const { review, results } = await importFile(daemon, syrfFile(rows));
  const { id } = (await results())[0]!.analysis;
  const version = await body(review.admin.post(`${review.path}/versions`, { name: 'First' }));
  await redefine(review, id, { rowCorrelation: '0.3', subgroupsWithin: 'participants' });
  const leftOut = `/forms/${review.form}/exports/left-out.csv`;
  const read = async (path: string) => (await review.admin.get(review.path + path)).text;
  const paths = [
    '/checks',
    `/analyses/${id}/result`,
    '/results-not-pooled',
    leftOut,
    `/versions/${version.id}/changes`,
  ];
  for (const path of paths) {
    assert.deepEqual(sentencesWith('participant', await read(path)), [], path);
    assert.notDeepEqual(sentencesWith('animal', await read(path)), [], path);
  }
  assert.match(await read(leftOut), /,noParticipants,The number of animals is missing\./);

  await restate(review, { subjects: 'people' });
  for (const path of ['/checks', leftOut]) {
    assert.match(await read(path), /The number of participants is missing/, path);
    assert.deepEqual(sentencesWith('animal', await read(path)), [], path);
  }

  await restate(review, { subjects: 'other', subjectsName: 'schools' });
  const later = await body(review.admin.post(`${review.path}/versions`, { name: 'Second' }));
  await redefine(review, id, { rowCorrelation: '0.4' });
  assert.match(await read(`/versions/${later.id}/changes`), /share schools/);
});

for (const [code, sentence] of [
  ['missing', 'Entries of 999 or 9999 were read as missing values.'],
  ['number', 'Entries of 999 or 9999 were read as real numbers, not as missing values.'],
] as const)
  test(`the methods say that every 999 was read as "${code}"`, async () => {
    const file = syrfFile([...pair(LUND, 999), ...pair(paper('Vik', 2), 40)]);
    const methods = textOf(await manuscriptOf((await importFile(daemon, file, { code })).review), 'collection');
    assert.deepEqual(methods.match(/Entries of 999[^.]*\./g), [sentence]);
    assert.doesNotMatch(methods, /Name the columns/);
  });

test('the methods say that a person chose controls, and name no rule that was not used', async () => {
  const file = syrfFile(pair(LUND, 40).map((row, at) => ({ ...row, ExperimentId: `experiment ${at}` })));
  const answers = { controls: 'choose', 'control:Stroke + Drug': 'Stroke + Saline', times: 'all' };
  const methods = textOf(await manuscriptOf((await importFile(daemon, file, answers)).review), 'collection');
  assert.match(methods, /Where that did not single out a control, we chose one\./);
  assert.doesNotMatch(methods, /last time point|999/);
});

test('an export that is cut off, empty or without a column is refused with its cause', async () => {
  const rows = [1, 2, 3, 4].flatMap((number) => twoDoses(paper('Lund', number)));
  const refusals: [string, RegExp][] = [
    [syrfFile(rows).slice(0, -30), /ends in the middle of row 17/],
    [syrfFile([]), /has headings, but no results/],
    [syrfFile(rows, headingsWithout(/ErrorType/)), /lacks the column ErrorType/],
  ];
  for (const [file, cause] of refusals) assert.match((await send('/preview', file)).json.detail, cause);
  const { studies } = await preview(syrfFile(rows));
  assert.deepEqual(
    studies.map(({ label }) => label),
    ['Lund 2020', 'Lund 2020b', 'Lund 2020c', 'Lund 2020d'],
  );
});

test('beyond the analyses that a project holds, the main ones are kept, and the preview says so', async () => {
  const labels = Array.from({ length: 101 }, (_, at) => `Protein ${at}`);
  const report = await preview(
    syrfFile(labels.flatMap((label) => twoDoses({ ...LUND, OutcomeId: label, OutcomeLabel: label }))),
  );
  assert.equal(report.analyses.length, 200);
  assert.equal(report.analyses.filter(({ name }) => labels.includes(name)).length, 101);
  assert.match(reasonsIn(report), /A project holds 200/);
});

test('before an upgrade is activated, no arm names a sham and no option says “not stated”', async (t) => {
  const held = await Daemon.start({ activation: 'hold' });
  t.after(() => held.done());
  const results = await (await importFile(held, syrfFile(twoDoses(LUND)))).results();
  assert.deepEqual(results.map(effectsOf), [['-1.3350', '-2.3706']]);

  const sexes = ['Male', 'Male', 'NR'].flatMap((sex, at) => twoDoses({ ...paper('Lund', at), 'Sex of animals?': sex }));
  const imported = await importFile(held, syrfFile(sexes));
  assert.deepEqual(await optionsOf(imported, 'Sex of animals?'), ['option1 Male', 'option2 Other']);
  const file = { text: syrfFile(sexes), headers: { 'Content-Type': 'application/octet-stream' } };
  const report = await body(imported.review.admin.ask('POST', '/v1/project-imports/preview', file));
  assert.match(reasonsIn(report), /no arm can name its sham until/);
});

test('a later export is loaded into the review, as one member’s work', async () => {
  const { review, get } = await importFile(daemon, syrfFile(twoDoses(LUND)));
  const external = await External.ofForm(review);
  const berg = paper('Berg', 2);
  const lines = [syrfFile([...twoDoses(berg), ...pair({ ...berg, InvestigatorId: 'bo', InvestigatorName: 'Bo' }, 45)])];
  const mine = `reviewer=${review.admin.id}`;
  assert.deepEqual(await external.questions(lines, mine), ['extraction']);
  const given = [mine, 'answer=extraction=by:Ada'];
  await body(review.admin.finish(external.loadPath(...given, 'importMissing=true'), fileOf(lines[0]!)));
  assert.equal((await external.load(lines, ...given)).status, 'succeeded');
  assert.equal((await external.adopt()).completedSessions, 1);
  assert.equal((await get('/studies')).items.length, 2);
});

test('an unpaired cohort of a load joins no control', async () => {
  const diabetic = { ...cohort(['Diabetes'], ['Drug']), ...measured(16, 3, 8) };
  const known = [...pair(LUND, 40), { ...LUND, ...diabetic }];
  const control = { ...LUND, ...cohort(['Diabetes'], ['(Saline)']), ...measured(41, 3, 12) };
  const { review, results } = await importFile(daemon, syrfFile([...known, control]));
  const { id } = (await results())[0]!.analysis;
  const [berg, vik] = [paper('Berg', 2), paper('Vik', 3)];
  const file = syrfFile([...pair(berg, 50), { ...berg, ...diabetic }, pair(vik, 60)[0]!, { ...vik, ...diabetic }]);
  const external = await External.ofForm(review);
  const given = [`reviewer=${review.admin.id}`, 'answer=controls=unpaired'];
  await body(review.admin.finish(external.loadPath(...given, 'importMissing=true'), fileOf(file)));
  for (const { id: reviewer } of [review.admin, await review.member('reviewer')])
    await external.load([file], `reviewer=${reviewer}`, given[1]!);
  assert.equal((await external.adopt()).completedSessions, 4);
  await idle(review);
  await approve(review);
  const result = await pooled(review, id);
  assert.deepEqual(comparatorsOf(result).sort(), [40, 41, 50]);
  assert.deepEqual(
    result.studies.map(({ reason }) => reason),
    [undefined, undefined, 'oneSide'],
  );
});

const SCREENED = 'StudyId,Title,Authors,Year,Doi,SystematicSearchId';
const cited = (number: number) =>
  `${paper('', number)['StudyId']},Stroke in rats ${number},"Lund, K",2020,10.5555/${number},search`;
const SCREENING = {
  long: [
    `${SCREENED},InvestigatorId,InvestigatorName,DateTimeOfScreening,ScreeningDecision,ScreeningStatus`,
    `${cited(1)},a,Ada,2024-01-05 10:00:00,Included,Included`,
    `${cited(1)},b,Bo,2024-01-05 10:00:00,Included,Included`,
    `${cited(2)},b,Bo,2024-01-05 10:00:00,Excluded,InsufficientlyScreened`,
    `${cited(2)},a,Ada,2024-01-05 10:00:00,Included,InsufficientlyScreened`,
  ],
  wide: [
    `${SCREENED},InvestigatorIds,InvestigatorNames,ScreeningDecisions,ScreeningStatus`,
    `${cited(1)},a;b,Ada;Bo,Included;Included,Included`,
    `${cited(2)},b;a,Bo;Ada,Excluded;Included,InsufficientlyScreened`,
    `${cited(3)},,,,InsufficientlyScreened`,
  ],
};

for (const [format, lines] of Object.entries(SCREENING))
  test(`the ${format} screening export brings its studies and each investigator’s votes`, async () => {
    const review = await Review.create(daemon);
    const screening = await Screening.add(review, { agreement: { mode: 'dual' } }, { source: 'external' });
    const people = [await review.member('reviewer'), await review.member('reviewer')];
    const members = [`member=Ada=${people[0]!.id}`, `member=Bo=${people[1]!.id}`];
    const external = new External(review, screening.stage);
    await idle(review);
    await body(review.admin.finish(external.loadPath(...members, 'importMissing=true'), fileOf(lines.join('\n'))));
    assert.equal((await external.load(lines, ...members)).status, 'succeeded');
    await external.adopt();
    const studies: Schemas['StudyView'][] = (await body(review.admin.get(`${review.path}/studies`))).items;
    studies.sort((a, b) => a.title!.localeCompare(b.title!));
    assert.equal(studies.length, format === 'long' ? 2 : 3);
    const votes = studies.slice(0, 2).flatMap(({ id }) => people.map((person) => screening.read(person, id)));
    assert.deepEqual(
      (await Promise.all(votes)).map(({ own }) => own?.decision),
      ['include', 'include', 'include', 'exclude'],
    );
  });

test('a load names the cause if the export has no citations, or the form no outcome tables', async () => {
  const review = await Review.ready(daemon, 1);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }, { source: 'external' });
  const form = await External.ofForm(review);
  const mine = [`member=Ada=${review.admin.id}`, 'member=Bo=ignore'];
  const reply = async (stage: External, text: string, ...more: string[]) =>
    (await review.admin.finish(stage.loadPath(...mine, ...more), fileOf(text))).text;
  const votes =
    'StudyId,SystematicSearchId,InvestigatorName,ScreeningDecision,ScreeningStatus\n1,search,Ada,Included,Excluded';
  const external = new External(review, screening.stage);
  assert.match(await reply(external, votes), /Export it again with the bibliographic data/);
  assert.match(await reply(external, votes, 'importMissing=true'), /Export it again with the bibliographic data/);
  assert.match(await reply(form, syrfFile(twoDoses(LUND))), /needs a stage whose published form has outcome tables/);
});

const anhedonia = testData('syrf');

test('each sucrose comparison that a team kept has its numbers here', { skip: anhedonia.skip }, async () => {
  const read = (name: string) => readFileSync(`${anhedonia.path}/${name}_2024-03-14.csv`, 'utf8');
  const file = read('reconciled_records');
  assert.deepEqual(openIn(await preview(file)), ['outcomes', 'code', 'times', 'controls']);
  // One paper adds two drugs to a third. The team compares these cohorts with the vehicle.
  const asked = (await preview(file, { controls: 'choose' })).questions.filter(({ id }) => id.startsWith('control:'));
  const vehicles = asked.map(({ id, options }) => [id, options!.find(({ label }) => !/simv/i.test(label))!.value]);
  const theirs = parseRecords(read('LSR1_clean_data')).filter(
    (row) => row['SortLabel'] === 'TvC' && /Sucrose/.test(row['outcome_type']!),
  );
  const { rows } = await firstPlot(file, { controls: 'choose', ...Object.fromEntries(vehicles) });
  const differing = theirs.filter(({ SMD, SMDv }) =>
    rows.every(({ estimate, interval }) => {
      const se = (Number(interval!.upper) - Number(interval!.lower)) / 2 / 1.959964;
      return Math.hypot(Number(estimate) - Number(SMD), se - Math.sqrt(Number(SMDv))) > 1e-5;
    }),
  );
  assert.deepEqual([theirs.length, rows.length], [64, 69]);
  // The team's script keeps two earlier times of the first, and replaces the second's numbers.
  assert.deepEqual(
    differing.map((row) => /\w+/.exec(row['Authors']!)![0]),
    ['Koo', 'Koo', 'Krupina'],
  );
});
