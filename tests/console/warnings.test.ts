import assert from 'node:assert/strict';
import { test } from 'node:test';
import { subjectsIn } from '../../web/src/rules/subjects.js';
import { numberWarnings } from '../../web/src/rules/warnings.js';
import { TEMPLATES } from './templates.js';

const questions: any = [
  { id: 'arm', kind: 'unit', measures: 'arm' },
  { id: 'size', kind: 'integer', unit: 'arm', measures: 'participants' },
  { id: 'outcome', kind: 'unit', unit: 'arm', measures: 'outcome' },
  { id: 'n', kind: 'integer', unit: 'outcome', measures: 'participants' },
  { id: 'events', kind: 'integer', unit: 'outcome', measures: 'events' },
  { id: 'sd', kind: 'decimal', unit: 'outcome', measures: 'sd' },
  { id: 'result', kind: 'unit' },
  { id: 'of', kind: 'reference', unit: 'result', target: 'arm', measures: 'arm' },
  { id: 'deaths', kind: 'integer', unit: 'result', measures: 'events' },
];
const arm = [{ question: 'arm', element: 'a' }];
const paths: Record<string, typeof arm> = {
  arm,
  outcome: [...arm, { question: 'outcome', element: 'o' }],
  result: [{ question: 'result', element: 'r' }],
};

test('impossible numbers are reported at their question', () => {
  for (const [values, expected] of [
    [{ n: 10, events: 10, sd: '0' }, []],
    [{ events: 11 }, []],
    [{ size: 20, n: 10, events: 11 }, ['events: There are more events (11) than participants (10).']],
    [{ size: 10, events: 11 }, ['events: There are more events (11) than participants (10).']],
    [{ size: 10, of: ['a'], deaths: 11 }, ['deaths: There are more events (11) than participants (10).']],
    [
      { n: 0, events: -1 },
      ['n: There must be at least one participant.', 'events: The number of events cannot be negative.'],
    ],
    [{ sd: '-0.5' }, ['sd: A standard deviation cannot be negative.']],
    [
      { n: 1, sd: '2' },
      ['sd: One participant has no standard deviation. Check n, unless a shared control was divided.'],
    ],
  ] as const) {
    const answers: any = Object.entries(values).map(([question, value]) => ({
      question,
      value,
      path: paths[questions.find(({ id }: any) => id === question).unit],
    }));
    assert.deepEqual(
      numberWarnings(questions, answers).map(({ place, message }) => `${place.question}: ${message}`),
      expected,
    );
  }
});

test('warnings use the review’s word for those who were studied', () => {
  function warned(statements: Parameters<typeof subjectsIn>[0], n: number) {
    const answers = Object.entries({ n, events: 11 }).map(([question, value]) => ({
      question,
      value,
      path: paths['outcome'],
    }));
    return numberWarnings(questions, answers, subjectsIn(statements))[0]!.message;
  }
  assert.equal(warned({ subjects: 'animals' }, 10), 'There are more events (11) than animals (10).');
  assert.equal(warned({ subjects: 'animals' }, 0), 'There must be at least one animal.');
  assert.equal(warned({ subjects: 'other', subjectsName: 'plots' }, 10), 'There are more events (11) than plots (10).');
  assert.equal(warned({ subjects: 'other' }, 0), 'There must be at least one sample.');
  assert.equal(warned({}, 0), 'There must be at least one participant.');
});

test('a crossover trial gets a warning until all of its results are estimates', () => {
  const asked: any = ['design', 'events', 'estimate'].map((id) => ({ id, measures: id }));
  const warned = (values: object, form = asked) =>
    numberWarnings(
      form,
      Object.entries(values).map(([question, value]) => ({ question, value })),
    ).map(({ place, message }) => `${place.question}: ${message}`);
  const unpaired = 'design: A crossover trial is pooled only from a paired estimate, not from the numbers of its arms.';
  const advised = [`${unpaired} Enter each result as an effect estimate.`];
  assert.deepEqual(warned({ design: 'parallel', events: 3 }), []);
  assert.deepEqual(warned({ design: 'crossover' }), advised);
  assert.deepEqual(warned({ design: 'crossover', events: 3, estimate: '0.5' }), advised);
  assert.deepEqual(warned({ design: 'crossover', estimate: '0.5' }), []);
  assert.deepEqual(warned({ design: 'crossover', events: 3 }, asked.slice(0, 2)), [unpaired]);
});

test('an overall judgement that is milder than a domain of the same result gets a warning', () => {
  const asked: any = TEMPLATES.flatMap(({ definition }) => definition.questions);
  const judged = (id: string, value: string, element = 'a') => ({
    question: `rob.${id}`,
    value,
    path: [{ question: 'rob.result', element }],
  });
  const warned = (overall: string) =>
    numberWarnings(asked, [
      judged('missing', 'someConcerns'),
      judged('missing', 'high', 'b'),
      judged('overall', overall),
    ]).map(({ message }) => message);
  assert.deepEqual(['low', 'someConcerns', 'high'].map(warned), [
    ['This is milder than “Some concerns” for “Missing outcome data”.'],
    [],
    [],
  ]);
});

test('templates can be combined, because no two have a question id in common', () => {
  const ids = TEMPLATES.flatMap(({ definition }) => definition.questions.map(({ id }) => id));
  assert.equal(new Set(ids).size, ids.length);
});
