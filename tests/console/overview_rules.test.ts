// The rules behind the Overview's funnel and main result, and the headings of an abstract.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matching, namedFirst, OTHER_NAMES, studyNameOf } from '../../web/src/app/jump/targets.js';
import { headingsOf } from '../../web/src/rules/abstract.js';
import { conclusionsOf } from '../../web/src/rules/conclusions.js';
import { funnelOf, heightOf, ownWorkOf } from '../../web/src/rules/funnel.js';
import { countsByPlace, nextWorkPath, overviewAfterVote, remedyOf } from '../../web/src/rules/todo.js';

const step = (kind: string, stageId: string, done: number, total: number, rest = {}) => ({
  kind,
  stageId,
  stageName: stageId,
  state: 'later',
  done,
  total,
  waiting: [],
  ...rest,
});
const todo = [
  { kind: 'conflicts', step: 'screening', stageId: 'A', count: 2 },
  { kind: 'votes', step: 'screening', stageId: 'A', count: 1 },
  { kind: 'comparisons', step: 'comparison', stageId: 'X', count: 4 },
];
const overview = (screening: object | undefined, blinded = false): any => ({
  steps: [
    step('screening', 'A', 28, 32, { blinded }),
    step('extraction', 'X', 11, 12, { blinded }),
    ...(blinded ? [] : [step('comparison', 'X', 7, 12)]),
  ],
  todo,
  review: { stages: [{ stageId: 'A', screening }] },
});
const lines = (of: any) =>
  funnelOf(of, true).map(({ title, done, unit, captions }) => [title, done, unit, ...captions]);

test('the funnel has each stage, and leaves out what blinding hides', () => {
  assert.deepEqual(lines(overview({ included: 12, excluded: 16 })), [
    ['A', 28, 'of 32', '16 excluded'],
    ['Included', 12, 'reports'],
    ['X', 11, 'of 12', '5 to finalise'],
  ]);
  assert.deepEqual(lines(overview(undefined, true)), [
    ['A', 28, 'of 32', 'Screened by you'],
    ['X', undefined, undefined, 'Counts are hidden, because they would reveal votes'],
  ]);
});

test('the funnel and the menu count the same work, also after a vote', () => {
  const before = overview({ included: 12, excluded: 16 });
  const after = overviewAfterVote(before, 'A');
  assert.deepEqual(
    funnelOf(before, true).map((each) => ownWorkOf(each, before)),
    [3, 0, 4],
  );
  assert.deepEqual(countsByPlace(before.todo), { conflicts: 2, screening: 1, comparisons: 4 });
  assert.deepEqual(countsByPlace(after.todo), { conflicts: 2, comparisons: 4 });
  assert.deepEqual(
    [before, after].map((each) => nextWorkPath(each.todo, 'screening')),
    ['next/A', 'conflicts'],
  );
});

test('a large review is drawn by square roots', () => {
  assert.deepEqual([heightOf(25, 100), heightOf(100, 10_000), heightOf(0, 0)], [0.25, 0.1, 0]);
});

test('a rated row leads, and a row of a subgroup or of people without the event lends its analysis no numbers', () => {
  const cells = Array.from({ length: 8 }, (_, at) => ({ lines: [`column ${at}`] }));
  const row = (id: string, state: string) => ({
    id,
    state,
    analysisId: id,
    pooled: {},
    cells,
    effects: [{ per: 1000, difference: {} }],
  });
  const table = {
    rows: [row('survival', 'unrated'), row('men', 'current'), row('death', 'current')],
    definition: { rows: [{ id: 'survival', eventFree: true }, { id: 'men', subgroup: 'Men' }, { id: 'death' }] },
  };
  assert.deepEqual(
    conclusionsOf({ tables: [table] } as any).map(({ id, absolute }) => [id, absolute]),
    [
      ['death', ['column 5']],
      ['survival', undefined],
    ],
  );
});

test('only the headings of a structured abstract are set off', () => {
  for (const [text, expected] of [
    [
      'Background: None. Methods and results: Some.\nAUTHORS CONCLUSIONS: Few.',
      ['Background:', 'Methods and results:', 'AUTHORS CONCLUSIONS:'],
    ],
    ['We had two aims: speed. Results were as follows: none. OR: 1.2', []],
  ] as const)
    assert.deepEqual(
      headingsOf(text).map(({ start, end }) => text.slice(start, end)),
      expected,
    );
});

test('a study is found by the name that a plot gives it, and a page by what one looks for there', () => {
  const studies = [
    { authors: 'Jorvale R; Elstowe A', year: 2021 },
    { authors: 'Elstowe A', year: 2019 },
    { authors: 'Elstowe A; Dunmarsh T', year: 2021 },
  ];
  const order = (text: string) => namedFirst(studies, studyNameOf(text)).map((study) => studies.indexOf(study));
  assert.deepEqual(studyNameOf('Elstowe et al. (2021b)'), { words: 'Elstowe', year: 2021 });
  assert.deepEqual(order('Elstowe 2021'), [2, 0, 1]);
  assert.deepEqual(order('elstowe'), [1, 2, 0]);
  const page = { href: '', icon: 'results', name: 'Summary of findings', otherNames: OTHER_NAMES['findings'] } as const;
  assert.deepEqual(matching([page], 'grade'), [page]);
});

test('unpublished criteria lead to the protocol, and an unpublished form to the forms', () => {
  const pathOf = (step: string) => remedyOf({ kind: 'unpublished', step, count: 1 } as any).path;
  assert.deepEqual(['screening', 'extraction'].map(pathOf), ['protocol?section=criteria', 'forms']);
});
