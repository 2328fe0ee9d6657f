// Finding the rows, columns and headings of printed and pasted tables.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isValue, shapeOf } from '../../web/src/rules/grid/grid.js';
import { isPastedTable, pastedGrid } from '../../web/src/rules/grid/pasted.js';
import { outline, printed } from './grids.js';

const LAYOUTS: [name: string, page: string, grid: string[]][] = [
  [
    'a caption and notes are no rows',
    `
Table 2. Outcomes of the 81 patients at 12 weeks, by treatment
Outcome    Drug (n = 40)    Placebo (n = 41)
Pain       12.1 (3.4)       15.2 (3.9)
Death      0                –
Values are mean (SD) or numbers of patients, of whom 2 were lost.`,
    ['Drug (n = 40) | Placebo (n = 41)', 'Pain: 12.1 (3.4) | 15.2 (3.9)', 'Death: 0 | –'],
  ],
  [
    'centred headings span the columns that repeat below them',
    `
                 Drug                 Placebo
          Before     After      Before     After      P
Pain      5.1 (1)    3.2 (1)    5.0 (2)    4.8 (2)    0.01`,
    [
      'Drug > Before | Drug > After | Placebo > Before | Placebo > After | P',
      'Pain: 5.1 (1) | 3.2 (1) | 5.0 (2) | 4.8 (2) | 0.01',
    ],
  ],
  [
    'left-aligned headings span up to the next',
    `
          Drug                   Placebo
          Mean    SD     n       Mean    n
Pain      5.1     1.2    40      5.0     41`,
    ['Drug > Mean | Drug > SD | Drug > n | Placebo > Mean | Placebo > n', 'Pain: 5.1 | 1.2 | 40 | 5.0 | 41'],
  ],
  [
    'headings have three levels',
    `
                  Week 4                      Week 12
           Drug         Placebo         Drug         Placebo
        Mean   SD     Mean   SD      Mean   SD     Mean   SD
Pain    5.1    1.2    5.0    1.3     4.1    1.4    4.9    1.5`,
    [
      ['Week 4', 'Week 12']
        .flatMap((time) => ['Drug', 'Placebo'].flatMap((arm) => [`${time} > ${arm} > Mean`, `${time} > ${arm} > SD`]))
        .join(' | '),
      'Pain: 5.1 | 1.2 | 5.0 | 1.3 | 4.1 | 1.4 | 4.9 | 1.5',
    ],
  ],
  [
    'a unit below two headings is part of neither',
    `
           Drug (N=40)    Placebo (N=41)
             number of patients (%)
Death      4 (10.0)       8 (19.5)`,
    ['Drug (N=40) > number of patients (%) | Placebo (N=41) > number of patients (%)', 'Death: 4 (10.0) | 8 (19.5)'],
  ],
  [
    'a lower heading in small letters does not continue the one above',
    `
                Drug
              (N = 2373)
                    events/100
         values     patient-yr
Death   386 (16.3)     11.6`,
    ['Drug (N = 2373) > values | Drug (N = 2373) > events/100 patient-yr', 'Death: 386 (16.3) | 11.6'],
  ],
  [
    'a long label keeps its own number',
    `
                   Drug
Before             6.1 ± 1.2
Postoperative day 1   2.1 ± 1.2`,
    ['Drug', 'Before: 6.1 ± 1.2', 'Postoperative day 1: 2.1 ± 1.2'],
  ],
  [
    'labels, headings and cells wrap',
    `
                  Drug        Mean difference
                  (n = 40)    (95% CI)
Left atrial vol-  5.1 (1.2)   −0.4
ume, mL                       (−0.9 to 0.1)
Quality of
life              61 (12)     3 (1 to 5)`,
    [
      'Drug (n = 40) | Mean difference (95% CI)',
      'Left atrial volume, mL: 5.1 (1.2) | −0.4 (−0.9 to 0.1)',
      'Quality of life: 61 (12) | 3 (1 to 5)',
    ],
  ],
  [
    'a sub-heading ends where the indent does',
    `
              Drug     Placebo
Pain
  Week 4      5 (1)    6 (2)
  Week 12     4 (1)    6 (3)
Death         1/40     2/41`,
    ['Drug | Placebo', 'Pain > Week 4: 5 (1) | 6 (2)', 'Pain > Week 12: 4 (1) | 6 (3)', 'Death: 1/40 | 2/41'],
  ],
  [
    'an outer label holds for the rows below it, and a number below “Week” is a label',
    `
Outcome   Week    Drug     Placebo
Pain      4       5 (1)    6 (2)
          12      4 (1)    6 (3)
Sleep     4       7 (2)    8 (2)`,
    [
      'Drug | Placebo',
      'Pain > Week 4: 5 (1) | 6 (2)',
      'Pain > Week 12: 4 (1) | 6 (3)',
      'Sleep > Week 4: 7 (2) | 8 (2)',
    ],
  ],
  [
    'an outer label stands in the middle of its rows',
    `
          Group    Change
          Low      5 (1)
Pain      High     4 (1)
          Sham     3 (1)
          Low      7 (2)
Sleep     High     8 (2)
          Sham     9 (2)`,
    [
      'Change',
      ...['Pain > Low: 5 (1)', 'Pain > High: 4 (1)', 'Pain > Sham: 3 (1)'],
      ...['Sleep > Low: 7 (2)', 'Sleep > High: 8 (2)', 'Sleep > Sham: 9 (2)'],
    ],
  ],
  [
    'the parts of a result are aligned apart',
    `
            Drug            Placebo
Pain     12.1  ±  3.4      15    (37)
Sleep     7.0  ±  1.2       9    (22)`,
    ['Drug | Placebo', 'Pain: 12.1 ± 3.4 | 15 (37)', 'Sleep: 7.0 ± 1.2 | 9 (22)'],
  ],
  [
    'only a space parts two wide cells',
    `
         Drug          Placebo
Pain     5 (1)         6 (2)
Cost     1236.5 (2342) 1148.5 (1905)`,
    ['Drug | Placebo', 'Pain: 5 (1) | 6 (2)', 'Cost: 1236.5 (2342) | 1148.5 (1905)'],
  ],
  [
    'an empty cell stays in its column',
    `
         Low      High     Sham
Pain     5 (1)             6 (2)
Sleep             7 (1)    8 (2)`,
    ['Low | High | Sham', 'Pain: 5 (1) |  | 6 (2)', 'Sleep:  | 7 (1) | 8 (2)'],
  ],
  [
    'bare times are headings',
    `
Week       0            4
Drug       5.1 (1.2)    4.0 (1.1)
Placebo    5.0 (1.3)    4.9 (1.4)`,
    ['Week 0 | Week 4', 'Drug: 5.1 (1.2) | 4.0 (1.1)', 'Placebo: 5.0 (1.3) | 4.9 (1.4)'],
  ],
];

for (const [name, page, grid] of LAYOUTS) test(name, () => assert.deepEqual(outline(printed(page).grid), grid));

const CENTRED: [name: string, page: string, grid: string[]][] = [
  [
    'a cell of one line stands beside the middle of wrapped ones',
    `
                Drug         Placebo      P

Triglycerides   162 (120–    −2.0
                                          0.04
(mg/dL)         210)         (−4 to 1)

Weight          81 ± 9       80 ± 10      0.3`,
    [
      'Drug | Placebo | P',
      'Triglycerides (mg/dL): 162 (120– 210) | −2.0 (−4 to 1) | 0.04',
      'Weight: 81 ± 9 | 80 ± 10 | 0.3',
    ],
  ],
  [
    'cells of one, two and three lines share their middle',
    `
          Drug      Placebo    RR

                               0.53
                    47/395
Death     25/400               (0.33-
                    (11.9)
                               0.84)`,
    ['Drug | Placebo | RR', 'Death: 25/400 | 47/395 (11.9) | 0.53 (0.33- 0.84)'],
  ],
  [
    'a P value between two rows is no row',
    `
          Before    After     P

CBT       24 ± 4    15 ± 3
                              0.01
Control   23 ± 4    22 ± 4`,
    ['Before | After | P', 'CBT: 24 ± 4 | 15 ± 3 | 0.01', 'Control: 23 ± 4 | 22 ± 4 | '],
  ],
];

for (const [name, page, grid] of CENTRED) test(name, () => assert.deepEqual(outline(printed(page, 6).grid), grid));

test('running text has no grid', () => {
  assert.throws(() => printed('We randomised 81 adults, of whom 40 (49%)\ntook aspirin for 12 weeks.'), /No table/);
});

const PASTED: [name: string, text: string, grid: string[]][] = [
  [
    'a spreadsheet’s merged cells span',
    '\tDrug\t\tPlacebo\t\r\n\tMean\tSD\tMean\tSD\r\n"Pain\nat rest"\t5.1\t1.2\t5\t1.3\r\n',
    ['Drug > Mean | Drug > SD | Placebo > Mean | Placebo > SD', 'Pain at rest: 5.1 | 1.2 | 5 | 1.3'],
  ],
  [
    'lines from another PDF viewer are split into results',
    'Outcome Drug (n = 40) Placebo (n = 41)\nPain\nWeek 4 12.1 ± 3.4 15.2 ± 3.9\nSF 36 61 (50 to 70) −3 (−5 to 1)',
    [
      'Drug (n = 40) | Placebo (n = 41)',
      'Pain > Week 4: 12.1 ± 3.4 | 15.2 ± 3.9',
      'Pain > SF 36: 61 (50 to 70) | −3 (−5 to 1)',
    ],
  ],
  [
    'headings that cannot be split name no column',
    'drug and placebo groups\nPain 5 (1) 6 (2)\nSleep 7 (1) 8 (2)',
    [' | ', 'drug and placebo groups > Pain: 5 (1) | 6 (2)', 'drug and placebo groups > Sleep: 7 (1) | 8 (2)'],
  ],
];

for (const [name, text, grid] of PASTED) test(name, () => assert.deepEqual(outline(pastedGrid(text).grid), grid));

test('pasted lines with an empty cell are refused, since nothing shows its column', () => {
  assert.throws(() => pastedGrid('Pain 5 (1) 6 (2)\nSleep 7 (1)\nMood 1 (1) 2 (1)'), /fewer numbers/);
});

test('a paste is a table if it has words beside its numbers', () => {
  assert.ok(isPastedTable('Pain\t5 (1)\nSleep\t7 (1)'));
  assert.ok(!isPastedTable('1\tNR\tNR\r\n30.5 ± 7.5 kg\t6\r\n'));
  assert.ok(!isPastedTable('mean 5 (SD 1)\nmean 6 (SD 2)'));
  assert.ok(!isPastedTable('Pain\t5 (1)'));
});

test('headings with digits are no values', () => {
  for (const text of ['12 weeks', '(95% CI)', '0–3 (n = 884)', '(n=52)', '19.5 μg/ml']) assert.ok(!isValue(text), text);
  for (const text of ['−80.5 ± 0.7 mV', 'p<0.01', '5·1 (1·2)†', '5 (1) (n = 9)', '.5a']) assert.ok(isValue(text), text);
});

for (const [text, shape] of Object.entries({
  '1,234': 'single',
  '− 0.69 (− 1.18 to − 0.20)': 'interval',
  '46.0 (34.0, 59.0)': 'interval',
  '5 [3–9]': 'interval',
  '46.00* ± 1.00': 'plusMinus',
  '58 (19%)': 'share',
  '58 (19.0)': 'bracket',
  '31/1,240 (2.5)': 'fraction',
  '0.61 to 0.92': 'bounds',
}))
  test(`${text} has the shape ${shape}`, () => assert.equal(shapeOf(text), shape));
