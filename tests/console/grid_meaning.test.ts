// What a grid is proposed to mean, and what confirming it writes into a form.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outlineOf } from '../../web/src/components/answers/outline.js';
import { changed, renamed, withFormat } from '../../web/src/rules/grid/corrections.js';
import type { Mapping } from '../../web/src/rules/grid/mapping.js';
import { timesIn } from '../../web/src/rules/printed/times.js';
import type { Question } from '../../web/src/rules/tree.js';
import { CONTINUOUS, DICHOTOMOUS } from '../http/support/released-templates.js';
import { answersTo, confirmed, FORM, listing, printed, resultsIn, sheet } from './grids.js';

const TABLES: [name: string, lines: string[], results: string[], open?: string[]][] = [
  [
    'arms span times, and each n holds for its arm',
    [
      '|Drug|||Placebo',
      'Mean (SD)|n|Before|After|n|Before|After|P',
      'Pain|40|5.1 (1.1)|3.2 (1.2)|41|5.0 (1.3)|4.8 (1.4)|0.01',
    ],
    [
      'Pain, Before, Drug: mean 5.1 sd 1.1 n 40',
      'Pain, Before, Placebo: mean 5.0 sd 1.3 n 41',
      'Pain, After, Drug: mean 3.2 sd 1.2 n 40',
      'Pain, After, Placebo: mean 4.8 sd 1.4 n 41',
    ],
  ],
  [
    'the total and the estimate are left out, and a heading gives n',
    [
      '|All patients (n=81)|A (n=40)|B (n=41)|RR|95% CI',
      'Death at 30 days — no. (%)|12 (14.8)|4 (10.0)|8 (19.5)|0.51|0.17–1.57',
    ],
    ['Death, 30 days, A: events 4 n 40', 'Death, 30 days, B: events 8 n 41'],
  ],
  [
    'arms are rows and outcomes are columns',
    ['Group|n|Weight, mean ± SEM|Stay, median (IQR)', 'Sham|8|21.5 ± 0.4|5 (3–9)', 'Stroke|7|19.0 ± 0.6|8 (6–12)'],
    [
      'Weight, Sham: mean 21.5 se 0.4 n 8',
      'Weight, Stroke: mean 19.0 se 0.6 n 7',
      'Stay, Sham: median 5 q1 3 q3 9 n 8',
      'Stay, Stroke: median 8 q1 6 q3 12 n 7',
    ],
  ],
  [
    'arms are rows below their outcome',
    ['Mean (SD)|Baseline|Week 4', 'Pain', 'Yoga|5.1 (1.1)|3.2 (1.2)', 'Control|5.0 (1.3)|4.8 (1.4)'],
    [
      'Pain, Baseline, Yoga: mean 5.1 sd 1.1',
      'Pain, Baseline, Control: mean 5.0 sd 1.3',
      'Pain, Week 4, Yoga: mean 3.2 sd 1.2',
      'Pain, Week 4, Control: mean 4.8 sd 1.4',
    ],
  ],
  [
    'times are rows, and statistics have their own columns',
    ['|Drug', '|n|Mean|SD', 'Pain', 'Baseline|40|5.1|1.1', '12 weeks|38|3.2|1.2', 'Change|38|−1.9|0.9'],
    ['Pain, Baseline, Drug: mean 5.1 sd 1.1 n 40', 'Pain, 12 weeks, Drug: mean 3.2 sd 1.2 n 38'],
  ],
  [
    'one line of headings names the arm and the statistic',
    ['Outcome|Drug mean|Drug SD|Drug n|Mean (placebo)|SD (placebo)|N (placebo)', 'Pain|4.1|1.2|30|5|1.4|31'],
    ['Pain, Drug: mean 4.1 sd 1.2 n 30', 'Pain, placebo: mean 5 sd 1.4 n 31'],
  ],
  [
    'one line of headings names the arm, its events and its total',
    ['Outcome|drug_events|drug_total|control_events|control_total', 'Death|4|40|8|41'],
    ['Death, drug: events 4 n 40', 'Death, control: events 8 n 41'],
  ],
  [
    'a P with a footnote and a test statistic are no arms',
    ['Mean (SD)|Drug|P^a|P^1|U|t-value|Test statistic', 'Pain|4.1 (1.2)|0.03|0.2|400|2.1|3.3'],
    ['Pain, Drug: mean 4.1 sd 1.2'],
  ],
  [
    'half a cell is no mean and SD',
    ['Mean (SD)|Drug', 'Triglycerides|162 (120–'],
    [],
    ['This is only a part of a cell. Draw the box again, or type the result.'],
  ],
  [
    'a percentage alone is no count, and its count may follow it',
    ['|Drug (n = 80)', 'Adherent (%)|70', 'Responders, % (n)|45 (36)'],
    ['Responders, %, Drug: events 36 n 80'],
    ['How is it reported?'],
  ],
  [
    'statistics are rows',
    ['|Drug|Placebo', 'Pain', 'n|40|41', 'Mean (SD)|5.1 (1.1)|5.0 (1.3)'],
    ['Pain, Drug: mean 5.1 sd 1.1 n 40', 'Pain, Placebo: mean 5.0 sd 1.3 n 41'],
  ],
  [
    'n beside % is the events',
    ['|Drug (N = 40)||Placebo (N = 50)', '|n|%|n|%', 'Nausea|4|10.0|0|0'],
    ['Nausea, Drug: events 4 n 40', 'Nausea, Placebo: events 0 n 50'],
  ],
  [
    'events have their total beside them',
    ['|Drug||Placebo', '|Events|Total|Events|Total', 'Death|4|40|8|41'],
    ['Death, Drug: events 4 n 40', 'Death, Placebo: events 8 n 41'],
  ],
  [
    'a cell’s own total goes before the heading’s',
    ['|Drug (n = 40)', 'Relapse|4/35 (11.4)'],
    ['Relapse, Drug: events 4 n 35'],
  ],
  [
    'an estimate has its interval in the next column',
    ['Outcome|Hazard ratio|95% CI|P', 'Death|0.75|0.61–0.92|0.006', 'Stroke|1.10|0.80, 1.51|0.5'],
    ['Death: estimate 0.75 ciLower 0.61 ciUpper 0.92', 'Stroke: estimate 1.10 ciLower 0.80 ciUpper 1.51'],
  ],
  [
    'accuracy has four counts',
    ['Test|TP|FP|FN|TN', 'Ultrasound|45|5|3|97'],
    ['Ultrasound: truePositives 45 falsePositives 5 falseNegatives 3 trueNegatives 97'],
  ],
  [
    'an n above several arms is none of theirs',
    ['|Week 4 (n = 81)', 'Mean (SD)|Drug|Placebo', 'Pain|5.1 (1.1)|5.0 (1.3)'],
    ['Pain, Week 4, Drug: mean 5.1 sd 1.1', 'Pain, Week 4, Placebo: mean 5.0 sd 1.3'],
  ],
  [
    '“No” is a category, and no number of participants',
    ['Events|Drug', 'Relapse', 'Yes|4', 'No|36'],
    ['Relapse, No, Drug: events 36', 'Relapse, Yes, Drug: events 4'],
  ],
  [
    'a percentage that fits one arm by chance settles nothing',
    ['Mean (SD) or n (%)|A (n = 500)|B (n = 300)', 'Age|50 (10)|51 (11)'],
    [],
    ['How is it reported?'],
  ],
  [
    'a sub-heading may name the statistic above the numbers',
    ['|Drug', 'Hospital|Median (IQR)', 'Stay|5 (3–9)'],
    ['Stay, Drug: median 5 q1 3 q3 9'],
  ],
  [
    'M is a mean beside SD, and an effect size is left out',
    ['|CBT', 'Measure|M|SD|d', 'BDI|12.3|7.1|1.27'],
    ['BDI, CBT: mean 12.3 sd 7.1'],
  ],
  [
    '“No” alone is the number of participants, and a time may be spelt out',
    ['|Drug', '|No|Mean (SD)', 'PHQ-9:', 'Three months|101|9.1 (5.0)', '2 h postop|95|8.0 (5.1)'],
    ['PHQ-9, Three months, Drug: mean 9.1 sd 5.0 n 101', 'PHQ-9, 2 h postop, Drug: mean 8.0 sd 5.1 n 95'],
  ],
  [
    'labels that repeat under each outcome are arms',
    ['||Mean ± SD', 'BMI|EG|27.1 ± 3.2', '|CG|26.8 ± 2.9', 'Fat|EG|31.1 ± 4.2', '|CG|30.8 ± 3.9'],
    [
      'BMI, EG: mean 27.1 sd 3.2',
      'BMI, CG: mean 26.8 sd 2.9',
      'Fat, EG: mean 31.1 sd 4.2',
      'Fat, CG: mean 30.8 sd 3.9',
    ],
  ],
  [
    'a rate beside the events is left out',
    ['|Drug (N = 2373)', '|values|events/100 patient-yr', 'Death — no. (%)|386 (16.3)|11.6'],
    ['Death, Drug: events 386 n 2373'],
  ],
  ['SD or SE is not guessed', ['|Drug|Placebo', 'Pain|5.1 ± 1.1|5.0 ± 1.3'], [], ['How is it reported?']],
  ['an arm is not guessed', ['|Mean (SD)', 'Pain|5.1 (1.1)', 'Sleep|7.0 (1.3)'], [], ['Which arm?']],
  [
    'two cells for one place fill nothing',
    ['Mean (SD)|Drug|Drug', 'Pain|5.1 (1.1)|5.0 (1.3)'],
    [],
    ['Another cell has the same outcome, arm, time point and statistic.'],
  ],
  [
    'a lost minus shows across cells',
    ['Outcome|Mean difference|Lower|Upper', 'Pain|1.5|−2.1|−0.9'],
    [],
    ['The interval is reversed or does not hold its value. A sign may be missing.'],
  ],
  [
    'a cell that cannot be read holds back its result',
    ['|Drug', '|Mean|SD', 'Pain|5.1|<0.1', 'Sleep|7.0|1.3'],
    ['Sleep, Drug: mean 7.0 sd 1.3'],
    ['“<0.1” is not a plain number. Type it as it is meant.'],
  ],
];

for (const [name, lines, results, open = []] of TABLES)
  test(name, () => {
    const filled = confirmed(sheet(...lines), FORM);
    assert.deepEqual({ results: filled.results, open: filled.open }, { results: results.sort(), open });
  });

const PAIN = ['Mean (SD)|Drug|Placebo', 'Pain at week 12|5.1 (1.1)|5.0 (1.3)'];

test('each number has the quote of its cell, and n that of its heading', () => {
  const { tree } = confirmed(printed('Mean (SD)   Drug (n = 40)\nPain        5.1 (1.1)'), FORM);
  assert.deepEqual(
    resultsIn(tree, ({ quotes }) => `“${quotes!.map(({ text }) => text).join()}”`),
    ['Pain, Drug: mean “5.1 (1.1)” sd “5.1 (1.1)” n “Drug (n = 40)”'],
  );
});

test('only listed outcomes are taken, at the list’s time point', () => {
  const form = listing('Pain', { type: 'meanSd', times: ['12 weeks'] });
  const { results, plan } = confirmed(sheet('|Drug', 'Pain score (VAS), week 12|5.1 ± 1.1', 'Sleep|7 ± 1'), form, {
    reply: () => 'sd',
  });
  assert.deepEqual(results, ['Pain, 12 weeks, Drug: mean 5.1 sd 1.1']);
  assert.deepEqual(plan.added, { arms: ['Drug'], outcomes: ['Pain in VAS'], times: [] });
});

test('a word that only contains a unit and a number is no time', () => {
  assert.deepEqual(['Weight', 'Height', 'done', 'tend'].flatMap(timesIn), []);
});

test('a name of the form is not taken apart', () => {
  const form = listing('30-day mortality', { type: 'events' });
  assert.deepEqual(confirmed(sheet('|Drug', '30-day mortality|4/40'), form).results, [
    '30-day mortality, Drug: events 4 n 40',
  ]);
});

test('a footnote’s 99% holds only for the row that refers to it', () => {
  const source = sheet(
    '|HR (95% CI)',
    'Death|0.75 (0.61–0.92)',
    'Stroke†|0.80 (0.50–1.28)',
    '† For this secondary outcome, the interval is a 99% confidence interval.',
  );
  const { plan, results } = confirmed(source, FORM);
  assert.deepEqual(results, [
    'Death: estimate 0.75 ciLower 0.61 ciUpper 0.92',
    'Stroke: ciLevel 99 estimate 0.80 ciLower 0.50 ciUpper 1.28',
  ]);
  assert.deepEqual(
    plan.cells.flatMap(({ warnings }) => warnings),
    [],
  );
});

test('a result without a time does not go to the outcome’s time point unasked', () => {
  const form = listing('Pain', { type: 'meanSd', times: ['Baseline'] });
  assert.deepEqual(confirmed(sheet('Mean (SD)|Drug', 'Pain|5.1 (1.1)'), form).open, ['Which time point?']);
});

test('a heading that is none of the form’s arms is asked about, once for all its columns', () => {
  const { tree } = confirmed(sheet(...PAIN), FORM);
  const source = sheet(
    '|Active||Placebo',
    'Mean (SD)|Day 1|Day 2|Day 1|Day 2',
    'Sleep|1.0 (1)|2.0 (1)|3.0 (1)|4.0 (1)',
  );
  assert.deepEqual(confirmed(source, tree).open, ['Which arm?']);
  const corrected = confirmed(source, tree, {
    correct: (mapping) => renamed(mapping, { axis: 'columns', at: 0 }, 'arm', 'Drug'),
  });
  assert.deepEqual(corrected.open, []);
  assert.deepEqual(answersTo(corrected.tree, 'arm'), ['Drug', 'Placebo']);
});

test('“non-smokers” is not the arm “Smokers”', () => {
  const { tree } = confirmed(sheet('Mean (SD)|Smokers', 'Pain|5.1 (1.1)'), FORM);
  assert.deepEqual(confirmed(sheet('Mean (SD)|Non-smokers', 'Sleep|7.0 (1.1)'), tree).open, ['Which arm?']);
});

test('the only arm that is named like a control becomes the control', () => {
  assert.deepEqual(answersTo(confirmed(sheet(...PAIN), FORM).tree, 'control'), ['No', 'Yes']);
});

test('an arm whose name only suggests a control is left for the reviewer to tick, as in an import', () => {
  for (const name of ['Tight control', 'Usual care', 'Matching placebo']) {
    const { tree, plan } = confirmed(sheet(`Mean (SD)|Drug|${name}`, PAIN[1]!), FORM);
    assert.deepEqual(answersTo(tree, 'control'), ['No', 'No'], name);
    assert.equal(plan.lacksControl, true, name);
  }
  assert.equal(confirmed(sheet(...PAIN), FORM).plan.lacksControl, false);
});

test('different numbers in the form stay unless the reviewer says otherwise', () => {
  const { tree } = confirmed(sheet(...PAIN), FORM);
  const source = sheet(PAIN[0]!, 'Pain at 12 weeks|5.1 (9.9)|5.0 (1.3)');
  assert.deepEqual(confirmed(source, tree).results, resultsIn(tree));
  assert.deepEqual(confirmed(source, tree).open, ['SD 1.1']);
  assert.equal(confirmed(source, tree, { replaces: true }).results[0], 'Pain, week 12, Drug: mean 5.1 sd 9.9');
});

test('a change beside final values gets an outcome of its own', () => {
  const source = sheet('|Drug', 'Mean (SD)|Week 4|Change', 'Pain|5.1 (1.1)|−1.0 (0.5)');
  const takeAll = (mapping: Mapping) => changed(mapping, 'columns', () => ({ isTaken: true }));
  const { results, tree } = confirmed(source, FORM, { correct: takeAll });
  assert.deepEqual(results, ['Pain (change), Week 4, Drug: mean -1.0 sd 0.5', 'Pain, Week 4, Drug: mean 5.1 sd 1.1']);
  assert.deepEqual(
    tree.answers.filter(({ question }) => question === 'score').map(({ value }) => value),
    ['change'],
  );
});

test('a change or an estimate counts as the listed outcome that it is of', () => {
  const source = sheet('|Drug', 'Mean (SD)|Week 4|Change', 'Pain|5.1 (1.1)|−1.0 (0.5)');
  const takeAll = (mapping: Mapping) => changed(mapping, 'columns', () => ({ isTaken: true }));
  const { tree } = confirmed(source, listing('Pain', { type: 'meanSd' }), { correct: takeAll });
  const list = FORM.find(({ measures }) => measures === 'listedOutcome')!;
  assert.deepEqual(answersTo(tree, list.id), ['Pain', 'Pain']);
});

test('a difference between the only two arms is of the treatment against the control', () => {
  const source = sheet(
    'Mean (SD)|Placebo|Drug|Mean difference (95% CI)',
    'Pain|5.1 (1.1)|4.1 (1.2)|−1.0 (−1.5 to −0.5)',
  );
  const takeAll = (mapping: Mapping) => changed(mapping, 'columns', () => ({ isTaken: true }));
  const { tree, open } = confirmed(source, FORM, { correct: takeAll });
  assert.deepEqual(open, []);
  assert.deepEqual([answersTo(tree, 'treatmentArm'), answersTo(tree, 'controlArm')], [['Drug'], ['Placebo']]);
});

test('a column of n is no result of its own', () => {
  const { plan } = confirmed(sheet('|Drug mean|Drug SD|Drug n', 'Pain|5.1|1.1|40'), FORM);
  assert.deepEqual([plan.cells.length, plan.resultCount], [3, 1]);
});

test('“A vs B” names the arms of an estimate, and the heading its type', () => {
  const source = sheet('|Death, OR (95% CI)', 'Low vs placebo|0.8 (0.6–1.1)', 'High vs placebo|0.5 (0.3–0.8)');
  const named = (mapping: Mapping) => renamed(mapping, { axis: 'table', at: 0 }, 'outcome', 'Death');
  const { tree, open } = confirmed(source, FORM, { correct: named });
  assert.deepEqual(open, []);
  assert.deepEqual(answersTo(tree, 'treatmentArm'), ['Low', 'High']);
  assert.deepEqual(answersTo(tree, 'controlArm'), ['placebo', 'placebo']);
  assert.equal(tree.answers.find(({ question }) => question === 'estimateType')?.value, 'OR');
});

test('one choice of format holds for the open rows that are printed alike', () => {
  const source = sheet('|Drug', 'Pain|5.1 ± 1.1', 'Sleep|7.0 ± 1.3', 'Stay|5 (3–9)');
  const correct = (mapping: Mapping) => withFormat(source.grid, mapping, { axis: 'rows', at: 0 }, 'meanSe', [0, 1, 2]);
  const { results, open } = confirmed(source, FORM, { correct, reply: () => 'se' });
  assert.deepEqual(results, ['Pain, Drug: mean 5.1 se 1.1', 'Sleep, Drug: mean 7.0 se 1.3']);
  assert.deepEqual(open, ['How is it reported?']);
});

test('a 99% interval stays with its cell as a doubt if its outcome has other intervals', () => {
  const before = confirmed(sheet('Outcome|HR|95% CI', 'Death at 30 days|0.70|0.60–0.82'), FORM).tree;
  const { tree } = confirmed(sheet('Outcome|HR|99% CI', 'Death at 90 days|0.75|0.61–0.92'), before);
  assert.match(tree.answers.flatMap(({ marks }) => marks?.doubts ?? []).join(), /99%/);
});

test('nothing is created for a result that is left out', () => {
  const { tree } = confirmed(sheet('Mean (SD)|Drug|Placebo', 'Pain|5.1 (1.1)|5.0 (<0.1)', 'Sleep|<1|<1'), FORM);
  assert.deepEqual([answersTo(tree, 'arm'), answersTo(tree, 'outcome')], [['Drug'], ['Pain']]);
});

test('forms that store results inside their arms are filled too', () => {
  const [continuous, dichotomous] = [CONTINUOUS, DICHOTOMOUS].map(
    ({ definition }) => definition.questions as Question[],
  );
  assert.deepEqual(confirmed(sheet(...PAIN), continuous!).results, [
    'Drug, Pain, week 12: mean 5.1 sd 1.1',
    'Placebo, Pain, week 12: mean 5.0 sd 1.3',
  ]);
  assert.deepEqual(confirmed(sheet('|Drug', 'Death|4/40'), dichotomous!).results, ['Drug, Death: events 4 n 40']);
});

test('a footnote about n leaves a doubt with the cells that it marks', () => {
  const { plan } = confirmed(
    printed(`
Mean ± SD   Drug (n = 40)   Placebo (n = 38)
Weight      81 ± 9          80 ± 10a
HbA1c       7.1 ± 0.9b      7.7 ± 1.3
Sleep†      6.1 ± 1.0       6.0 ± 1.1

Values are as observed. a P < 0.05. b n = 37. † Data were available for 40 patients and 35 patients.`),
    FORM,
  );
  assert.deepEqual(
    plan.cells.flatMap(({ entry, warnings }) => warnings!.map((text) => `${entry.cell.text}: ${text}`)),
    [
      '7.1 ± 0.9b: A footnote says “n = 37”. Check this result’s n.',
      '6.0 ± 1.1: A footnote says “Data were available for 40 patients and 35 patients”. Check this result’s n.',
    ],
  );
});

test('a result of only the men does not take the whole arm’s n without a doubt', () => {
  const warningsOf = (...rows: string[]) =>
    confirmed(sheet('|Drug (n = 40)', ...rows), FORM).plan.cells.map(({ warnings }) => warnings);
  assert.deepEqual(warningsOf('Pain, mean (SD)|5.0 (1.2)', 'Men|', 'Weight, mean (SD)|81.5 (9.1)'), [
    [],
    ['This result is of “Men”, who may be only a part of the arm. Check its n.'],
  ]);
  assert.deepEqual(warningsOf('Sex, n (%)|', 'Men|24 (60)', 'Women|16 (40)'), [[], []]);
});

test('the outline counts the results that lack n', () => {
  const { tree } = confirmed(sheet('Mean (SD)|Drug (n = 40)|Placebo', 'Pain|5.1 (1.1)|5.0 (1.3)'), FORM);
  const entries = outlineOf(tree, []).flatMap((section) => section.entries);
  assert.equal(entries.find(({ outcome }) => outcome === 'Pain')!.lacks, '1 row without n');
});

test('a bare number beside “%” is a count only with a doubt', () => {
  const source = sheet('|Drug (n = 80)', 'Deaths (%)|10', 'Strokes, n (%)|3', 'Cases with 50% relief|20');
  assert.deepEqual(
    confirmed(source, FORM).plan.cells.map(({ warnings }) => warnings),
    [['The table says “Deaths (%)”. Check that 10 is a count, and no percentage.'], [], []],
  );
});

test('the outline does not ask for all participants where their subgroups have results', () => {
  const { tree } = confirmed(sheet('|Drug|Placebo', 'Death|1/10|2/10'), FORM);
  const subgroup = FORM.find(({ measures }) => measures === 'subgroup')!.id;
  const events = tree.answers.filter(({ question }) => tree.questions.get(question)!.measures === 'events');
  const men = tree.withAnswers(events.map(({ path }) => ({ question: subgroup, path, value: 'Men' })));
  const entries = outlineOf(men, []).flatMap((section) => section.entries);
  assert.equal(entries.find(({ outcome }) => outcome === 'Death')!.lacks, undefined);
});
