// A team's own script: its folder, its runs, and where they show.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { parseCsv, parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { manuscriptOf, partsOf, textOf } from './support/manuscript.js';
import { counts as countsOf, Meanings, type Listed } from './support/meaning.js';
import { add, ask, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { analyse, NETWORK, png, trialOf, undecodablePng } from './support/outside.js';
import { estimated } from './support/pooling.js';
import { markRetracted } from './support/retractions.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';
import { correct, OwnScript, unzipped, uploaded, uploadRunFile, type Files } from './support/scripts.js';
import { animalReview, TWO_DOSES } from './support/shams.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const HEADINGS = 'term,measure,estimate,conf.low,conf.high,studies,participants';
const valuesOf = (alpha: string) =>
  `${HEADINGS}\nAlpha v Placebo,OR,${alpha},3,700\nBeta v Placebo,OR,0.4,0.1,1.6,NA,\n`;
const VALUES = valuesOf('0.5512,0.3149,0.9651');
const IN_PAPER = { kind: 'value', name: 'Alpha v Placebo', place: 'paper' } as const;

const get = (review: Review, path: string) => review.admin.get(`${review.path}/${path}`);
const post = (review: Review, path: string, request: object) =>
  body(review.admin.post(`${review.path}/${path}`, request));
const findingsOf = async (review: Review, kind: string): Promise<string[]> =>
  (await body(get(review, 'checks'))).findings
    .filter((finding: Schemas['ReviewFinding']) => finding.kind === kind)
    .map(({ detail }: Schemas['ReviewFinding']) => detail);
const only = (csv: string, ...columns: string[]) =>
  [columns, ...parseRecords(csv).map((row) => columns.map((column) => row[column]))].join('\n');

/** Three trials that are described by their mean age and their setting. */
async function network() {
  const described = [
    { id: 'characteristic1', label: 'Mean age (years)', kind: 'integer' },
    { id: 'characteristic2', label: 'year', kind: 'integer' },
    { id: 'characteristic3', label: 'Never answered', kind: 'integer' },
  ] as const;
  const studies = NETWORK.map((study, at) => () => ({ ...study(), characteristic1: 40 + at, characteristic2: 1990 }));
  const review = await reviewOf(daemon, studies, [...QUESTIONS, ...described]);
  const analysisId = await analyse(review, ['Alpha', 'Beta', 'Placebo']);
  const script = await OwnScript.create(review, { inputs: [{ name: 'network', export: 'network', analysisId }] });
  return { review, analysisId, script };
}

test('a script without a run, or with an outdated one, is an open finding of the manuscript', async () => {
  const { review, script } = await network();
  const open = async () =>
    textOf(await manuscriptOf(review), 'open-findings').match(/Syntheses without a result|Outside results that/g);
  assert.deepEqual(await findingsOf(review, 'synthesisWithoutResult'), [
    'The network: Add a run of its script, or type its result.',
  ]);
  assert.deepEqual(await open(), ['Syntheses without a result']);

  await script.run({ 'values.csv': VALUES });
  assert.equal(await open(), null);

  await correct(review, review.studies[2]!, 'events', 12, 22);
  assert.deepEqual(await open(), ['Outside results that']);
});

test('the folder has each input with its descriptions, and a starter until a run has scripts', async () => {
  const { review, analysisId, script } = await network();
  const inputs: Schemas['ScriptInputInput'][] = [
    { name: 'network', export: 'network', analysisId },
    { name: 'rows', export: 'rows', analysisId },
    { name: 'all', export: 'results', formId: review.form },
  ];
  await body(script.edit({ inputs }));
  assert.equal((await get(review, `syntheses/${script.id}/folder.zip`)).status, 200);
  const folder = await script.folder();
  const columnsOf = (name: string) => parseCsv(folder[`data/${name}.csv`]!)[0]!.join();
  assert.deepEqual(Object.keys(folder), [
    ...['data/network.csv', 'data/rows.csv', 'data/all.csv'],
    ...['evidenced.R', 'evidenced.py', 'analysis.Rproj', 'analysis.R'],
  ]);
  assert.match(folder['analysis.R']!, /netmeta[^]*ev_data\("network"/);
  const described = 'design,Mean_age_years,year_2,all_columns';
  assert.equal(
    columnsOf('network'),
    `study_id,study,treat1,treat2,TE,seTE,sm,event1,n1,event2,n2,reversed,follow_up,scale,${described}`,
  );
  assert.equal(
    columnsOf('rows'),
    `study_id,study,measure,ai,n1i,ci,n2i,reversed,combined_arms,experiments,zero_cell_corrected,yi,vi,sm,scale,${described}`,
  );
  assert.equal(
    columnsOf('all'),
    'study_id,study,outcome,arm,control,time,n,events,design,format,direction,Results,Mean_age_years,year_2,all_columns',
  );
  assert.equal(
    only(folder['data/rows.csv']!, 'study', 'ai', 'ci', 'scale', 'Mean_age_years'),
    'study,ai,ci,scale,Mean_age_years\nS0 n.d.,20,30,log,40\nS1 n.d.,4,9,log,41',
  );
  const exported = (await get(review, `analyses/${analysisId}/exports/network.csv`)).text;
  assert.equal(only(folder['data/network.csv']!, 'study_id', 'TE', 'seTE'), only(exported, 'study_id', 'TE', 'seTE'));
  assert.equal(
    parseRecords(folder['data/all.csv']!).length,
    7,
    'a line for each arm’s result, and none for an arm alone',
  );

  await body(script.edit({ starter: 'python' }));
  assert.match((await script.folder())['analysis.py']!, /ev_data\("rows"/);
  await script.run({ 'scripts/R/model.R': 'fit <- 1\n', 'scripts/evidenced.R': 'old' });
  const again = await script.folder();
  assert.deepEqual([again['R/model.R'], again['analysis.py']], ['fit <- 1\n', undefined]);
  assert.equal(again['evidenced.R'], folder['evidenced.R']);
  assert.equal((await get(review, `syntheses/${script.id}/file?path=scripts/R/model.R`)).text, 'fit <- 1\n');
  await review.admin.refused('NotFound', 'GET', `${script.path}/file?path=values.csv`);
});

test('a form’s results of one outcome have fixed names, and estimates have yi and vi', async () => {
  const counts = ['truePositives', 'falsePositives', 'falseNegatives', 'trueNegatives'];
  const accuracy = () => ({
    setting: '=Ward\r\n7',
    outcome: {
      instances: [{ outcome: 'Thrombosis', truePositives: 9, falsePositives: 2, falseNegatives: 1, trueNegatives: 30 }],
    },
  });
  const questions = [
    ...QUESTIONS,
    ...counts.map((id) => ask(id, 'integer', 'outcome')),
    { id: 'setting', label: '2. Où?', kind: 'text' },
  ];
  const studies = [estimated({ outcome: 'Death', estimateType: 'HR' }, ['0.8', '0.64', '1']), accuracy];
  const review = await reviewOf(daemon, studies, questions as Schemas['QuestionInput'][]);
  const folderOf = async (outcome: string) =>
    OwnScript.create(review, { inputs: [{ name: 'd', export: 'results', formId: review.form, outcome }] });

  const hazards = await (await folderOf('death')).folder();
  const [line, ...others] = parseRecords(hazards['data/d.csv']!);
  assert.deepEqual([others, Number(line!['yi']).toFixed(4), Number(line!['vi']).toFixed(4)], [[], '-0.2231', '0.0130']);
  assert.match(hazards['analysis.R']!, /ev_data\("d"\)/);
  const tests = await (await folderOf('Thrombosis')).folder();
  assert.equal(
    tests['data/d.csv'],
    `study_id,study,outcome,tp,fp,fn,tn,X2_Où,all_columns\r\n${review.studies[1]},S1 n.d.,Thrombosis,9,2,1,30,'=Ward  7,\r\n`,
  );
  assert.match(tests['analysis.R']!, /bivariate/);
  const problem = await review.admin.refused('NotFound', 'GET', `${(await folderOf('Stroke')).path}/folder.zip`);
  assert.equal(problem.detail, 'The input “d” has no data. Its form has no results of that outcome.');
});

test('normalised mean differences make no network', async () => {
  const review = await animalReview(daemon, [TWO_DOSES]);
  const analysisId = await confirm(review, { measure: 'NMD' });
  const script = await OwnScript.create(review, { inputs: [{ name: 'd', export: 'network', analysisId }] });
  assert.match((await script.state()).inputs[0]!.problem!, /^A network needs another measure/);
});

test('without digits, a small value does not print as zero, and a count has no decimals', async () => {
  const { script } = await network();
  const cases = [
    ['RD,-0.0031,-0.0049,-0.0012,', 'RD −0.0031 (95% CI −0.0049 to −0.0012)'],
    ['OR,0.04,0.002,0.8,', 'OR 0.040 (95% CI 0.002 to 0.800)'],
    ['MD,0.001,-1.5,1.5,', 'MD 0.00 (95% CI −1.50 to 1.50)'],
    ['OR,1,0.5,2,', 'OR 1.00 (95% CI 0.50 to 2.00)'],
    [',0.0591,,,', '0.059'],
    [',0.0591,,,1', '0.1'],
    [',12,,,', '12'],
    [',0,,,', '0'],
    ['%,83.461,,,', '83.46%'],
  ];
  const lines = cases.map(([line], at) => `T${at},${line}`);
  await script.run({ 'values.csv': ['term,measure,estimate,conf.low,conf.high,digits', ...lines].join('\n') });
  assert.deepEqual(
    (await script.state()).values.map(({ text }) => text),
    cases.map(([, text]) => text),
  );
});

test('an input keeps its outcome through a rename, whatever a study calls it', async () => {
  const listed = (id: string, label: string): Listed => ({ id, label, outcome: { type: 'events' } });
  const study = (...tables: ReturnType<typeof countsOf>[]) => ({ arms: ['Drug', 'Placebo'], tables });
  const meanings = await Meanings.of(
    daemon,
    [listed('a', 'Death'), listed('b', 'Stroke')],
    [
      study(countsOf({ listed: 'a', outcome: 'Mortality' }, 1, 2), countsOf({ listed: 'b', outcome: 'Stroke' }, 3, 4)),
      study(countsOf({ outcome: 'Death' }, 5, 6)),
    ],
  );
  const input = { name: 'd', export: 'results', formId: meanings.review.form, outcome: 'Death' } as const;
  const script = await OwnScript.create(meanings.review, { inputs: [input] });
  const lines = async () =>
    only((await script.folder())['data/d.csv']!, 'outcome', 'reported_as', 'events')
      .split('\n')
      .slice(1)
      .sort();
  const deaths = (name: string) => [`${name},,5`, `${name},,6`, `${name},Mortality,1`, `${name},Mortality,2`];
  assert.deepEqual(await lines(), deaths('Death'));
  await script.run({ 'read/d.csv': only((await script.copies())['read/d.csv']!, 'study_id', 'study', 'events') });
  const opened = (await script.result()).synthesis.definition.script!;

  await meanings.list([listed('a', 'Cardiac death'), listed('b', 'Death')]);
  assert.deepEqual(await lines(), deaths('Cardiac death'));
  const { synthesis, script: state } = await script.result();
  assert.deepEqual([synthesis.definition.script!.inputs[0]!.outcome, state!.outdated], ['Cardiac death', false]);
  await body(script.edit({ inputs: opened.inputs }));
  assert.deepEqual(await lines(), deaths('Cardiac death'), 'an editor that was opened before the rename');
  await body(script.edit({ inputs: [input] }));
  assert.deepEqual(await lines(), ['Death,,3', 'Death,,4']);
});

test('the first answer in an empty column outdates a copy of all columns', async () => {
  const meanings = await Meanings.of(
    daemon,
    [{ id: 'a', label: 'Death', outcome: { type: 'events' } }],
    [{ arms: ['Drug', 'Placebo'], tables: [countsOf({ listed: 'a' }, 1, 2)] }],
  );
  const script = await OwnScript.create(meanings.review, {
    inputs: [{ name: 'd', export: 'results', formId: meanings.review.form }],
  });
  await script.run({});
  await meanings.extend(0, [{ question: 'children', path: [], value: true, baseRevision: null }]);
  const [input] = (await script.state()).inputs;
  assert.deepEqual(
    input!.changes.flatMap(({ cells }) => cells.map(({ column }) => column)),
    ['In_children'],
  );
  assert.deepEqual([...input!.readColumns].sort(), [...input!.columns].sort());
});

test('a correction names its study and cells, in the runs that read them, until it is undone', async () => {
  const { review, analysisId, script } = await network();
  const rows = await OwnScript.create(review, { inputs: [{ name: 'rows', export: 'rows', analysisId }] }, 'Rows');
  const ages = await OwnScript.create(
    review,
    { inputs: [{ name: 'all', export: 'results', formId: review.form }] },
    'Ages',
  );
  await script.run({});
  await rows.run({});
  await ages.run({
    'read/all.csv': only((await ages.copies())['read/all.csv']!, 'Mean_age_years', 'study', 'study_id'),
  });
  const outdated = () => Promise.all([script, rows, ages].map(async (each) => (await each.state()).outdated));
  assert.deepEqual(await outdated(), [false, false, false]);

  // The last study has no placebo, and so no row.
  await correct(review, review.studies[2]!, 'events', 12, 22);
  assert.deepEqual(await outdated(), [true, false, false]);
  const [change, ...others] = (await script.state()).inputs[0]!.changes;
  assert.deepEqual([change!.studyId, change!.status, others], [review.studies[2], 'changed', []]);
  assert.deepEqual(
    change!.cells.map(({ column }) => column),
    ['TE', 'seTE', 'event1'],
  );
  assert.deepEqual(change!.cells[2], { column: 'event1', before: '12', after: '22' });
  assert.deepEqual(await findingsOf(review, 'outdatedOutsideResult'), ['The network: S2 n.d. has changed.']);
  assert.match(textOf(await manuscriptOf(review), `outside-${script.id}`), /This result is outdated/);

  assert.match((await get(review, 'exports/review.html')).text, /This result is outdated/);
  assert.match(
    (await unzipped(review, 'exports/paper.zip'))['README.txt']!,
    /The network\/ is outdated\. S2 n\.d\. has changed/,
  );

  await correct(review, review.studies[2]!, 'events', 22, 12);
  assert.deepEqual(await outdated(), [false, false, false]);
  await correct(review, review.studies[0]!, 'events', 20, 21);
  assert.deepEqual(
    (await rows.state()).inputs[0]!.changes.map(({ label }) => label),
    ['S0 n.d.'],
  );
});

test('a new study, a removed input and a deleted analysis outdate a run, and an outdated run is accepted', async () => {
  const { review, analysisId, script } = await network();
  const earlier = await script.copies();
  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  await script.run(earlier);
  const causes = () => findingsOf(review, 'outdatedOutsideResult');
  assert.deepEqual(await causes(), ['The network: S3 n.d. was added.']);

  await script.run({});
  assert.deepEqual(await causes(), []);
  await body(script.edit({ inputs: [{ name: 'other', export: 'network', analysisId }] }));
  assert.deepEqual(await causes(), ['The network: An input that it read was removed.']);
  await body(script.edit({ inputs: [{ name: 'network', export: 'network', analysisId }] }));
  await post(review, `analyses/${analysisId}/delete`, { baseVersion: 1 });
  assert.deepEqual(await causes(), ['The network: Its analysis was deleted.']);
  await body(script.edit({ text: 'It can still be edited.' }));
});

test('a wrong file is refused with its path and line, at its upload and in a run', async () => {
  const { review, script } = await network();
  const copies = await script.copies();
  const row = (count: number) => `${Array(count).fill('x').join()}\n`;
  const terms = Array.from({ length: 501 }, (_, at) => `T${at},1\n`).join('');
  const cases: [path: string, content: Files[string], message: string][] = [
    ['notes.txt', 'x', 'notes.txt: A run has only values.csv'],
    ['scripts/../a.R', 'x', 'scripts/../a.R: A run has only'],
    ['scripts/.Rprofile', 'x', 'scripts/.Rprofile: A run has only'],
    ['tables/nul.csv', 'x', 'tables/nul.csv: A run has only'],
    ['figures/a.svg', '<svg/>', 'figures/a.svg: A run has only'],
    ['scripts/a.R', Buffer.from('# 1\n# Møller\n', 'latin1'), 'scripts/a.R, line 2: This is not UTF-8 text.'],
    ['tables/a.csv', Buffer.from('a,b\n', 'utf16le'), 'tables/a.csv, line 1: This is not UTF-8 text.'],
    ['tables/a.csv', 'a,b\n"1\n2",3\n4\n', 'tables/a.csv, line 4: This row has 1 cell, but the headings have 2.'],
    ['tables/a.csv', 'a,b\n1,"2\n', 'tables/a.csv, line 2: A quotation mark is not closed.'],
    ['tables/a.csv', row(31), 'tables/a.csv, line 1: This file may have at most 30 columns.'],
    ['tables/a.csv', row(2).repeat(502), 'tables/a.csv, line 502: This file may have at most 500 rows'],
    ['values.csv', `term,estimate\n${terms}`, 'values.csv, line 502: This file may have at most 500 rows'],
    ['tables/a.csv', '"a";"b"\n1;2\n', 'tables/a.csv, line 1: Separate the cells with commas'],
    ['values.csv', 'name,estimate\nA,1\n', 'values.csv, line 1: The column “term” is missing.'],
    ['values.csv', 'term,estimate\nA,1\nB,2\nA ,3\n', 'values.csv, line 4: The term “A” is also on line 2.'],
    [
      'values.csv',
      'term,estimate\nA,Inf\n',
      'values.csv, line 2: Its estimate is “Inf”, which is not a finite number.',
    ],
    ['values.csv', 'term,estimate\nA,1e999\n', 'values.csv, line 2: Its estimate is “1e999”, which is not'],
    ['values.csv', 'term,estimate\nA,"1,5"\n', 'values.csv, line 2: Its estimate is “1,5”, which is not'],
    ['values.csv', 'term,estimate\nA,NA\n', 'values.csv, line 2: The estimate is missing.'],
    ['values.csv', valuesOf('-0.6,0.31,0.97'), 'values.csv, line 2: The estimate lies outside its limits.'],
    ['values.csv', valuesOf('0.5,0.31,'), 'values.csv, line 2: Give both limits, or neither.'],
    ['values.csv', 'term,estimate,p.value\nA,1,5\n', 'values.csv, line 2: A p value lies between 0 and 1.'],
    ['read/network.csv', 'study,TE\nA,1\n', 'read/network.csv, line 1: The column “study_id” is missing.'],
    [
      'read/network.csv',
      'study,study_id\nA,1\n',
      'read/network.csv, line 2: The study_id is not as it was downloaded.',
    ],
    ['read/network.csv', ',study,study_id\n', 'read/network.csv, line 1: A column has no name.'],
    ['figures/a.png', 'no picture', 'figures/a.png: This is not a PNG or JPEG file.'],
  ];
  const refusals = async (files: Schemas['RunFile'][]) => {
    const replies = [
      await review.admin.post(`${script.path}/run-preview`, { files }),
      await script.edit({ run: { files } }),
    ];
    return replies.map(({ problem }) => problem.errors!.map(({ message }) => message).join());
  };
  const sound = await uploaded(review, copies);
  for (const [path, content, message] of cases) {
    const messages = [(await uploadRunFile(review, path, content)).problem.detail];
    // Any text can be stored as a script, and then listed under another path.
    const { json } = await uploadRunFile(review, 'scripts/any', content);
    if (typeof content === 'string')
      messages.push(...(await refusals([...sound.filter((file) => file.path !== path), { path, id: json.id }])));
    for (const given of messages) assert.equal(given?.slice(0, message.length), message);
  }
  assert.match(
    (await uploadRunFile(review, 'figures/a.png', undecodablePng())).problem.detail!,
    /^figures\/a\.png: .* damaged/,
  );

  const [values, picture] = await uploaded(review, { 'values.csv': VALUES, 'figures/a.png': png(4, 4) });
  for (const [files, message] of [
    [[values!], /^read\/: The run has no copy of the data/],
    [[{ ...sound[0]!, path: 'read/rows.csv' }], /^read\/rows\.csv: This analysis has no input of that name/],
    [[...sound, picture!, { ...picture!, path: 'figures/A.jpg' }], /^figures\/A\.jpg: Another file .* same name/],
    [[...sound, { ...picture!, path: 'scripts/a.R' }], /^scripts\/a\.R, line 1: This is not UTF-8/],
    [[...sound, { path: 'values.csv', id: script.id }], /^values\.csv: The project has no file of this id/],
  ] as const)
    for (const given of await refusals([...files])) assert.match(given, message);
  const many = Array.from({ length: 60 }, (_, at) => ({ ...picture!, path: `figures/${at}.png` }));
  assert.match((await script.edit({ run: { files: [...sound, ...many] } })).text, /60/);
  assert.equal((await script.state()).hasRun, false);
});

test('a definition needs inputs that exist, and everything needs the right to export', async () => {
  const { review, analysisId, script } = await network();
  const input = { name: 'rows', export: 'rows', analysisId } as const;
  for (const [members, reason] of [
    [{ inputs: [] }, /Choose the data/],
    [{ inputs: [{ ...input, name: '../rows' }] }, /Use letters/],
    [{ inputs: [input, { ...input, name: 'ROWS' }] }, /a name of its own/],
    [{ inputs: [{ ...input, analysisId: review.form }] }, /no such analysis/],
    [{ inputs: [{ name: 'a', export: 'results', formId: analysisId }] }, /unknownForm/],
    [{ items: [IN_PAPER, IN_PAPER] }, /listed twice/],
  ] as [object, RegExp][])
    assert.match((await script.edit(members)).text, reason);
  const reviewer = await review.member('reviewer');
  const replies = [
    await reviewer.get(`${script.path}/folder.zip`),
    await reviewer.get(`${script.path}/file?path=values.csv`),
    await reviewer.post(`${script.path}/run-preview`, { files: [] }),
    await uploadRunFile(review, 'values.csv', VALUES, reviewer),
  ];
  assert.deepEqual(
    replies.map(({ problem }) => problem.outcome),
    Array(4).fill('Refused'),
  );
});

test('each value, table and figure goes where its name says, and stays text', async () => {
  const { review, script } = await network();
  const table = '\uFEFF,<b>Alpha</b>\r\n"A, ""B""",=1+1 | *x*\r\n';
  const files = { 'values.csv': VALUES, 'tables/league.csv': table, 'tables/hidden.csv': 'secret\n1\n' };
  const items: Schemas['ScriptItemInput'][] = [
    IN_PAPER,
    { kind: 'figure', name: 'graph', place: 'paper', caption: 'The <graph>' },
    { kind: 'table', name: 'league', caption: 'A <i>league</i>' },
    { kind: 'table', name: 'hidden', place: 'nowhere' },
  ];
  const output = {
    ...files,
    'figures/graph.png': png(40, 30),
    'figures/funnel.png': png(8, 8),
    'scripts/Makefile': 'all:',
  };
  await script.run(output, { items, method: 'We used netmeta.', text: 'Beta ranked first.' });

  const state = await script.state();
  assert.deepEqual([state.typed, state.studyCount, state.tables[1]!.rows], [false, 3, [{ cells: ['1'] }]]);
  assert.deepEqual(state.tables[0]!.rows, [{ cells: ['A, "B"', '=1+1 | *x*'] }]);
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript), /computed with another program, from each study.s comparisons .* We used netmeta\./);
  assert.deepEqual(
    textOf(manuscript, `outside-${script.id}`)
      .replace(/(Figure|Table) \d/g, '$1')
      .split('\n'),
    [
      'Alpha v Placebo: OR 0.55 (95% CI 0.31 to 0.97), from 3 studies and 700 participants. Figure, Figure, Table and Table show this analysis.',
      'Beta ranked first.',
      'The <graph>',
      '[Write a caption for “funnel”.]',
      'Estimates of “The network”',
      'Result | Estimate',
      'Beta v Placebo | OR 0.40 (95% CI 0.10 to 1.60)',
      'A <i>league</i>',
      ' | <b>Alpha</b>',
      'A, "B" | =1+1 | *x*',
    ],
  );
  const { paper: main, supplement } = await partsOf(review);
  assert.match(textOf(supplement), /Beta v Placebo \| OR 0\.40[^]*A <i>league/);
  assert.doesNotMatch(textOf(main), /Beta v Placebo|league/);

  const page = (await get(review, 'exports/review.html')).text;
  assert.ok(page.includes('&lt;b&gt;Alpha&lt;/b&gt;') && page.includes('A &lt;i&gt;league'));
  assert.doesNotMatch(page, /<b>Alpha|<i>league|<graph>|secret/);
  assert.ok((await get(review, 'exports/manuscript.md')).text.includes('\\| \\*x\\*'));
  const paper = await unzipped(review, 'exports/paper.zip');
  const stored = Object.keys(paper).filter((path) => path.startsWith('Syntheses/1 The network/'));
  assert.deepEqual(
    stored.map((path) => path.split('network/')[1]),
    ['read/network.csv', ...Object.keys(output)],
  );
  assert.equal(paper['Syntheses/1 The network/values.csv'], VALUES);
});

test('a row names a term, and its rating is outdated with the run, its printed numbers or its retractions', async () => {
  const { review, script } = await network();
  await script.run({ 'values.csv': VALUES });
  const row = { outcome: 'Death', narrative: 'It may reduce deaths', outsideResultId: script.id };
  const rows = [
    { ...row, id: 'a', term: 'Alpha v Placebo' },
    { ...row, id: 'b', term: 'Beta v Placebo' },
    { ...row, id: 'c' },
  ];
  const table = (await post(review, 'grade-tables', { definition: { rows } })).id;
  const shown = async (at = 0) => (await summaryOf(review)).tables[0]!.rows[at]!;
  const rate = async () =>
    review.admin.post(`${review.path}/grade-tables/${table}/rate`, { ...seen(await shown()), judgement: judgement() });
  await body(rate());
  const certainty = textOf(await manuscriptOf(review), 'certainty');
  assert.match(certainty, /Death \| 700\n\(3 randomised trials\) \| OR 0\.55 \(95% CI 0\.31 to 0\.97\)/);
  assert.match(certainty, /Death \| Not stated \| OR 0\.40/, 'counts come only from the value');
  assert.equal((await shown(2)).problem, 'Choose which value of its script this row shows.');

  await correct(review, review.studies[2]!, 'events', 12, 13);
  assert.equal((await shown()).state, 'outdated');
  assert.match(
    JSON.stringify(await shown()),
    /It was made for OR 0\.55 [^.]*\.31 to 0\.97\), [^.]*\. The data have changed since/,
  );
  assert.match((await rate()).text, /This value is outdated/);
  await script.run({ 'values.csv': valuesOf('0.5498,0.3140,0.9660') });
  assert.equal((await shown()).state, 'current', 'it is printed as before');
  await script.run({ 'values.csv': valuesOf('0.56,0.3140,0.9660') });
  assert.equal((await shown()).state, 'outdated');
  await body(rate());

  await markRetracted(review, review.studies[2]!);
  assert.equal((await shown()).state, 'outdated');
  assert.equal((await script.result()).retractions!.text, 'This includes 1 study with a retracted report: S2 n.d.');
  await script.run({ 'values.csv': 'term,estimate\nOther,1\n' });
  assert.equal((await shown()).problem, 'The run of its script has no value “Alpha v Placebo”.');
});

test('a rating and a text about a run without values are outdated by its next table', async () => {
  const { review, script } = await network();
  const files = (cell: string, code = 'fit') => ({ 'tables/league.csv': `a\n${cell}\n`, 'scripts/a.R': code });
  await script.run(files('0.55'), { text: 'Alpha ranks first.' });
  const rows = [{ id: 'a', outcome: 'Death', narrative: 'It may reduce deaths', outsideResultId: script.id }];
  const table = (await post(review, 'grade-tables', { definition: { rows } })).id;
  const shown = async () => (await summaryOf(review)).tables[0]!.rows[0]!;
  const states = async () => [(await shown()).state, (await findingsOf(review, 'textToReread')).length];
  await post(review, `grade-tables/${table}/rate`, { ...seen(await shown()), judgement: judgement() });
  await script.run(files('0.55', 'fit # with a comment'));
  assert.deepEqual(await states(), ['current', 0]);
  await correct(review, review.studies[2]!, 'events', 12, 22);
  await script.run(files('0.91'));
  assert.deepEqual(await states(), ['outdated', 1]);
  assert.match(JSON.stringify(await shown()), /The result reads the same, but/);

  await script.run({ 'values.csv': 'term,estimate\nDeath,0.5\n' });
  assert.match((await shown()).result!.text, /^0\.50, /, 'the only value of a typed result needs no term');
});

test('new values are previewed, and ask for the text to be reread', async () => {
  const { review, script } = await network();
  await script.run({ 'values.csv': VALUES, 'tables/a.csv': 'a\n' }, { text: 'Alpha halves the odds.' });
  const asked = async () => (await findingsOf(review, 'textToReread')).length;
  await script.run({ 'values.csv': valuesOf('0.5513,0.3149,0.9651'), 'tables/a.csv': 'a\n' });
  assert.equal(await asked(), 0);

  const values = `${HEADINGS},p.value,digits,interval\nAlpha v Placebo,OR,0.8,0.5,1.28,3,700,,,\nτ²,,-1e-1,-0.3,0,,,0.04,3,95% CrI\n`;
  const files = await uploaded(review, { ...(await script.copies()), 'values.csv': values });
  assert.deepEqual(await body(review.admin.post(`${script.path}/run-preview`, { files })), {
    values: [
      {
        term: 'Alpha v Placebo',
        status: 'changed',
        before: 'OR 0.55 (95% CI 0.31 to 0.97), from 3 studies and 700 participants',
        after: 'OR 0.80 (95% CI 0.50 to 1.28), from 3 studies and 700 participants',
      },
      { term: 'τ²', status: 'added', after: '−0.100 (95% CrI −0.300 to 0.000; p = 0.040)' },
      { term: 'Beta v Placebo', status: 'deleted', before: 'OR 0.40 (95% CI 0.10 to 1.60)' },
    ],
    files: [
      { path: 'read/network.csv', status: 'unchanged' },
      { path: 'values.csv', status: 'changed' },
      { path: 'tables/a.csv', status: 'deleted' },
    ],
  });
  await body(script.edit({ run: { files } }));
  await body(script.edit({ method: 'Another edit keeps it.', needsRereading: false }));
  assert.equal(await asked(), 1);
  await body(script.edit({}, { textReread: true }));
  assert.equal(await asked(), 0);
  await script.run({ 'values.csv': VALUES });
  await body(script.edit({ text: 'Alpha nearly halves the odds.' }));
  assert.equal(await asked(), 0);
  assert.equal((await script.result()).synthesis.definition.script!.run!.addedBy, review.admin.id);
});

test('a version keeps its run, and the changes name values, studies and files, also after a dump', async () => {
  const { review, script } = await network();
  await script.run({ 'values.csv': VALUES, 'figures/graph.png': png(40, 30) }, { items: [IN_PAPER] });
  const version = (await post(review, 'versions', { name: 'Submitted' })).id;
  const details = async () => (await body(get(review, `versions/${version}/changes`))).syntheses[0].details;
  const valuesAt = async (query: string): Promise<string[]> =>
    (await body(get(review, `exports/values.json${query}`))).results
      .filter(({ kind }: Schemas['ResultValue']) => kind === 'outside')
      .map((value: Schemas['ResultValue']) => [value.id, value.estimate, value.main, value.outdated ?? false].join());
  const submitted = [`${script.id}/Alpha v Placebo,0.5512,true,false`, `${script.id}/Beta v Placebo,0.4,false,false`];
  assert.deepEqual(await details(), []);
  assert.deepEqual(await valuesAt(''), submitted);

  await correct(review, review.studies[0]!, 'events', 20, 25);
  assert.deepEqual(await details(), ['Its run is outdated: the data have changed since the script read them.']);
  assert.equal((await valuesAt(''))[0], `${script.id}/Alpha v Placebo,0.5512,true,true`);
  await script.run({ 'values.csv': valuesOf('0.7,0.4,1.2'), 'figures/graph.png': png(41, 30) });

  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  await verified(review);
  assert.deepEqual(await details(), [
    '“Alpha v Placebo” was OR 0.55 (95% CI 0.31 to 0.97), from 3 studies and 700 participants. It is now OR 0.70 (95% CI 0.40 to 1.20), from 3 studies and 700 participants.',
    'Studies with other data: S0 n.d.',
    'Replaced files: read/network.csv, values.csv and figures/graph.png.',
  ]);
  await post(review, `syntheses/${script.id}/delete`, { baseVersion: 3 });
  assert.deepEqual(await valuesAt(`?version=${version}`), submitted);
  assert.ok((await get(review, `versions/${version}/review.html`)).text.includes(png(40, 30).toString('base64')));
});
