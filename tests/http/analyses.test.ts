// Stored analyses, from the final answers to the files. The rules for one study are in tests/unit/synthesis/domain/analysis.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { confirm, pooled, proposed } from './support/analyses.js';
import { archive } from './support/archive.js';
import { newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { approve, reconcile, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { add, ask, choice, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { CASES, estimated, means, trial } from './support/pooling.js';
import { cells, complete, exported, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from './support/trials.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const extracted = (studies: (() => Tree)[], questions = QUESTIONS) => reviewOf(daemon, studies, questions);

const summary = ({ intervention, comparator, analysis, pooled, studies }: Schemas['AnalysisResult']) =>
  [
    intervention,
    comparator,
    analysis.definition.measure,
    pooled && Number(pooled.estimate).toFixed(2),
    ...new Set(studies.flatMap(({ reason }) => reason ?? [])),
  ].join(' ');
const findings = async (review: Review): Promise<Schemas['ReviewFinding'][]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.filter(({ kind }: { kind: string }) =>
    /analysis|splitAnalysis|mixedComparison|unclearDirection/.test(kind),
  );

const PROPOSED: Record<string, string[]> = {
  'placebo and morphine are two comparisons': [
    'Drug Morphine MD 10.00 otherComparison',
    'Drug Placebo MD -10.00 otherComparison',
  ],
  'a sham is not the drug': ['Drug Vehicle MD -10.00', 'Sham Vehicle MD -38.00'],
  'a scale that runs the other way is reversed': ['Drug Placebo SMD -0.70'],
  'another scale does not inherit the listed direction': ['Drug Placebo SMD -0.70 unknownDirection'],
  'mean differences with opposite directions stay apart': ['Drug Placebo SMD -0.70'],
  'trials without events say nothing about a ratio': ['Drug Placebo RR 3.29'],
  'doses are combined before a zero cell is corrected': ['Drug Placebo RR 9.32'],
  'an arm with two comparators counts once in each plot': ['Drug Placebo HR 0.80', 'Drug Usual care HR 0.80'],
  'an estimate at 3 months is named beside means at 12 weeks': ['Drug Placebo MD -9.35'],
  'a risk difference in percent is converted, or left out without its unit': ['Drug Placebo RD -0.08 unusable'],
};

for (const [name, expected] of Object.entries(PROPOSED))
  test(`proposals: ${name}`, async () => {
    const review = await extracted(CASES.find((each) => each.name === name)!.studies),
      results = [];
    while (results.length < expected.length) results.push(await pooled(review, await confirm(review)));
    assert.deepEqual(results.map(summary).sort(), expected);
    assert.deepEqual((await proposed(review)).proposals, []);
    const doubtful = [
      ...results.filter(({ unconfirmed }) => unconfirmed),
      ...results.filter(({ studies }) => studies.some((study) => study.needsAttention)),
    ];
    assert.deepEqual(
      (await findings(review)).map((finding) => finding.analysisId).sort(),
      doubtful.map(({ analysis }) => analysis.id).sort(),
    );
  });

const details = async (review: Review, kind: string): Promise<string[]> =>
  (await body(review.admin.get(`${review.path}/checks`))).findings.flatMap((finding: Schemas['ReviewFinding']) =>
    finding.kind === kind ? [finding.detail] : [],
  );
const WITHOUT_BIAS = QUESTIONS.filter(({ id }) => id !== 'biasOverall');
const withRoles = (study: () => Tree, roles: (boolean | undefined)[]) => (): Tree => {
  const tree: any = study();
  tree.arm.instances = tree.arm.instances.map(({ $id, arm }: any, at: number) => ({
    $id,
    arm,
    ...(roles[at] === undefined ? {} : { control: roles[at] }),
  }));
  return tree;
};

test('an unclear comparison that an analysis pools gets hints, and is not called left out', async () => {
  const roles = [
    [false, true, true],
    [false, false, false],
    [undefined, undefined, true],
    [true, true, true],
  ];
  const review = await extracted(
    [
      ...Array.from({ length: 16 }, (_, at) => means({ Drug: 20 + at, Vehicle: 30 + at })),
      ...roles.map((each, at) => withRoles(means({ Drug: 310 + at, Sham: 2, Vehicle: 41 }), each)),
      withRoles(means({ Drug: 32, Sham: 2, Vehicle: 41 }), roles[0]!),
      withRoles(means({ Drug: 32, Vehicle: 41 }, { outcome: 'Sleep' }), [false, false]),
    ],
    WITHOUT_BIAS,
  );
  assert.match((await details(review, 'leftOut')).join(), /Drug, Pain/);
  await confirm(review);
  assert.deepEqual(
    (await details(review, 'likelySlip')).map((detail) => /Drug (\d+),.*; Vehicle 41.*decimal/.exec(detail)?.[1]),
    ['310', '311', '312', '313'],
  );
  assert.deepEqual(
    (await details(review, 'leftOut')).map((detail) => detail.split(', ')[1]),
    ['Sleep', 'Sleep'],
  );
});

test('a reversed estimate is inverted before it is compared with the others', async () => {
  const difference = (value: number) => estimated({ estimateType: 'MD' }, [`${value}`, `${value - 3}`, `${value + 3}`]);
  const reversed = (value: number) => () => {
    const tree: any = difference(value)(),
      [row] = tree.outcome.instances[0].time.instances[0].result.instances;
    [row.treatmentArm, row.controlArm] = [row.controlArm, row.treatmentArm];
    return tree;
  };
  const review = await extracted([...[-8, -9, -11, -12].map(difference), reversed(10), reversed(100)], WITHOUT_BIAS);
  const id = await confirm(review);
  assert.deepEqual(
    (await details(review, 'likelySlip')).map((detail) => /MD (\S+),/.exec(detail)?.[1]),
    ['100'],
  );
  assert.deepEqual(await details(review, 'leftOut'), []);
  assert.match((await pooled(review, id)).methods, /the other way round were inverted/);
});

for (const shams of [2, 4])
  test(`${shams} shams are compared with each other, and hide no slip of the drug`, async () => {
    const arm = (mean: number, sd: number) => ({ mean: `${mean}`, sd: `${sd}`, participants: 10 });
    const review = await extracted(
      [310, 30, 29, 32, 33, 31, 34, 35].map((mean, at) =>
        trial(
          { format: 'meanSd' },
          { Drug: arm(mean, 8), ...(at < shams ? { Sham: arm(2, 1) } : {}), Vehicle: arm(40 + at, 8) },
        ),
      ),
    );
    assert.deepEqual(
      (await details(review, 'likelySlip')).map((detail) => /: (\w+ \d+)/.exec(detail)?.[1]),
      ['Drug 310'],
    );
  });

test('effects.csv and the analyses agree on the direction of a listed outcome without a unit', async () => {
  const questions = QUESTIONS.map((question) =>
    question.id !== 'listed'
      ? question
      : {
          ...question,
          options: [{ id: 'pain', label: 'Pain', outcome: { type: 'meanSd', direction: 'lower' } as const }],
        },
  );
  const scales: Tree[] = [{}, {}, { scale: 'Comfort' }, { scale: 'Ease', direction: 'higher' }];
  const scores = await extracted(
    scales.map((scale) => means({ Drug: 30, Placebo: 40 }, { listed: 'pain', ...scale })),
    questions,
  );
  assert.deepEqual(cells(await exported(scores, 'effects.csv'), 'better'), ['lower', 'lower', '', 'higher']);
  const { studies, rows } = await pooled(scores, await confirm(scores));
  assert.equal(studies[2]!.reason, 'unknownDirection');
  assert.deepEqual(
    rows.map(({ estimate }) => Number(estimate).toFixed(3)),
    ['-0.996', '-0.996', '0.996'],
  );

  const risks = await extracted(
    [estimated({ listed: 'pain', estimateType: 'RD', scale: '%' }, ['-8', '-12', '-4'])],
    questions,
  );
  assert.deepEqual(cells(await exported(risks, 'effects.csv'), 'better'), ['lower']);
  assert.match((await pooled(risks, await confirm(risks))).forestSvg, /Favours Drug.*Favours Placebo/s);
});

test('the plot and the methods name each calculated number, and no other', async () => {
  const arm = { mean: '3', participants: 25 },
    printed = { ...arm, sd: '2' };
  const withControl = (spread: Tree) => trial({ format: 'meanSd' }, { Drug: printed, Placebo: { ...arm, ...spread } });
  const cases: [study: () => Tree, note: string | undefined, methods: string[], definition?: object][] = [
    [
      trial({ format: 'meanSd' }, { Drug: printed, Sham: { ...arm, se: '1' }, Placebo: { ...printed, se: '0.4' } }),
      undefined,
      [],
    ],
    [
      withControl({ se: '0.4' }),
      'SD calculated from a standard error.',
      ['deviations were calculated from standard errors'],
    ],
    [
      withControl({ ciLower: '2', ciUpper: '4' }),
      'SD calculated from a confidence interval.',
      ['deviations were calculated from confidence intervals'],
    ],
    [
      estimated({ estimateType: 'RD', scale: '%' }, ['-8', '-12', '-4']),
      'Standard error calculated from a confidence interval. Converted from percent.',
      ['errors were calculated from confidence intervals', 'percent were converted'],
    ],
    [
      means({ Drug: 3, Placebo: 4 }, { scale: 'cm' }),
      'Converted from cm by a factor of 10.',
      ['units were converted'],
      { unit: 'mm', scales: [{ unit: 'cm', factor: '10' }] },
    ],
  ];
  for (const [study, note, sentences, definition] of cases) {
    const review = await extracted([study]),
      { studies, forestSvg, methods } = await pooled(review, await confirm(review, definition));
    assert.deepEqual([studies[0]!.explanation, studies[0]!.needsAttention], [note, false]);
    assert.equal(/ — ([^<]*)/.exec(forestSvg)?.[1], note);
    assert.deepEqual(methods.match(/\w+ were (calculated from \w+ \w+|converted)/g) ?? [], sentences);
  }
});

test('prisma.csv counts the pooled studies, and has no 0 for a number that nobody entered', async () => {
  const review = await extracted([means({ Drug: 30, Placebo: 40 }), means({ Drug: 31, Placebo: 40 })]),
    { admin, path } = review;
  const numbers = async (query = '') =>
    (await admin.get(`${path}/prisma.csv${query}`)).text.match(/(?<=^total_\w+_ma,.*,)\w+$/gm)?.join();
  const freeze = async (name: string) => `?report=${(await body(admin.post(`${path}/prisma/reports`, { name }))).id}`;
  const early = await freeze('Early'),
    asOf = `?asOf=${(await archive(review)).manifest.cut.asOf}`;
  assert.equal(await numbers(), 'NA,NA');
  const id = await confirm(review);
  assert.deepEqual([await numbers(), await numbers(early), await numbers(asOf)], ['2,2', 'NA,NA', 'NA,NA']);
  const late = await freeze('Late');
  await body(admin.post(`${path}/analyses/${id}/delete`, { baseVersion: 1 }));
  await body(admin.post(`${path}/prisma/steps`, { kind: 'metaAnalysisStudies', count: 2 }));
  assert.deepEqual([await numbers(), await numbers(late)], ['2,NA', '2,2']);
  await verified(review);
});

test('a new name waits until it is sorted, and an earlier time keeps its definition and plot', async () => {
  const review = await extracted([means({ Drug: 30, Placebo: 40 })]),
    { admin, path } = review;
  const id = await confirm(review, { better: 'lower' }),
    asOf = `?asOf=${(await archive(review)).manifest.cut.asOf}`,
    first = await pooled(review, id);
  await add(review, [means({ 'Drug 5 mg': 20, Placebo: 40 })]);
  assert.equal(summary(await pooled(review, id)), 'Drug Placebo MD -10.00 unsortedArm');
  assert.match((await findings(review))[0]!.detail!, /^Pain at 12 weeks: Waits .*: Drug 5 mg\.$/);
  const { sorting, arms } = await proposed(review);
  assert.deepEqual(
    arms.filter((arm) => arm.new).map(({ name }) => name),
    ['Drug 5 mg'],
  );
  await body(admin.post(`${path}/interventions`, { sorting }));
  assert.deepEqual([summary(await pooled(review, id)), await findings(review)], ['Drug Placebo MD -15.00', []]);
  await body(
    admin.post(`${path}/interventions`, {
      sorting: { ...sorting, version: 2, arms: [...sorting.arms, { arm: 'PLACEBO', studyId: review.studies[0] }] },
    }),
  );
  assert.equal(summary(await pooled(review, id)), 'Drug Placebo MD -20.00 otherComparison');
  await body(admin.post(`${path}/analyses/${id}/delete`, { baseVersion: 1 }));
  await admin.refused('NotFound', 'GET', `${path}/analyses/${id}/result`);
  assert.deepEqual(await pooled(review, id, asOf), first);
  await verified(review);
});

test('an edit takes effect once, overwrites nobody, and names what is wrong', async () => {
  const review = await extracted([means({ Drug: 30, Placebo: 40 })]),
    { admin } = review,
    path = `${review.path}/analyses`,
    key = newKey();
  const {
    proposals: [{ definition }],
    sorting,
  }: any = await proposed(review);
  const made = await body(admin.post(path, { definition, sorting }, key));
  assert.deepEqual(await body(admin.post(path, { definition, sorting }, key)), made);
  assert.equal((await admin.refused('StaleBase', 'POST', path, { body: { definition, sorting } }))['base'], 'sorting');
  const replies = await Promise.all([
    ...['A', 'B'].map((name) =>
      admin.post(`${path}/${made.id}`, { baseVersion: 1, definition: { ...definition, name } }),
    ),
    admin.post(path, { definition }),
  ]);
  assert.deepEqual(replies.map(({ json }) => json.outcome ?? 'OK').sort(), ['OK', 'OK', 'StaleBase']);
  await admin.refused('StaleBase', 'POST', `${path}/${made.id}/delete`, { body: { baseVersion: 1 } });
  const wrong = {
    name: ' ',
    formId: newKey(),
    comparatorId: definition.interventionId,
    times: [],
    model: 'mantelHaenszel',
    measure: 'rate',
    scales: [{ factor: '0' }],
  };
  for (const [member, value] of Object.entries(wrong)) {
    const { errors }: any = await admin.refused('ValidationFailed', 'POST', path, {
      body: { definition: { ...definition, [member]: value } },
    });
    assert.deepEqual(
      errors.map(({ pointer }: { pointer: string }) => pointer.split('/')[2]),
      [member],
    );
  }
  await admin.refused('ValidationFailed', 'POST', `${review.path}/interventions`, {
    body: { sorting: { version: 1, interventions: [], arms: [] } },
  });
  assert.deepEqual(
    (await body(admin.get(path))).items.map(({ version }: { version: number }) => version),
    [2, 1],
  );
  assert.match((await admin.get(`${review.path}/audit-log`)).text, /UpdateAnalysis/);
});

test('a row leads to its answers, follows their correction, and goes with retracted gold', async () => {
  const review = await extracted([means({ Drug: 30, Placebo: 40 })]),
    id = await confirm(review);
  await review.admin.get(`${review.path}/analyses/${id}/exports/rows.csv`); // the result then uses cached data
  const { numbers } = (await pooled(review, id)).rows[0]!.sources.find(({ part }) => part === 'intervention')!;
  assert.deepEqual(
    numbers.map(({ label, value }) => `${label} ${value}`),
    ['mean 30', 'sd 10', 'participants 100'],
  );
  const gold = await reconcile(review.admin, taskPath(review), {
    answers: [{ question: 'mean', path: numbers[0]!.path, value: '33', baseRevision: null }],
  });
  assert.equal(summary(await pooled(review, id)), 'Drug Placebo MD -7.00');
  await body(review.admin.post(`${taskPath(review)}/gold/retract`, { baseGold: gold.goldId, reason: 'Wrong paper' }));
  assert.equal(summary(await pooled(review, id)), 'Drug Placebo MD  noGold');
});

test('subgroups and exclusions follow a question, the risk of bias or a choice', async () => {
  const traits: Tree[] = [
    { children: true, biasOverall: 'Low' },
    { children: false, biasOverall: 'High' },
    { children: true },
  ];
  const review = await extracted(
    traits.map((trait, at) => () => ({ ...means({ Drug: 30 + 2 * at, Placebo: 40 })(), ...trait })),
  );
  const {
    analysis: { definition },
  } = await pooled(review, await confirm(review));
  const copy = async (changes: object) =>
    pooled(
      review,
      (await body(review.admin.post(`${review.path}/analyses`, { definition: { ...definition, ...changes } }))).id,
    );
  const subtotals = async (changes: object) =>
    (await copy(changes)).subgroups.map(({ name, pooled }) => `${name} ${pooled!.estimate}`);
  assert.deepEqual(await subtotals({ subgroupQuestionId: 'children' }), ['Yes -8', 'No -8']);
  assert.deepEqual(await subtotals({ subgroupsByBias: true }), ['Low -10', 'High -8', 'Not stated -6']);
  assert.equal(summary(await copy({ withoutHighRisk: true })), 'Drug Placebo MD -10.00 highRisk notJudged');
  const without = await copy({ exclusions: [{ studyId: review.studies[0], reason: '<b>Fraud' }] });
  assert.equal(summary(without), 'Drug Placebo MD -7.00 excluded');
  assert.match(without.forestSvg, /&lt;b&gt;Fraud/);
});

test('another form judges the result by its outcome and time, and the methods name the restriction', async () => {
  const review = await extracted([30, 32, 34].map((Drug) => means({ Drug, Placebo: 40 }))),
    person = await review.member('reviewer');
  Object.assign(
    review,
    await review.addForm({ target: 1 }, [
      { id: 'judged', label: 'Results', kind: 'unit' },
      { ...choice('biasOverall', 'judged', 'Low', 'High'), id: 'risk' },
    ] as typeof QUESTIONS),
  );
  const judgements = [
    { judged: 'Pain at 1 year', risk: 'Low' },
    { judged: 'pain, 12 weeks', risk: 'High' },
    { judged: 'Pain at 12 weeks', risk: 'Low' },
  ];
  for (const [at, judgement] of judgements.entries())
    await complete(review, person, review.studies[at]!, { judged: { instances: [judgement] } });
  await approve(review);
  const id = await confirm(review, { biasFormId: review.form, subgroupsByBias: true }),
    { subgroups, analysis } = await pooled(review, id);
  assert.deepEqual(
    subgroups.map(({ name, pooled }) => `${name} ${pooled!.estimate}`),
    ['Low -6', 'High -8', 'Not stated -10'],
  );
  await body(
    review.admin.post(`${review.path}/analyses/${id}`, {
      baseVersion: 1,
      definition: { ...analysis.definition, withoutHighRisk: true },
    }),
  );
  assert.match((await pooled(review, id)).methods, /high risk of bias were left out/);
});

test('a row has the risk of bias of its own time', async () => {
  const review = await reviewOf(daemon, [trialWith({ '8 weeks': [30, 38], '1 year': [34, 38] })], TRIAL_QUESTIONS),
    person = await review.member('reviewer');
  Object.assign(
    review,
    await review.addForm({ target: 1 }, [
      { id: 'judged', label: 'Results', kind: 'unit' },
      { ...choice('biasOverall', 'judged', 'Low', 'High'), id: 'risk' },
    ] as typeof QUESTIONS),
  );
  const instances = [
    { judged: 'Pain at 8 weeks', risk: 'Low' },
    { judged: 'Pain at 1 year', risk: 'High' },
  ];
  await complete(review, person, review.studies[0]!, { judged: { instances } });
  await approve(review);
  const id = await confirm(review, { biasFormId: review.form, times: ['8 weeks', '1 year'], withoutHighRisk: true });
  const risks = async () => (await pooled(review, id)).rows.map((row) => `${row.time} ${row.riskOfBias}`);
  assert.deepEqual(await risks(), ['8 weeks Low']);
  const { analysis } = await pooled(review, id),
    definition = { ...analysis.definition, withoutHighRisk: false, subgroupsWithin: 'time' };
  await body(review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: 1, definition }));
  assert.deepEqual((await risks()).sort(), ['1 year High', '8 weeks Low']);
});

test('the experiments of a paper are one row, or are counted apart from its studies', async () => {
  const experiment = (name: string, average: string): Tree => ({
    experiment: name,
    arm: {
      instances: [true, false].map((control) => ({
        arm: control ? 'Vehicle' : 'Drug',
        control,
        participants: 4,
        se: [{ time: '1.0', average: control ? '0' : average, error: '1' }],
      })),
    },
  });
  const review = await extracted(
    [
      () => ({ experiment: { instances: [experiment('Rats', '2'), experiment('Mice', '4')] } }),
      () => ({ experiment: { instances: [experiment('Rats', '3')] } }),
    ],
    [
      { id: 'experiment', label: 'Experiments', kind: 'unit' },
      ask('arm', 'unit', 'experiment'),
      ask('control', 'boolean', 'arm'),
      ask('participants', 'integer', 'arm'),
      ask('se', 'series', 'arm'),
    ] as typeof QUESTIONS,
  );
  const id = await confirm(review, { times: ['1'] }),
    combined = await pooled(review, id);
  assert.deepEqual(
    combined.rows.map((row) => `${row.estimate} ${row.intervention!.n}`),
    ['3 8', '3 4'],
  );
  await body(
    review.admin.post(`${review.path}/analyses/${id}`, {
      baseVersion: 1,
      definition: { ...combined.analysis.definition, experimentsApart: true },
    }),
  );
  const apart = await pooled(review, id);
  assert.deepEqual(apart.rows.map((row) => `${row.label} ${row.intervention!.sd}`).sort(), [
    'S0 n.d., Mice 2',
    'S0 n.d., Rats 2',
    'S1 n.d. 2',
  ]);
  assert.match(apart.forestSvg, /3 comparisons from 2 studies/);
});

test('evidencectl stores and pools an analysis, which the archives and a dump then hold', async () => {
  const review = await extracted([means({ Drug: 30, Placebo: 40 }), means({ Drug: 30, Morphine: 20 })]);
  const [token, file, zip] = ['token', 'pain.json', 'paper.zip'].map((name) => `${dataOf(daemon)}/${name}`) as [
    string,
    string,
    string,
  ];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const run = (...words: string[]) =>
    ctl([...words, '--token-file', token, '--server', daemon.api, '--project', review.project]);
  assert.match(run('analysis', 'proposals'), /1 +2 +MD +Drug +Control +Pain/);
  writeFileSync(file, run('analysis', 'arms'));
  run('analysis', 'group', file);
  assert.match(run('analysis', 'proposals'), /1 +1 +MD +Drug +Placebo +Pain at 12 weeks/);
  const draft = JSON.parse(run('analysis', 'draft', '1'));
  writeFileSync(file, JSON.stringify(draft));
  const id = run('analysis', 'create', file).trim();
  writeFileSync(file, JSON.stringify({ baseVersion: 1, definition: { ...draft.definition, name: '../Pain' } }));
  run('analysis', 'update', id, file);
  assert.match(run('analysis', 'show', id), /estimate +-10\n.*S1 n\.d\.: Has no result for this comparison/s);
  const forest = run('export', 'forest', id);
  run('export', 'paper', '-o', zip);
  const zipped = (name: string) =>
    execFileSync('unzip', ['-p', zip, `Analyses/1 .. Pain/${name}`], { encoding: 'utf8' });
  assert.deepEqual(['forest.svg', 'for-R/rows.csv', 'for-R/metafor.R'].map(zipped), [
    forest,
    run('export', 'rows', id),
    run('export', 'metafor', id),
  ]);
  // One study alone is no meta-analysis.
  assert.match(execFileSync('unzip', ['-p', zip, '*prisma.csv'], { encoding: 'utf8' }), /^total_studies_ma,.*,0$/m);
  run('export', 'paper', '--previous', run('prisma', 'freeze', 'First version').trim(), '-o', zip);
  assert.equal(zipped('forest.svg'), forest);
  assert.deepEqual(
    [...new Set((await archive(review)).cells('analyses.csv', 'kind'))],
    ['analysis', 'arm_assignment', 'intervention'],
  );
  const dumped = dump(review);
  deleteProject(review);
  load(daemon, dumped, 0, '--keep-members');
  assert.equal((await pooled(review, id)).forestSvg, forest);
  run('analysis', 'delete', id, '--base-version', '2');
  assert.equal(run('analysis', 'list'), '');
});
