// Which instances one choice in a comparison settles.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Differences } from '../../web/src/pages/conflicts/differences.js';
import { suggestPairs } from '../../web/src/pages/conflicts/resolution-pairs.js';
import { withPublishedOutcomes } from '../../web/src/rules/additions.js';

const QUESTIONS: any[] = [
  { id: 'outcome', label: 'Outcomes', kind: 'unit', measures: 'outcome' },
  { id: 'time', label: 'Time', kind: 'text', unit: 'outcome', measures: 'time' },
];

/** What else is paired with the first two. An outcome is written as its reviewer, name and time point. */
function alsoPaired(...outcomes: string[]): string[] {
  const rows: any[] = outcomes.flatMap((element) => {
    const [candidate, outcome, time] = element.split(' '),
      path = [{ question: 'outcome', element }];
    return Object.entries({ outcome, time }).map(([question, value]) => ({
      question,
      path,
      values: [{ candidate, value }],
    }));
  });
  const instances = rows.filter(({ question }) => question === 'outcome');
  return new Differences(QUESTIONS, rows, 2)
    .pairsAtOtherTimes(
      instances[0],
      instances[1],
      instances.map((row) => [row]),
    )
    .map((pair) => pair.map(({ path }) => path![0]!.element).join(' = '));
}

test('pairing two outcomes carries over to their other time points, where there is no doubt', () => {
  assert.deepEqual(alsoPaired('A Pain 4', 'B VAS 4', 'A Pain 8', 'B VAS 8', 'B Sleep 8', 'A Pain 12', 'B VAS 16'), [
    'A Pain 8 = B VAS 8',
  ]);
  assert.deepEqual(alsoPaired('A Pain 4', 'B VAS 8', 'A Pain 8', 'B VAS 4'), []);
  assert.deepEqual(alsoPaired('A Pain 4', 'B VAS 4', 'A Pain 8', 'B VAS 8', 'B VAS 8 again'), []);
});

/** Each reviewer has one arm with one result for the listed outcome, which was "Death" when they entered it. */
function armsWith(...results: [events: number, n: number][]) {
  const questions: any[] = [
    { id: 'arm', kind: 'unit', measures: 'arm' },
    { id: 'outcome', kind: 'unit', unit: 'arm', measures: 'outcome' },
    {
      id: 'listed',
      kind: 'choice',
      unit: 'outcome',
      measures: 'listedOutcome',
      options: [{ id: 'd', label: 'Death', outcome: {} }],
    },
    { id: 'time', kind: 'unit', unit: 'outcome', measures: 'time' },
    { id: 'events', kind: 'integer', unit: 'time', measures: 'events' },
    { id: 'n', kind: 'integer', unit: 'time', measures: 'participants' },
  ];
  const rows: any[] = results.flatMap(([events, n], at) => {
    const candidate = 'AB'[at]!;
    const path = ['arm', 'outcome', 'time'].map((question) => ({ question, element: question + candidate }));
    const answers = { arm: `Arm ${candidate}`, outcome: 'Death', listed: 'd', time: 'Not specified', events, n };
    return Object.entries(answers).map(([question, value], nth) => ({
      question,
      path: path.slice(0, [1, 2, 2, 3, 3, 3][nth]),
      values: [{ candidate, value }],
    }));
  });
  return { questions, rows, arms: rows.filter(({ question }) => question === 'arm').map((row) => [row]) };
}

test('a pairing shows numbers as papers print them, and says that they match only if all do', () => {
  for (const n of [101, 110]) {
    const { questions, rows, arms } = armsWith([9, 101], [9, n]);
    const differences = new Differences(questions, rows, 2);
    assert.deepEqual(differences.numbersOf(arms[1]!, 'B'), [{ label: 'Death', numbers: `9 of ${n}` }]);
    assert.equal(differences.haveSameNumbers(arms), n === 101);
  }
  const { questions, rows, arms } = armsWith([9, 101], [9, 101]);
  questions.push({ id: 'size', label: 'n', kind: 'integer', unit: 'arm', measures: 'armSize' });
  const sizes = arms.map(([arm], at) => ({
    ...arm,
    question: 'size',
    values: [{ ...arm.values[0], value: 101 + at }],
  }));
  assert.equal(new Differences(questions, [...rows, ...sizes], 2).haveSameNumbers(arms), false);
});

test('numbers match under other names of their times, but not when they are exchanged between times', () => {
  function match(...results: [arm: number, time: string, events: number][]) {
    const { questions, rows, arms } = armsWith([0, 0], [0, 0]);
    const own = results.flatMap(([arm, time, events]) => {
      const candidate = 'AB'[arm]!;
      const path = [...rows[6 * arm + 1].path, { question: 'time', element: time + candidate }];
      return Object.entries({ time, events, n: 50 }).map(([question, value]) => ({
        question,
        path,
        values: [{ candidate, value }],
      }));
    });
    const above = rows.filter(({ path }) => path.length < 3);
    return new Differences(questions, [...above, ...own], 2).haveSameNumbers(arms);
  }
  assert.equal(match([0, '12 weeks', 5], [0, '24 weeks', 9], [1, '3 months', 5], [1, '6 months', 9]), true);
  assert.equal(match([0, '12 weeks', 5], [0, '24 weeks', 9], [1, '3 months', 9], [1, '6 months', 5]), false);
});

test('a comparison on an earlier form version shows the current name of a listed outcome', () => {
  const { questions, rows } = armsWith([9, 101]);
  const published = JSON.parse(JSON.stringify(questions).replace('Death', 'Mortality'));
  assert.equal(
    new Differences(withPublishedOutcomes(questions, published), rows, 1).titleOf(rows[1]),
    'Mortality: Death',
  );
});

test('the letters that a third person sees follow the stable order, and not the labels', () => {
  const differences = new Differences([], [], 2, { order: ['B', 'A'] });
  assert.deepEqual(
    differences.candidates.map((label) => `${label} ${differences.who(label)}`),
    ['B Reviewer A', 'A Reviewer B'],
  );
});

test('equal numbers of participants suggest that two arms are one, but not two outcomes', () => {
  function suggested(measures: string, ...counts: [number, number]): number {
    const questions: any[] = [
      { id: 'name', measures },
      { id: 'events', measures: 'events' },
      { id: 'n', measures: 'participants' },
    ];
    const rows: any[] = ['A', 'B'].flatMap((candidate, at) =>
      Object.entries({ name: `By ${candidate}`, events: counts[at], n: 50 }).map(([question, value]) => ({
        question,
        path: [{ question: 'name', element: candidate }],
        values: [{ candidate, value }],
      })),
    );
    return suggestPairs(rows, questions).length;
  }
  assert.deepEqual(
    [suggested('arm', 3, 9), suggested('outcome', 3, 9), suggested('time', 3, 9), suggested('outcome', 3, 3)],
    [1, 0, 0, 1],
  );
});

test('a suggested pair keeps the time point on the form’s list, whichever reviewer has it', () => {
  const questions: any[] = [
    { id: 'listed', options: [{ outcome: { times: ['6 weeks'] } }] },
    { id: 'time', measures: 'time' },
    { id: 'mean' },
  ];
  for (const times of [
    ['6 wk', '6 weeks'],
    ['6 weeks', '6 wk'],
  ]) {
    const rows: any[] = ['A', 'B'].flatMap((candidate, at) =>
      Object.entries({ time: times[at], mean: 3 }).map(([question, value]) => ({
        question,
        path: [{ question: 'time', element: candidate }],
        values: [{ candidate, value }],
      })),
    );
    assert.deepEqual(
      suggestPairs(rows, questions)
        .flat()
        .map(({ values }) => values[0]!.value),
      ['6 wk', '6 weeks'],
    );
  }
});

test('the reasons for different judgements are no rewording, and neither is a blank', () => {
  const questions: any[] = [
    { id: 'bias', label: 'Bias', kind: 'choice', measures: 'biasDomain' },
    { id: 'why', label: 'Reason', kind: 'text' },
  ];
  function isWording(agreed: boolean, texts: string[], notAsked?: string[]) {
    const values = texts.map((value, at) => ({ candidate: 'ABC'[at]!, value }));
    const why = { question: 'why', agreed: false, values, notAsked };
    return new Differences(questions, [{ question: 'bias', agreed, values: [] }, why], 3).isWording(why);
  }
  assert.equal(isWording(true, ['Sealed', 'Envelopes', 'Opaque']), true);
  assert.equal(isWording(false, ['Sealed', 'Envelopes', 'Opaque']), false);
  assert.equal(isWording(true, ['Sealed', 'Envelopes']), false);
  assert.equal(isWording(true, ['Sealed', 'Envelopes'], ['C']), true);
});

test('an arm’s n is one difference in all its results, unless a blank in one is not asked in another', () => {
  const questions: any[] = [
    { id: 'arm', kind: 'unit', measures: 'arm' },
    { id: 'result', kind: 'unit', unit: 'arm' },
    { id: 'n', kind: 'integer', unit: 'result', measures: 'participants' },
  ];
  const arm = { question: 'arm', element: 'drug' };
  const named = (...path: any[]) => ({
    question: path.at(-1).question,
    path,
    values: [{ candidate: 'A', value: 'x' }],
  });
  const results = ['deaths', 'strokes', 'bleeds'].map((element) => named(arm, { question: 'result', element }));
  const sizes: any[] = results.map(({ path }, at) => ({
    question: 'n',
    path,
    values: ['A', 'B'].map((candidate, more) => ({ candidate, value: 147 + more, marks: { fromArm: true } })),
    notAsked: at === 2 ? ['C'] : undefined,
  }));
  const differences = new Differences(questions, [named(arm), ...results, ...sizes], 3);
  const [deaths, strokes, bleeds] = sizes.map((row) => differences.repeatKeyOf(row));
  assert.equal(deaths, strokes);
  assert.notEqual(deaths, bleeds);
});
