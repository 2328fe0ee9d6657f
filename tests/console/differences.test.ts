// Which instances one choice in a comparison settles.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COPY_NOTE } from '../../web/src/components/answers/table/arm-size.js';
import { Differences } from '../../web/src/pages/conflicts/differences.js';
import { suggestPairs } from '../../web/src/pages/conflicts/resolution-pairs.js';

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
    values: ['A', 'B'].map((candidate, more) => ({ candidate, value: 147 + more, notes: COPY_NOTE })),
    notAsked: at === 2 ? ['C'] : undefined,
  }));
  const differences = new Differences(questions, [named(arm), ...results, ...sizes], 3);
  const [deaths, strokes, bleeds] = sizes.map((row) => differences.repeatKeyOf(row));
  assert.equal(deaths, strokes);
  assert.notEqual(deaths, bleeds);
});
