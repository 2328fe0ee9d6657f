// Tables whose words mislead: the grid reads them by their structure, or asks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { knownIn } from '../../web/src/components/answers/grid/destinations.js';
import { resultSizeEdits } from '../../web/src/components/answers/table/arm-size.js';
import { openDoubts } from '../../web/src/rules/doubts.js';
import { changed } from '../../web/src/rules/grid/corrections.js';
import { impliedSize } from '../../web/src/rules/grid/implied-size.js';
import { propose, type Mapping } from '../../web/src/rules/grid/mapping.js';
import { FormTree, type Answer } from '../../web/src/rules/tree.js';
import { answersTo, confirmed, FORM, listing, outline, printed, resultsIn, sheet } from './grids.js';
import { plain, sameName } from '../../web/src/rules/grid/wording.js';

const HBA1C = listing('HbA1c', { type: 'meanSd', unit: 'mmol/mol' });
const DEATH = listing('Death', { type: 'events' });

for (const lines of [
  ['Mean (SD)|Drug', 'HbA1c (%)|7.1 (0.9)'],
  ['Mean (SD)|Drug', 'HbA1c %|7.1 (0.9)'],
  ['|Drug', 'HbA1c, mean (SD), %|7.1 (0.9)'],
  ['|Drug', '|Mean (SD), %', 'HbA1c|7.1 (0.9)'],
  ['Group|HbA1c (%), mean (SD)', 'Drug|7.1 (0.9)'],
])
  test(`another unit is asked about and kept: ${lines.join(' / ')}`, () => {
    const asked = confirmed(sheet(...lines), HBA1C);
    assert.deepEqual(asked.results, []);
    assert.deepEqual(asked.open, ['The table says “%”, and the form has HbA1c in mmol/mol. What are these results?']);
    const { results, tree } = confirmed(sheet(...lines), HBA1C, { reply: () => 'unit %' });
    assert.deepEqual(results, ['HbA1c, Drug: mean 7.1 sd 0.9']);
    assert.deepEqual(answersTo(tree, 'scale'), ['%']);
  });

test('the listed unit raises no question, and neither does an arm’s dose', () => {
  const { results, tree } = confirmed(sheet('Mean (SD)|Drug (10 mg)', 'HbA1c (mmol/mol)|54.1 (9.0)'), HBA1C);
  assert.deepEqual(results, ['HbA1c, Drug (10 mg): mean 54.1 sd 9.0']);
  assert.deepEqual(answersTo(tree, 'scale'), []);
});

test('a second unit gets an outcome of its own, which counts as the listed one', () => {
  const before = confirmed(sheet('Mean (SD)|Drug', 'HbA1c, mmol/mol|54.1 (9.0)'), HBA1C).tree;
  const { results, tree } = confirmed(sheet('Mean (SD)|Drug', 'HbA1c (%)|7.1 (0.9)'), before, {
    reply: () => 'unit %',
  });
  assert.deepEqual(results, ['HbA1c (%), Drug: mean 7.1 sd 0.9', 'HbA1c, Drug: mean 54.1 sd 9.0']);
  assert.deepEqual([answersTo(tree, 'listed'), answersTo(tree, 'scale')], [['HbA1c', 'HbA1c'], ['%']]);
});

test('a printed unit is kept where the list has none, and another is then asked about', () => {
  const { tree } = confirmed(sheet('Mean (SD)|Drug', 'HbA1c (%)|7.1 (0.9)'), listing('HbA1c', { type: 'meanSd' }));
  assert.deepEqual([resultsIn(tree), answersTo(tree, 'scale')], [['HbA1c, Drug: mean 7.1 sd 0.9'], ['%']]);
  assert.deepEqual(confirmed(sheet('Mean (SD)|Drug', 'HbA1c (mmol/mol)|54.1 (9.0)'), tree).open, [
    'The table says “mmol/mol”, and the form has HbA1c in %. What are these results?',
  ]);
});

test('a unit in the name of an outcome of the study is not taken for another', () => {
  const before = confirmed(sheet('Mean (SD)|Drug|Placebo', 'HbA1c (%)|7.1 (0.9)|'), FORM).tree;
  assert.deepEqual(confirmed(sheet('Mean (SD)|Drug', 'HbA1c (mmol/mol)|54.1 (9.0)'), before).open, [
    'The table says “mmol/mol”, and the form has HbA1c (%). What are these results?',
  ]);
});

for (const row of ['Weight, mean (SD), kg|81.5 (9.1)', 'Weight, mean (SD)|81.5 (9.1) kg'])
  test(`a new outcome keeps the unit that its name leaves out: ${row}`, () => {
    const { results, tree, plan } = confirmed(sheet('|Drug', row), FORM);
    assert.deepEqual(results, ['Weight, Drug: mean 81.5 sd 9.1']);
    assert.deepEqual([answersTo(tree, 'scale'), plan.added.outcomes], [['kg'], ['Weight in kg']]);
  });

test('a composite is not proposed as its first part', () => {
  const source = sheet('n (%)|Drug (n = 40)', 'Death, MI or stroke|8 (20)', 'Bleeding|4 (10)');
  assert.deepEqual(confirmed(source, DEATH).results, []);
  assert.equal(propose(source.grid, knownIn(new FormTree(DEATH, []))).rows[0]!.outcome, 'Death, MI or stroke');
});

test('words beside a listed outcome may make it another', () => {
  const source = sheet('|Drug (n = 40)', 'Death (cardiac) — no. (%)|8 (20)');
  assert.deepEqual(confirmed(source, DEATH).open, [
    'The table says “cardiac”, and the form has Death. What are these results?',
  ]);
  const { results, tree } = confirmed(source, DEATH, { reply: () => 'outcome cardiac' });
  assert.deepEqual(results, ['Death (cardiac), Drug: events 8 n 40']);
  assert.deepEqual(answersTo(tree, 'listed'), ['Another outcome']);
  assert.deepEqual(confirmed(sheet('|Drug', 'Death — no./total no. (%)|8/40 (20)'), DEATH).open, []);
});

test('a percentage outlasts an n that is typed afterwards', () => {
  const { tree } = confirmed(sheet('n (%)|Drug', 'Death|5 (20)'), FORM);
  const sized = tree.withAnswers(resultSizeEdits(tree, tree.instances('arm')[0]!, { value: 60 }) as Answer[]);
  assert.deepEqual(resultsIn(sized), ['Death, Drug: events 5 n 60']);
  assert.deepEqual(
    openDoubts(sized).map(({ text }) => text),
    ['5 is 20% of 25. Check that this result gets that n.'],
  );
});

test('a pasted count keeps its percentage as a mark, and a printed one in its quote', () => {
  const countIn = (tree: FormTree) => tree.answers.find(({ question }) => question === 'events')!;
  const pasted = confirmed(sheet('n (%)|Drug (n = 25)', 'Death|5 (20)'), FORM).tree;
  assert.equal(countIn(pasted).marks?.percent, '20');
  const replaced = confirmed(sheet('|Drug', 'Death|6/25'), pasted, { replaces: true }).tree;
  assert.deepEqual([countIn(replaced).value, countIn(replaced).marks?.percent], [6, undefined]);
  const { marks, quotes } = countIn(confirmed(printed('n (%)    Drug (n = 25)\nDeath    5 (20)'), FORM).tree);
  assert.deepEqual([marks?.percent, quotes![0]!.text], [undefined, '5 (20)']);
});

test('a rounded percentage implies a range of n, and none implies nothing', () => {
  assert.match(impliedSize('3% (6)', 6)!, /^6 is 3% of 172 to 240\./);
  assert.equal(impliedSize('0 (0)', 0), undefined);
  assert.equal(impliedSize('12', 12), undefined);
});

const LOW_AND_HIGH = ['Death, High: events 3 n 50', 'Death, Low: events 5 n 50'];

test('a placebo arm as large as the others together is an arm', () => {
  const source = sheet('Events|Placebo (n = 100)|Low (n = 50)|High (n = 50)', 'Death|8|5|3');
  assert.deepEqual(confirmed(source, FORM).results, [...LOW_AND_HIGH, 'Death, Placebo: events 8 n 100']);
});

for (const heading of ['Everyone (n = 100)', 'Surgery (n = 100)', 'Combined therapy (n = 48)'])
  test(`“${heading}” may be a total or an arm`, () => {
    const { results, open } = confirmed(sheet(`Events|${heading}|Low (n = 50)|High (n = 50)`, 'Death|8|5|3'), FORM);
    assert.deepEqual({ results, open }, { results: LOW_AND_HIGH, open: ['Which arm?'] });
  });

for (const cell of ['−1.0 (0.3)', '−0.7 ± 0.3'])
  test(`a column of differences such as ${cell} is no arm, whatever its heading`, () => {
    const { results, open } = confirmed(sheet('Mean (SD)|Drug|Placebo|Gain', `Pain|4.1 (1.2)|5.1 (1.1)|${cell}`), FORM);
    assert.deepEqual(results, ['Pain, Drug: mean 4.1 sd 1.2', 'Pain, Placebo: mean 5.1 sd 1.1']);
    assert.deepEqual(open, ['Which arm?']);
  });

test('a third arm is not asked about', () => {
  const source = sheet('Mean (SD)|Placebo|Low|High', 'Pain|5.1 (1.1)|4.1 (1.2)|3.5 (1.0)');
  assert.equal(confirmed(source, FORM).results.length, 3);
});

for (const rule of ['.'.repeat(50), '. '.repeat(25), '.  '.repeat(14)])
  test(`a rule of “${rule.slice(0, 6)}” keeps the headings above it`, () => {
    const { grid } = printed(`Outcome    Drug       Placebo\n${rule}\nPain       5 (1)      6 (2)`);
    assert.deepEqual(outline(grid), ['Drug | Placebo', 'Pain: 5 (1) | 6 (2)']);
  });

const asPrinted = (mapping: Mapping) =>
  changed(mapping, mapping.axes.time, ({ time, printed: names }) => ({ time: time || names.time }));

for (const [first, second] of [
  ['Baseline', 'Harvest'],
  ['Sowing', 'Harvest'],
])
  for (const lines of [
    [
      `Mean (SD)|${first}|${second}`,
      'Pain',
      'Drug|1.0 (1)|2.0 (1)',
      'Placebo|3.0 (1)|4.0 (1)',
      'Sleep',
      'Drug|5.0 (1)|6.0 (1)',
      'Placebo|7.0 (1)|8.0 (1)',
    ],
    [
      '|Drug||Placebo',
      `Mean (SD)|${first}|${second}|${first}|${second}`,
      'Pain|1.0 (1)|2.0 (1)|3.0 (1)|4.0 (1)',
      'Sleep|5.0 (1)|6.0 (1)|7.0 (1)|8.0 (1)',
    ],
  ])
    test(`an unusual time is asked about, and makes no outcome or arm: ${lines[0]} / ${lines[1]}`, () => {
      assert.deepEqual(confirmed(sheet(...lines), FORM).open, ['Which time point?']);
      const { results, tree } = confirmed(sheet(...lines), FORM, { correct: asPrinted });
      assert.deepEqual(
        [answersTo(tree, 'arm'), answersTo(tree, 'outcome')],
        [
          ['Drug', 'Placebo'],
          ['Pain', 'Sleep'],
        ],
      );
      assert.equal(results.length, 8);
      assert.ok(results.includes('Sleep, Harvest, Drug: mean 6.0 sd 1'));
    });

test('indented subgroups stay with their outcomes', () => {
  const source = printed(`
                Drug
Death           9/40
  Men           5/20
Stroke          7/40
  Men           4/20
Bleeding        3/40
  Men           1/20`);
  assert.deepEqual(confirmed(source, FORM).results, [
    'Bleeding, Drug: events 3 n 40',
    'Bleeding, Men, Drug: events 1 n 20',
    'Death, Drug: events 9 n 40',
    'Death, Men, Drug: events 5 n 20',
    'Stroke, Drug: events 7 n 40',
    'Stroke, Men, Drug: events 4 n 20',
  ]);
});

const BY_SEX = printed(`
                Drug
Death
  Men           5/20
  Women         4/21
Stroke          7/41`);

test('rows below a listed outcome are asked about, and may be its subgroups', () => {
  assert.deepEqual(confirmed(BY_SEX, DEATH).open, [
    'The table has “Men” below Death. What are these results?',
    'The table has “Women” below Death. What are these results?',
  ]);
  const { results, tree } = confirmed(BY_SEX, DEATH, { reply: () => 'subgroup' });
  assert.deepEqual(results, ['Death, Drug, Men: events 5 n 20', 'Death, Drug, Women: events 4 n 21']);
  assert.deepEqual(answersTo(tree, 'outcome'), ['Death']);
});

test('rows below a listed outcome may be other outcomes, and only one can be the whole', () => {
  const { results, tree } = confirmed(BY_SEX, DEATH, { reply: () => 'outcome' });
  assert.deepEqual(results, ['Death, Men, Drug: events 5 n 20', 'Death, Women, Drug: events 4 n 21']);
  assert.deepEqual(answersTo(tree, 'listed'), ['Another outcome', 'Another outcome']);
  assert.deepEqual(confirmed(BY_SEX, DEATH, { reply: () => 'same' }).open, [
    'Another cell has the same outcome, arm, time point and statistic.',
  ]);
});

test('a subgroup stands beside all participants, and does not take the n of their arm', () => {
  const source = printed(`
Mean (SD)       Drug (n = 40)
Pain            5.0 (1.2)
  Smokers       6.0 (1.4)`);
  assert.deepEqual(confirmed(source, FORM).plan.added.outcomes, ['Pain', 'Pain, Smokers']);
  const correct = (mapping: Mapping) => changed(mapping, 'rows', () => ({ outcome: 'Pain' }));
  assert.deepEqual(confirmed(source, FORM, { correct }).results, ['Pain, Drug: mean 5.0 sd 1.2 n 40']);
  assert.deepEqual(confirmed(source, FORM, { correct, reply: () => 'subgroup' }).results, [
    'Pain, Drug, Smokers: mean 6.0 sd 1.4',
    'Pain, Drug: mean 5.0 sd 1.2 n 40',
  ]);
});

test('each subgroup takes the n of its own row', () => {
  const source = printed(`
                Events         Total
Death           9              41
  Men           5              20
  Women         4              21`);
  const correct = (mapping: Mapping) => ({
    ...changed(mapping, 'rows', () => ({ outcome: 'Death', isTaken: true })),
    table: { ...mapping.table, arm: 'Drug' },
  });
  assert.deepEqual(confirmed(source, DEATH, { correct, reply: () => 'subgroup' }).results, [
    'Death, Drug, Men: events 5 n 20',
    'Death, Drug, Women: events 4 n 21',
    'Death, Drug: events 9 n 41',
  ]);
});

test('centred labels are not indented', () => {
  const { grid } = printed('                Drug\nHospital stay   9/40\n    Death       5/40\n  Infection     7/40');
  assert.deepEqual(outline(grid), ['Drug', 'Hospital stay: 9/40', 'Death: 5/40', 'Infection: 7/40']);
});

for (const [open, close] of ['()', '[]', '  '])
  test(`a P value may stand between an estimate and its interval in “${open}${close}”`, () => {
    const source = printed(`
Outcome    HR      P        95% CI
Death      0.75    0.006    ${open}0.61–0.92${close}
Stroke     1.10    0.90     ${open}0.80–1.51${close}`);
    assert.deepEqual(confirmed(source, FORM).results, [
      'Death: estimate 0.75 ciLower 0.61 ciUpper 0.92',
      'Stroke: estimate 1.10 ciLower 0.80 ciUpper 1.51',
    ]);
  });

for (const [short, long] of [
  ['7 days', '14 days'],
  ['6-month therapy', '12-month therapy'],
])
  test(`“${short}” and “${long}” may be arms`, () => {
    const source = sheet(`n (%)|${short} (n = 40)|${long} (n = 50)`, 'Death|4 (10)|10 (20)');
    assert.deepEqual(confirmed(source, FORM).open, ['Which arm?']);
    const correct = (mapping: Mapping) => changed(mapping, 'columns', ({ printed: { arm } }) => ({ arm }));
    assert.deepEqual(confirmed(source, FORM, { correct }).results, [
      `Death, ${long}: events 10 n 50`,
      `Death, ${short}: events 4 n 40`,
    ]);
  });

test('durations name the arms once the reviewer says that arms are columns', () => {
  const source = sheet('|7 days|14 days', 'Death|4/40|10/50');
  const correct = ({ axes }: Mapping) =>
    propose(source.grid, knownIn(new FormTree(FORM, [])), { ...axes, arm: 'columns' });
  assert.deepEqual(confirmed(source, FORM, { correct }).results, [
    'Death, 14 days: events 10 n 50',
    'Death, 7 days: events 4 n 40',
  ]);
});

for (const lines of [
  ['Outcome|HR|Log-rank P value|95% CI', 'Death|0.75|0.006|0.61–0.92'],
  ['Outcome|HR|Pr(>z)|95% CI', 'Death|0.75|0.006|0.61–0.92'],
  ['Outcome|HR|P value (95% CI)', 'Death|0.75|0.006 (0.61–0.92)'],
  ['Outcome|HR|Interaction difference P value|95% CI', 'Death|0.75|0.006|0.61–0.92'],
  ['Outcome|HR (95% CI); P value', 'Death|0.75 (P=0.006; 0.61–0.92)'],
  ['Outcome|Adjusted HR (95% CI) and p value', 'Death|0.75 (0.61–0.92), P=0.006'],
  ['Outcome|HR (95% CI)', 'Death|0.75 (P=0.006; 0.61–0.92)'],
  ['Outcome|HR (95% CI)', 'Death|0.75 (P<0.001) (0.61–0.92)'],
  ['Outcome|HR (95% CI)', 'Death|0.75 (p = 0.006, 95% CI 0.61 to 0.92)'],
  ['Outcome|HR (95% CI)', 'Death|0.75; P<0.001; 95% CI, 0.61 to 0.92'],
  ['Outcome|HR (95% CI)', 'Death|0.75 P=0.006 0.61–0.92'],
  ['Outcome|HR (95% CI)', 'Death|0.75, P=0.006 (0.61–0.92)'],
])
  test(`a P value before the interval is passed over: ${lines.join(' / ')}`, () =>
    assert.deepEqual(confirmed(sheet(...lines), FORM).results, ['Death: estimate 0.75 ciLower 0.61 ciUpper 0.92']));

test('a power of ten stays one wherever it stands, and a name matches however its power is spelled', () => {
  for (const text of ['Probiotic 10⁹ CFU', '10¹⁰ CFU', 'Platelets, 10⁹', '10³ /µL', 'per 10⁵ person-years'])
    assert.equal(plain(text), text.normalize('NFC').replace('µ', 'μ'));
  assert.equal(plain('5*10⁹'), '5×10⁹');
  assert.equal(sameName('BMI (kg/m²)', ['Weight', 'BMI (kg/m^2)']), 'BMI (kg/m^2)');
});

const massIn = (unit: string) => listing('Mass', { type: 'meanSd', unit });
const printedIn = (unit: string) => sheet('Mean (SD)|Drug', `Mass (${unit})|71.1 (9.9)`);

for (const spellings of [
  ['g/m²', 'g/m^2', 'g/m2'],
  ['mm³', 'mm^3', 'mm3'],
  ['g m⁻²', 'g m^-2', 'g m^−2'],
  ['×10⁹/L', '×10^9/L'],
])
  for (const unit of spellings)
    test(`“${unit}” is offered once, and is the unit however the form spells it`, () => {
      const { choices } = confirmed(printedIn(unit), massIn('g')).plan.cells[0]!.doubt!;
      assert.deepEqual(
        choices.map(({ label }) => label),
        ['Mass in g', `Mass, with the unit or scale ${spellings[0]}`, 'Another outcome'],
      );
      for (const listed of spellings) assert.deepEqual(confirmed(printedIn(unit), massIn(listed)).open, []);
    });

for (const unit of ['×10⁶/L', '×109/L'])
  test(`“${unit}” is not ×10⁹/L`, () =>
    assert.deepEqual(confirmed(printedIn(unit), massIn('×10⁹/L')).open, [
      `The table says “${unit}”, and the form has Mass in ×10⁹/L. What are these results?`,
    ]));

test('rows that spell one unit differently are of one outcome', () => {
  const source = sheet('Mean (SD)|Drug', 'Mass at 4 weeks (g/m^2)|71.1 (9.9)', 'Mass at 8 weeks (g/m2)|70.1 (9.9)');
  assert.deepEqual(confirmed(source, FORM).plan.added.outcomes, ['Mass (g/m²)']);
});

const withArms = (...names: string[]) =>
  new FormTree(
    FORM,
    names.map((value) => ({ question: 'arm', path: [{ question: 'arm', element: crypto.randomUUID() }], value })),
  );

for (const headings of ['7-day|14-day', '7 d|14 d', '1 week|2 weeks', '7-day group|14-day group'])
  test(`“${headings}” are the form’s arms of those durations`, () =>
    assert.deepEqual(confirmed(sheet(`|${headings}`, 'Death|4/40|8/41'), withArms('7 days', '14 days')).results, [
      'Death, 14 days: events 8 n 41',
      'Death, 7 days: events 4 n 40',
    ]));

const DURATIONS: [lines: string[], printedArms: string[], proposedArms: string[]][] = [
  [
    ['|7-day group|14-day group', 'Death|4/40|8/41'],
    ['7-day group', '14-day group'],
    ['7-day group', '14-day group'],
  ],
  [
    ['|3-month DAPT|12-month DAPT', 'Death|4/40|8/41'],
    ['3-month DAPT', '12-month DAPT'],
    ['', ''],
  ],
  [
    ['n (%)|Placebo (n = 40)|7 days (n = 40)|14 days (n = 50)', 'Death|8 (20)|4 (10)|10 (20)'],
    ['Placebo', '7 days', '14 days'],
    ['Placebo', '', ''],
  ],
  [
    ['|7 days (n = 40)||14 days (n = 41)', 'Mean (SD)|Baseline|Week 4|Baseline|Week 4', 'Pain|5 (1)|3 (1)|5 (1)|4 (1)'],
    ['7 days', '7 days', '14 days', '14 days'],
    ['', '', '', ''],
  ],
];

for (const [lines, printedArms, proposedArms] of DURATIONS)
  test(`durations are offered as the arms of a new study: ${lines[0]}`, () => {
    const { axes, columns } = propose(sheet(...lines).grid, knownIn(withArms()));
    assert.equal(axes.arm, 'columns');
    assert.deepEqual(
      columns.map(({ printed: { arm } }) => arm),
      printedArms,
    );
    assert.deepEqual(
      columns.map(({ arm }) => arm),
      proposedArms,
    );
  });

test('time points stay time points beside arms that are named by durations', () => {
  const source = sheet(
    'Mean (SD)|Month 6|Month 12',
    'Pain',
    '6 months|5.1 (1.1)|3.2 (1.2)',
    '12 months|5.0 (1.3)|4.8 (1.4)',
  );
  const { axes } = propose(source.grid, knownIn(withArms('6 months', '12 months')));
  assert.deepEqual([axes.arm, axes.time], ['rows', 'columns']);
});
