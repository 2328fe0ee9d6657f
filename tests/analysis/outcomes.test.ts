// Results as papers report them go through the outcomes template into the real metafor, and through analysis.R.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { OUTCOMES } from '../console/templates.js';
import { parseRecords } from '../http/support/csv.js';
import { Daemon } from '../http/support/daemon.js';
import { judgedCohorts } from '../http/support/default_analyses.js';
import { CASES, estimated, means, trial } from '../http/support/pooling.js';
import { republish } from '../http/support/publishing.js';
import { cells, exported, outcomeTables, questions, type OutcomeTable, type Tree } from '../http/support/results.js';
import { dataSet, pooled, R, skip } from './r.js';
import { analysed, extract } from './reviews.js';

type Cell = (column: string) => string;
const bothArms = (format: string, row: (arm: number) => Tree): OutcomeTable => [{ format }, row(1), row(2)];

const SETS: [name: string, expected: string, model: string, table: (cell: Cell) => OutcomeTable][] = [
  [
    'hackshaw1998',
    '37 0.2189',
    'yi, sei = sei',
    (cell) => [
      { format: 'estimate', estimateType: 'OR' },
      { estimate: cell('or'), ciLower: cell('or.lb'), ciUpper: cell('or.ub') },
    ],
  ],
  [
    'molloy2014',
    '16 0.1499',
    'measure = "ZCOR", ri = ri, ni = ni',
    (cell) => [{ format: 'correlation' }, { correlation: cell('ri'), participants: +cell('ni') }],
  ],
  [
    'pritz1997',
    '14 1.1389',
    'measure = "PLO", xi = xi, ni = ni',
    (cell) => [{ format: 'proportion' }, { cases: +cell('xi'), participants: +cell('ni') }],
  ],
  [
    'hart1999',
    '6 -1.0168',
    'measure = "IRR", x1i = x1i, t1i = t1i, x2i = x2i, t2i = t2i',
    (cell) => bothArms('rate', (arm) => ({ eventCount: +cell(`x${arm}i`), personTime: cell(`t${arm}i`) })),
  ],
  [
    'kearon1998',
    '30 4.3642',
    'measure = "OR", ai = ai, n1i = n1i, ci = ci, n2i = n2i',
    (cell) => [
      { format: 'diagnostic' },
      [cell('tp'), cell('tn')].includes('NA')
        ? { notReported: ['truePositives', 'trueNegatives'] }
        : {
            truePositives: +cell('tp'),
            falseNegatives: +cell('np') - +cell('tp'),
            trueNegatives: +cell('tn'),
            falsePositives: +cell('nn') - +cell('tn'),
          },
    ],
  ],
  [
    'gibson2002',
    '13 -0.1942',
    'measure = "SMD", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i',
    (cell) =>
      bothArms(
        'meanSd',
        (arm): Tree =>
          cell(`sd${arm}i`) === 'NA'
            ? { notReported: ['mean', 'sd'] }
            : { mean: cell(`m${arm}i`), sd: cell(`sd${arm}i`), participants: +cell(`n${arm}i`) },
      ),
  ],
];

for (const [name, expected, model, table] of SETS)
  test(`dat.${name} gives k and the estimate ${expected}, by hand and by analysis.R`, { skip }, async () => {
    const review = await extract(
      dataSet(`dat.${name}`).map((row) => () => outcomeTables([table((column) => row[column]!)])),
    );
    assert.equal(
      pooled(`rma(${model}, data = d)`, await exported(review, 'effects.csv'))
        .split(' ', 2)
        .join(' '),
      expected,
    );
    const lines = parseRecords(
      await analysed(review, (script) => script.replace('CONTINUOUS <- "MD"', 'CONTINUOUS <- "SMD"')),
    );
    assert.deepEqual(
      lines.map(({ k, estimate }) => `${k} ${Number(estimate).toFixed(4)}`),
      [expected],
    );
  });

test(
  'intervals, medians, scores and the listed outcome are exported as reported, beside what is derived',
  { skip },
  async () => {
    const listing = (label: string, unit = 'mm') =>
      OUTCOMES.definition.questions.map((question) =>
        question.id !== 'listed'
          ? question
          : {
              ...question,
              options: [
                { id: 'pain', label, outcome: { type: 'meanSd', unit, direction: 'lower' } as const },
                ...question.options!,
              ],
            },
      );
    const interval = { mean: '32.10', ciLower: '30.0', ciUpper: '34.2', participants: 25 },
      spread = { mean: '1', se: '2', participants: 9 };
    const review = await extract(
      [
        () =>
          outcomeTables([
            [{ listed: 'pain', format: 'meanCi', ciLevel: '90', score: 'change' }, interval, interval],
            [{ listed: 'pain', format: 'meanSe', score: 'final' }, spread, spread],
            [
              { outcome: 'Stay', format: 'median', scale: 'days' },
              { median: '5', q1: '3', q3: '9', participants: 8 },
              { median: '6', maximum: '40', participants: 7 },
            ],
            [
              { outcome: 'Death', format: 'estimate', estimateType: 'HR' },
              { estimate: '0.50', se: '0.2' },
            ],
            [
              { outcome: 'Falls', format: 'incidence' },
              { cases: 4, personTime: '80.5' },
            ],
          ]),
      ],
      listing('Pain'),
    );
    await assert.rejects(republish(review, listing('Pain', 'cm')), /outcomeUnitChanged/);
    await republish(review, listing('Pain at rest'));
    const effects = await exported(review, 'effects.csv'),
      sd = R('cat(sprintf("%.12g", 2.1 / qt(0.95, 24) * 5))');
    assert.deepEqual(cells(effects, 'outcome', 'type', 'unit', 'better', 'score'), [
      'Death|estimate|||',
      'Falls|incidence|||',
      'Pain at rest|continuous|mm|lower|change',
      'Pain at rest|continuous|mm|lower|final',
      'Stay|median|days||',
    ]);
    assert.equal(
      cells(effects, 'measure', 'estimate', 'se', 'yi', 'vi', 'yi_method', 'sei_method')[0],
      'HR|0.50|0.2|-0.69314718056|0.04|log|reported',
    );
    assert.equal(cells(effects, 'xi', 'ti')[1], '4|80.5');
    assert.deepEqual(cells(effects, 'm1i', 'sd1i', 'ci_lb1i', 'se1i', 'sd1i_method').slice(2), [
      `32.10|${sd}|30.0||from_ci_t`,
      '1|6||2|from_se',
      '||||',
    ]);
    assert.equal(cells(effects, 'median1i', 'q1_1i', 'q3_1i', 'median2i', 'max2i', 'n2i')[4], '5|3|9|6|40|7');
    const csv = await analysed(review);
    assert.deepEqual(cells(csv, 'measure', 'k'), ['HR|1', 'IRLN|1', 'MD|1', 'median|0']);
    assert.deepEqual(
      csv.match(/\w+ calculated from [^:]*/g),
      ['SD calculated from a standard error'],
      'the change score is not pooled',
    );
  },
);

test('analysis.R names the studies whose numbers were calculated', { skip }, async () => {
  const interval = { mean: '3', ciLower: '2', ciUpper: '4', participants: 25 };
  const review = await extract([
    means({ Drug: 30, Placebo: 40 }),
    trial({ format: 'meanCi' }, { Drug: interval, Placebo: interval }),
    estimated({ outcome: 'Stroke', estimateType: 'RD', scale: '%' }, ['-8', '-12', '-4']),
  ]);
  assert.deepEqual(cells(await analysed(review), 'notes'), [
    'The result depends on the model: a common effect gives -1.9 (-3.11 to -0.693); ' +
      'SD calculated from a confidence interval: S1 n.d.',
    'Standard error calculated from a confidence interval: S2 n.d.; Converted from percent: S2 n.d.',
  ]);
});

test(
  'cluster and crossover trials are marked, and analysis.R does not pool them as parallel ones',
  { skip },
  async () => {
    const designs: Tree[] = [
      { design: 'cluster' },
      { design: 'cluster', clusterSize: '11', icc: '0.3' },
      { design: 'crossover' },
    ];
    const review = await extract(
      designs.map(
        (design) => () => outcomeTables([bothArms('meanSd', () => ({ mean: '1', sd: '5', participants: 50 }))], design),
      ),
    );
    assert.deepEqual(cells(await exported(review, 'effects.csv'), 'design', 'cluster_size', 'icc'), [
      'cluster||',
      'cluster|11|0.3',
      'crossover||',
    ]);
    // The variance of 1 times a design effect of 4.
    assert.match(
      cells(await analysed(review), 'k', 'ci.ub', 'notes').join(),
      /^1\|3\.9199.*S0 n.d.: not pooled: cluster.*S2 n.d.: not pooled: crossover/,
    );
  },
);

test(
  'analysis.R reads the effect table of an older form, and combines the arms that share a control',
  { skip },
  async () => {
    const instances = ['Low', 'High', 'Placebo'].map((arm) => ({ arm, control: arm === 'Placebo', n: 20, deaths: 10 }));
    const review = await extract([() => ({ arm: { instances } })], questions);
    assert.match(
      cells(await analysed(review), 'k', 'ci.ub', 'notes').join(),
      /^1\|0\.5367.*arms combined \(High \+ Low\)/,
    );
  },
);

test('a unit in capitals is pooled with the others, and a study in another unit is a note', { skip }, async () => {
  const stay = (scale: string): OutcomeTable => [
    { outcome: 'Stay', format: 'meanSd', scale },
    { mean: '1', sd: '5', participants: 50 },
    { mean: '3', sd: '5', participants: 50 },
  ];
  const median = { median: '5', participants: 8 };
  const tables: OutcomeTable[] = [
    stay('days'),
    stay('Days'),
    stay('weeks'),
    [{ outcome: 'Stay', format: 'median' }, median, median],
  ];
  const review = await extract(tables.map((table) => () => outcomeTables([table])));
  assert.equal(
    cells(await analysed(review), 'variant', 'k', 'estimate', 'notes').find((line) => line.startsWith('days')),
    'days|2|-2|Reported in another way, and not included: S2 n.d. (MD, weeks), S3 n.d. (median)',
  );
});

test('analysis.R names the included studies that a pooled result lacks', { skip }, async () => {
  const counts = { events: 5, participants: 20 },
    table = (outcome: string, treated = counts): OutcomeTable => [{ outcome, format: 'events' }, treated, counts];
  const whole = () => outcomeTables([table('Death'), table('Falls')]);
  const review = await extract([
    whole,
    () => outcomeTables([table('Death'), table('Falls', { events: 50, participants: 20 })]),
  ]);
  await review.addStudies([{ customId: 'S2' }]);
  const note = 'Results are missing (see left-out.csv):';
  assert.deepEqual(cells(await analysed(review), 'outcome', 'k', 'notes'), [
    `Death|2|${note} S2 n.d.`,
    `Falls|1|${note} S1 n.d., S2 n.d.`,
  ]);
  assert.deepEqual(cells(await analysed(review, undefined, false), 'k', 'notes'), ['2|', '1|']);
});

test('analysis.R leaves out a result at critical risk of bias, as a new analysis does', { skip }, async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const [line] = parseRecords(await analysed((await judgedCohorts(daemon)).review));
  assert.deepEqual([line!['k'], Math.exp(Number(line!['estimate'])).toFixed(2)], ['2', '0.88']);
  assert.match(line!['notes']!, /C n\.d\.: not pooled: critical risk of bias/);
});

test('an estimate of the control against the treatment is left out, not pooled with the wrong sign', async () => {
  const review = await extract(
    [0, 1].map((treated) => () => {
      const tree: any = outcomeTables([
        [
          { format: 'estimate', estimateType: 'OR' },
          { estimate: treated ? '1.54' : '0.65', se: '0.2' },
        ],
      ]);
      const arms = tree.arm.instances,
        [result] = tree.outcome.instances[0].time.instances[0].result.instances;
      Object.assign(result, { treatmentArm: [arms[treated].$id], controlArm: [arms[1 - treated].$id] });
      return tree;
    }),
  );
  assert.deepEqual(cells(await exported(review, 'effects.csv'), 'estimate'), ['0.65']);
  assert.match(await exported(review, 'left-out.csv'), /S1.*reversed/);
});

const asSmd = (script: string) => script.replace('CONTINUOUS <- "MD"', 'CONTINUOUS <- "SMD"');
/** An estimate of 0 may come out as -1e-17. */
const twoDecimals = (value: number) => Number(value.toFixed(2)).toFixed(2);
/** `variant|k|estimate` of each plot, with a ratio on its own scale. */
const estimates = (csv: string) =>
  parseRecords(csv).map(
    ({ variant, k, scale, estimate }) =>
      `${variant}|${k}|${estimate && twoDecimals(scale === 'log' ? Math.exp(+estimate) : +estimate)}`,
  );
const LISTED = OUTCOMES.definition.questions.map((question) =>
  question.id !== 'listed'
    ? question
    : {
        ...question,
        options: [
          { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'VAS', direction: 'lower' } as const },
          ...question.options!,
        ],
      },
);

for (const { name, studies, plots, note, isSmd, setting } of CASES)
  test(`analysis.R: ${name}`, { skip }, async () => {
    const review = await extract(studies, LISTED),
      edit = (script: string) => (isSmd ? asSmd(script) : script);
    const csv = await analysed(review, edit);
    assert.deepEqual(estimates(csv), plots);
    assert.match(csv, note);
    assert.equal(
      csv.split('\n')[0],
      '"outcome","time","measure","variant","k","scale","estimate","ci.lb","ci.ub","I2","notes"',
    );
    if (!setting) return;
    const line = new RegExp(`^${setting.line.split(' ')[0]} <- .*`, 'm');
    assert.deepEqual(
      estimates(await analysed(review, (script) => edit(script).replace(line, setting.line))),
      setting.plots,
    );
  });

test('combined arms give the mean and variance of their participants taken together', { skip }, async () => {
  const arm = (mean: number) => ({ mean: `${mean}`, sd: '1', participants: 3 });
  const review = await extract([
    trial({ format: 'meanSd' }, { 'Drug 5 mg/kg': arm(2), 'High-dose drug': arm(8), Placebo: arm(1) }),
  ]);
  const [line] = parseRecords(await analysed(review));
  assert.equal(
    Number(line!['ci.ub']).toFixed(4),
    R('x <- c(1:3, 7:9); cat(sprintf("%.4f", mean(x) - 1 + qnorm(0.975) * sqrt(var(x) / 6 + 1 / 3)))'),
  );
});

test('analysis.R declines subgroups that may overlap, and the checks name them', { skip }, async () => {
  const tables = (subgroup: string, events: number, participants: number): OutcomeTable[] => {
    const named: Tree = subgroup ? { part: subgroup } : {};
    return [
      [
        { outcome: 'A', format: 'proportion', ...named },
        { cases: events, participants },
      ],
      [
        { outcome: 'B', format: 'estimate', estimateType: 'OR', ...named },
        { estimate: `${events / 10}`, se: '0.2' },
      ],
      [
        { outcome: 'C', format: 'events', ...named },
        { events, participants },
        { events: participants / 2, participants },
      ],
    ];
  };
  const review = await extract(
    ['All', ''].map(
      (whole) => () => outcomeTables([...tables(whole, 30, 100), ...tables('Men', 10, 50), ...tables('Women', 20, 50)]),
    ),
    [
      ...OUTCOMES.definition.questions.filter(({ measures }) => measures !== 'subgroup'),
      { id: 'part', label: 'Subgroup', kind: 'text', unit: 'outcome', measures: 'subgroup' },
    ],
  );
  const csv = await analysed(review);
  assert.deepEqual([...new Set(cells(await exported(review, 'effects.csv'), 'shared_control'))], ['false']);
  assert.deepEqual(estimates(csv), ['|1|-0.85', '|1|3.00', '|1|0.60']);
  for (const notes of cells(csv, 'notes')) assert.equal(notes.match(/S0[^;]*may share participants/g)?.length, 3);
  assert.equal((await review.admin.get(`${review.path}/checks`)).text.match(/may share participants/g)?.length, 9);
});

const events = (treated: number, of: number, controls: number, ofControls: number) =>
  trial(
    { format: 'events' },
    { Drug: { events: treated, participants: of }, Placebo: { events: controls, participants: ofControls } },
  );
const measuring = (measure: string) => (script: string) =>
  script.replace('DICHOTOMOUS <- "RR"', `DICHOTOMOUS <- "${measure}"`);

test('analysis.R finds no effect where everybody or nobody had the event', { skip }, async () => {
  const review = await extract([events(100, 100, 20, 20), events(0, 12, 0, 4), events(38, 40, 38, 40)]);
  const odds = await analysed(review, measuring('OR'));
  assert.deepEqual(estimates(odds), ['|1|1.00']);
  assert.match(odds, /S0 n.d.: not pooled: everybody had the event/);
  assert.deepEqual(cells(await analysed(review, measuring('RD')), 'k', 'estimate'), ['3|0']);
});

test('analysis.R warns when Mantel-Haenszel disagrees', { skip }, async () => {
  const csv = await analysed(await extract([events(172, 4687, 137, 2333), events(2, 52, 0, 53)]));
  assert.deepEqual(estimates(csv), ['|2|1.02']);
  assert.match(csv, /a common effect by Mantel-Haenszel gives 0.636 \(0.511 to 0.791\)/);
});

test('analysis.R starts a total of no cases at 0', { skip }, async () => {
  const review = await extract(
    [18, 32, 49].map((participants) => () => outcomeTables([[{ format: 'proportion' }, { cases: 0, participants }]])),
  );
  const [line] = parseRecords(await analysed(review));
  const upper = 1 / (1 + Math.exp(-Number(line!['ci.ub'])));
  assert.deepEqual([line!['estimate'], line!['ci.lb'], upper.toFixed(4)], ['-Inf', '-Inf', '0.0366']);
});

test('analysis.R pools a change with final scores only once its direction is given', { skip }, async () => {
  const review = await extract([
    means({ Drug: 30, Placebo: 38 }, { score: 'final' }),
    means({ Drug: 20, Placebo: 12 }, { score: 'change' }),
  ]);
  const unsigned = await analysed(review);
  assert.deepEqual(estimates(unsigned), ['|1|-8.00']);
  assert.match(unsigned, /S1 n.d.: not pooled: the direction of its change is not stated/);
  const signed = (script: string) => script.replace('CHANGE_SIGN <- c()', 'CHANGE_SIGN <- c("S1 n.d." = -1)');
  assert.deepEqual(estimates(await analysed(review, signed)), ['|2|-8.00']);
  const changes = await extract([means({ Drug: 20, Placebo: 12 }, { score: 'change' })]);
  assert.match(await analysed(changes), /Changes are taken as follow-up minus baseline/);
});

test('analysis.R takes the dose from an arm’s name as the daemon does', { skip }, () => {
  const rule = /^without_dose <- .*?^}/ms.exec(readFileSync('src/synthesis/reports/results/analysis.R', 'utf8'))![0];
  assert.equal(
    R(
      'source(file("stdin")); d <- read.delim("tests/fixtures/arm-names.tsv", header = FALSE, encoding = "UTF-8"); ' +
        'kind <- without_dose(d$V1); cat("differ:", d$V1[ifelse(kind == "", d$V1, kind) != d$V2])',
      rule,
    ).trim(),
    'differ:',
  );
});
