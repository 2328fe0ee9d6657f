// Results as papers report them go through the outcomes template into the real metafor.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OUTCOMES } from '../console/templates.js';
import { republish } from '../http/support/publishing.js';
import { cells, exported, outcomeTables, type OutcomeTable, type Tree } from '../http/support/results.js';
import { dataSet, pooled, R, skip } from './r.js';
import { extract } from './reviews.js';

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
      bothArms('meanSd', (arm): Tree =>
        cell(`sd${arm}i`) === 'NA'
          ? { notReported: ['mean', 'sd'] }
          : { mean: cell(`m${arm}i`), sd: cell(`sd${arm}i`), participants: +cell(`n${arm}i`) },
      ),
  ],
];

for (const [name, expected, model, table] of SETS)
  test(`dat.${name} gives k and the estimate ${expected}`, { skip }, async () => {
    const review = await extract(
      dataSet(`dat.${name}`).map((row) => () => outcomeTables([table((column) => row[column]!)])),
    );
    assert.equal(
      pooled(`rma(${model}, data = d)`, await exported(review, 'effects.csv'))
        .split(' ', 2)
        .join(' '),
      expected,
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
  },
);

test('cluster and crossover trials are marked', async () => {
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

test('the checks name subgroups that may overlap', async () => {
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
  assert.deepEqual([...new Set(cells(await exported(review, 'effects.csv'), 'shared_control'))], ['false']);
  assert.equal((await review.admin.get(`${review.path}/checks`)).text.match(/may share participants/g)?.length, 9);
});
