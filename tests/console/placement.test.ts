// The row, and the meaning, that a paper's headings and notes give a selected result.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matchTime, timeIn } from '../../web/src/rules/printed/times.js';
import { filledAt, selection, type Form } from './printed.js';

type Case = [page: string, expected: string | RegExp, ...choices: string[]];

function check(form: Form, table: string, ...cases: Case[]) {
  const failures = cases.flatMap(([page, expected, ...choices]) => {
    const result = filledAt(form, table, selection(page, 'Data are mean (SD).'), ...choices);
    const isRight = typeof expected === 'string' ? result === expected : expected.test(result);
    return isRight ? [] : [`${JSON.stringify(page)} → ${result}`];
  });
  assert.deepEqual(failures, []);
}

const TRIAL: Form = { times: ['Baseline', '12 weeks'], outcomes: ['Pain', 'Sleep'] };
const ONE_TIME: Form = { times: [''] };
const FOUR = 'Pain\t«1 (5)\t2 (6)\t3 (7)\t4 (8)»';
const ARM_BY_ARM = '1 5 / 3 7 / 2 6 / 4 8';

test('a heading names the form’s time point in other words', () => {
  const names = ['Baseline', '4 weeks', '3 months', '48 weeks', '1 year'];
  const matched = (heading: string) => timeIn(heading) && matchTime(timeIn(heading)!, names);
  for (const [name, ...headings] of [
    ['Baseline', 'Before', 'Pre-treatment', 'Week 0', 'At randomisation', 'Baseline^a'],
    ['4 weeks', 'Day 28', 'Wk 4', 'After four weeks', '4th week', 'Change from baseline to week 4'],
    ['3 months', '12-week follow-up', 'Month 3'],
    ['1 year', 'Week 52', '12 mo'],
    [undefined, 'After', '6 months', 'Baseline and 4 weeks', 'Adjusted for baseline', 'Age > 1 year', 'Pre-eclampsia'],
  ])
    for (const heading of headings) assert.equal(matched(heading!), name, heading);
});

test('each result goes to the arm and the time that its headings name, without a warning', () =>
  check(
    TRIAL,
    'sd',
    [`Outcome\tDrug\t \tPlacebo\nScale\tBefore\tAfter\tBefore\tAfter\n${FOUR}`, ARM_BY_ARM],
    [`Outcome\tDrug before\tDrug after\tPlacebo before\tPlacebo after\n${FOUR}`, ARM_BY_ARM],
    [`Outcome\tBaseline\t \tWeek 12\nScale\tPlacebo\tDrug\tPlacebo\tDrug\n${FOUR}`, '2 6 / 1 5 / 4 8 / 3 7'],
    ['Pain\tBaseline\t3 months\nDrug\t«1 (5)\t2 (6)\nPlacebo\t3 (7)\t4 (8)»', ARM_BY_ARM],
    ['Outcome\tDrug\tPlacebo\nPain\nBaseline\t«1 (5)\t2 (6)\nWeek 12\t3 (7)\t4 (8)»', '1 5 / 2 6 / 3 7 / 4 8'],
    ['Outcome\tBefore\tAfter\nDrug\nPain\t«1 (5)\t2 (6)»', '1 5 /  / 2 6'],
    ['Outcome\t \tWeek 12\nScale\tDrug\tPlacebo\nPain\t«1 (5)\t2 (6)»', ' /  / 1 5 / 2 6', '12 weeks'],
    [
      'Outcome\tDrug\t \t \tPlacebo\nScale\tn\tPre\tPost\tn\tPre\tPost\nPain\t«40\t1 (5)\t2 (6)\t41\t3 (7)\t4 (8)»',
      '1 5 40 / 3 7 41 / 2 6 / 4 8',
    ],
    ['Pain fell from «1 (5) at baseline to 2 (6)» at 12 weeks.', '1 5 /  / 2 6'],
    [
      'Outcome\tDrug\t \tPlacebo\nScale\tBefore\tAfter\tBefore\tAfter\nPain\t«1.5\t2.5\t3.5\t4.5»',
      '1.5 / 3.5 / 2.5 / 4.5',
    ],
  ));

test('a sentence names the arms of its results, or the bar asks', () =>
  check(
    ONE_TIME,
    'sd',
    ['It was «1 (5) and 2 (6)» in the placebo and drug groups, respectively.', '2 6 / 1 5'],
    ['It was «1 (5) in controls and 2 (6)» in the others.', 'asked: Which arm is “in controls”?'],
    ['It was «1 (5) and 2 (6)».', '1 5 / 2 6'],
  ));

test('headings also lead to rows above the cursor', () =>
  check({ ...TRIAL, cursor: 3 }, 'sd', [
    `Outcome\tDrug\t \tPlacebo\nScale\tPre\tPost\tPre\tPost\n${FOUR}`,
    ARM_BY_ARM,
  ]));

test('what the headings leave open is asked before anything is filled in', () => {
  check(
    TRIAL,
    'sd',
    [FOUR, /^asked: The headings do not say/],
    [FOUR, ARM_BY_ARM, 'Baseline, Drug: 1; 12 weeks, Drug: 2'],
    [`Outcome\tBefore\tAfter\tBefore\tAfter\n${FOUR}`, /^asked: The headings do not say/],
    [`Outcome\tDrug\t \tPlacebo\nScale\tV1\tV2\tV1\tV2\n${FOUR}`, ARM_BY_ARM, 'Baseline, Drug: 1'],
    [`Outcome\tASA\t \tPBO\nScale\tPre\tPost\tPre\tPost\n${FOUR}`, ARM_BY_ARM, 'Drug', 'Placebo'],
    ['Pain\tBefore\tAfter\tChange\nDrug\t«1 (5)\t2 (6)\t1 (7)»', '1 5 /  / 2 6', '12 weeks', 'None'],
  );
  check({ times: ['12 weeks'] }, 'sd', [
    `Outcome\tDrug\t \tPlacebo\nScale\tPre\tPost\tPre\tPost\n${FOUR}`,
    '2 6 / 4 8',
    'None',
  ]);
});

test('a follow-up result does not fill the Baseline row without a word', () => {
  for (const page of [
    'Pain\tBaseline\tWeek 12\nDrug\t1 (5)\t«2 (6)»',
    'Outcome\tDrug\tPlacebo\nPain at 12 weeks\t«2 (6)»\t3 (7)',
    'Outcome\tDrug\tPlacebo\nFollow-up\nPain\t«2 (6)»\t3 (7)',
    'Outcome\tDrug\tPlacebo\nPain, change from baseline\t«2 (6)»\t3 (7)',
    'Table 2. Results at 12 weeks\nOutcome\tDrug\tPlacebo\nPain\t«2 (6)»\t3 (7)',
    'After 12 weeks, pain was «2 (6)» with the drug.',
  ])
    check(TRIAL, 'sd', [page, /^asked: .*the cursor is in “Baseline”/], [page, ' /  / 2 6', '12 weeks']);
  check(TRIAL, 'sd', ['Pain\tBaseline\tWeek 52\nDrug\t1 (5)\t«2 (6)»', /^2 6 ! .*“Week 52”.*Check the time point/]);
  check({ ...TRIAL, cursor: 2 }, 'sd', ['Table 1. Baseline characteristics\nItem\tDrug\nPain\t«1 (5)»', /^asked/]);
});

test('a duration in the name of an outcome or an arm is no time point', () => {
  check(
    { times: ['Baseline'] },
    'sd',
    ['Outcome\tDrug\n24-h blood pressure\t«1 (5)»', '1 5'],
    ['Outcome\tDrug\nPain after walking\t«1 (5)»', '1 5'],
  );
  check({ times: ['Baseline'], arms: ['Drug for 6 weeks'] }, 'sd', ['Outcome\tDrug for 6 weeks\nPain\t«1 (5)»', '1 5']);
});

test('another outcome’s result gets a doubt', () =>
  check(
    TRIAL,
    'sd',
    ['Outcome\tDrug\nPain\t1 (5)\nSleep, hours\t«2 (6)»', /^2 6 ! .*for “Sleep”/],
    ['Outcome\tDrug\nPain\t1 (5)\nMood\t«2 (6)»', /^2 6 ! This is from the row “Mood”/],
    ['Outcome\tDrug\nPain\nBaseline\t1 (5)\nMood\nBaseline\t«2 (6)»', /from the row “Mood”/],
    ['Outcome\tDrug\tPlacebo\nPain\t«1 (5)\t2 (6)\nMood\t3 (7)\t4 (8)»', /^refused: .*different outcomes/],
    ['Outcome\tDrug\nPain\nAt rest\t«1 (5)»\nSleep\t2 (6)', '1 5'],
    ['Outcome\tDrug\nPain on\nwalking\n\t«1 (5)»\nSleep\t2 (6)', '1 5'],
    ['Outcome\tDrug\nAny pain\t2 (6)\nSevere pains\t«1 (5)»', '1 5'],
    ['Outcome\tDrug\nVAS\t«1 (5)»\nSleep\t2 (6)', '1 5'],
  ));

test('person-time is no number of participants', () => {
  for (const page of [
    'Outcome\tevents/person-years (rate)\nDeath\t«31/1,240 (2.5)»',
    'Outcome\tNo. of events/\nType\tpatient-years\nDeath\t«31/1,240 (2.5)»',
    'Outcome\tDrug\nDeath\t«31/1,240 (2.5)»\nData are events/PY (rate per 100).',
    'Outcome\tEvents (person-years)\nDeath\t«31 (1240)»',
    'There were «31/1240 person-years» of 2.5 each.',
  ]) {
    check(ONE_TIME, 'events', [page, /^refused: .* as person-time/]);
    check(ONE_TIME, 'eventCount personTime', [page, '31 1240']);
  }
  check(ONE_TIME, 'events >participants', ['Outcome\tEvents\tPerson-years\nDeath\t31\t«1240»', /as person-time/]);
  check(
    ONE_TIME,
    'events',
    ['Outcome\tn/N\tRate/1000 patient-years\nDeath\t«31/1240»\t9.5', '31 1240'],
    ['Outcome\tDrug\nDeath\t«31/1240»\nData are n/N or events/person-years.', /^asked: What is 1240/],
  );
});

test('an interval has the level of its footnote', () => {
  const table = (heading: string, label: string, mark: string, note: string) =>
    `Outcome\t${heading}\nStroke\t0.9 (0.7–1.2)‡\n${label}\t«0.8 (0.6–1.1)»${mark}\n${note}`;
  check(
    ONE_TIME,
    'estimate',
    [table('HR (95% CI)', 'Death', '†', '†99% confidence interval.'), /This is a 99% interval/],
    [table('HR (95% CI)', 'Death*', '', '*The interval is 99 %.'), /This is a 99% interval/],
    [table('HR (95% CI)', 'Death', '|↑b', '↑a|Adjusted. |↑b|97.5% two-sided CI.'), /This is a 97.5% interval/],
    [table('HR (CI)', 'Death', '', 'Confidence intervals are 99%.'), /This is a 99% interval/],
    [table('HR (95% CI)', 'Death', '', 'Secondary outcomes have 99% CIs.'), /95% and 99% intervals/],
    [table('HR (95% CI)', 'Death', '', '‡99% confidence interval.'), '0.8 0.6 1.1'],
    [table('HR (95% CI)', 'Death', '', 'CI, confidence interval. Follow-up was 99% complete.'), '0.8 0.6 1.1'],
  );
  check(
    ONE_TIME,
    'estimate ciLower=99 ciUpper',
    [table('HR (99% CI)', 'Death', '', ''), '0.8 0.6 1.1'],
    [table('HR (95% CI)', 'Death', '', ''), /This is a 95% interval. Check that the outcome’s confidence level is 95/],
  );
});

test('an estimate takes its interval from the next columns', () =>
  check(
    ONE_TIME,
    'estimate',
    ['Outcome\tHR\t95% CI\nDeath\t«0.74\t0.65–0.85»', '0.74 0.65 0.85'],
    ['Outcome\tOdds ratio\t95% CI\nDeath\t«0.74\t0.65\t0.85»', '0.74 0.65 0.85'],
    ['Outcome\tHR\t95% CI\nDeath\t«0.74\t0.65\t–\t0.85»', '0.74 0.65 0.85'],
    ['Outcome\tHR\t95% CI\nDeath\t«0.74\t(0.65\t0.85)»', '0.74 0.65 0.85'],
    ['Outcome\tHR\t95% CI\tSig.\nDeath\t«0.74\t0.65 to 0.85\t0.03»', '0.74 0.65 0.85'],
    ['Outcome\tβ\tSE\t95% CI\nPain\t«−0.7\t0.1\t−0.9, −0.5»', '-0.7 -0.9 -0.5 0.1'],
    ['Outcome\tHR\t95% CI\nDeath\t0.74\t«0.65–0.85»', '_ 0.65 0.85'],
    ['Outcome\tHR\t99% CI\nDeath\t«0.74\t0.65–0.85»', /^0.74 0.65 0.85 ! This is a 99%/],
  ));

test('a bare 0 beside a count is the other arm’s events', () =>
  check(
    ONE_TIME,
    'events',
    ['Outcome\tDrug\tPlacebo\nDeath\t«3 (7.5)\t0»', '3 / 0'],
    ['Outcome\tPlacebo\tDrug\nDeath\t«0\t3/40»', '3 40 / 0'],
    ['It was «3 (7.5%) with the drug and 0» with placebo.', '3 / 0'],
  ));

test('the n in the headings go to their arms', () =>
  check(
    ONE_TIME,
    'participants',
    ['Outcome\tPlacebo (n = «41)\tDrug (n = 40»)\nPain\t1\t2', '40 / 41'],
    ['Outcome\t«Drug (N=40)\tPlacebo (N=41)»\nPain\t1\t2', '40 / 41'],
    ['Outcome\tPlacebo\tDrug\nType\t«(n = 41)\t(n = 40)»\nPain\t1\t2', '40 / 41'],
    ['Outcome\tPlacebo (n = «41»)\nPain\t1', /^41 ! .*Check the arm/],
  ));
