// An arm's n, and its copies in the results.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { armResults, outcomesAcross } from '../../web/src/components/answers/outcomes/by-arm.js';
import { outcomesOf } from '../../web/src/components/answers/outcomes/by-outcome.js';
import { editsFor, readCell, type Row } from '../../web/src/components/answers/table/cells.js';
import { additionsBetween, hasAdditions } from '../../web/src/rules/additions.js';
import { choose, finalAnswersWithCopies, openKeys } from '../../web/src/rules/resolution.js';
import { FormTree, keyOf, type Answer, type Edit, type Question, type Value } from '../../web/src/rules/tree.js';

const ask = (id: string, kind: string, measures?: string, unit?: string, more = {}) =>
  ({ id, label: id, kind, measures, unit, ...more }) as Question;
const numbersIn = (unit: string) => [
  ask('mean', 'decimal', 'mean', unit),
  ask('n', 'integer', 'participants', unit),
  ask('nr', 'multichoice', 'notReported', unit, { options: [{ id: 'participants', label: 'n' }] }),
];
const step = (question: string) => ({ question, element: `a ${question}` });
const ARM: Answer = { question: 'arm', path: [step('arm')], value: 'Drug' };
const SIZE = ask('size', 'integer', 'armSize', 'arm');
const QUOTES = [{ sha256: 'paper', page: 1, text: 'n = 40' }];
const needsAttention = () => false;

const LAYOUTS = {
  'that nests outcome, time and row': {
    questions: [
      ask('arm', 'unit', 'arm'),
      SIZE,
      ask('outcome', 'unit', 'outcome'),
      ask('time', 'unit', 'time', 'outcome'),
      ask('row', 'unit', undefined, 'time'),
      ask('link', 'reference', 'arm', 'row', { target: 'arm' }),
      ask('subgroup', 'text', 'subgroup', 'row'),
      ...numbersIn('row'),
    ],
    answers: [
      { question: 'outcome', path: [step('outcome')], value: 'Pain' },
      { question: 'time', path: [step('outcome'), step('time')], value: '4 weeks' },
    ],
    rowsOf: (tree: FormTree): Row[] =>
      outcomesOf(tree, tree.roots[1]!, {
        needsAttention,
        addedSubgroups: { [keyOf({ question: 'outcome', path: [step('outcome')] })]: ['Men'] },
      })[0]!.times[0]!.rows,
  },
  'with results inside the arms': {
    questions: [ask('arm', 'unit', 'arm'), SIZE, ask('outcome', 'unit', 'outcome', 'arm'), ...numbersIn('outcome')],
    answers: [{ question: 'outcome', path: [step('arm'), step('outcome')], value: 'Pain' }],
    rowsOf: (tree: FormTree): Row[] =>
      outcomesAcross(tree, armResults(tree.roots[0]!, tree.questions.get('outcome')!), {
        needsAttention,
        isPerRow: () => false,
      })[0]!.times[0]!.rows,
  },
};

function open({ questions, answers, rowsOf }: (typeof LAYOUTS)[keyof typeof LAYOUTS]) {
  let tree = new FormTree(questions, [ARM, ...answers]);
  function apply(edits: Edit[]) {
    const all = new Map([...tree.answers, ...edits].map((edit) => [keyOf(edit), edit]));
    tree = new FormTree(questions, [...all.values()].filter(({ value }) => value !== undefined) as Answer[]);
  }
  const nodeOf = (row: Row, id: string) => row.nodes.find(({ question }) => question.id === id)!;
  return {
    setArm(value?: Value) {
      const row = { key: '', label: '', instance: ARM, nodes: tree.roots[0]!.elements[0]!.children };
      apply(editsFor(tree, row, [{ node: nodeOf(row, 'size'), value, quotes: QUOTES }]));
    },
    type(id: string, value?: Value, index = 0) {
      const row = rowsOf(tree)[index]!;
      apply(editsFor(tree, row, [{ node: nodeOf(row, id), value }]));
    },
    size(index = 0) {
      const row = rowsOf(tree)[index]!;
      return readCell(tree, row, nodeOf(row, 'n'));
    },
  };
}

for (const [name, layout] of Object.entries(LAYOUTS)) {
  test(`in a form ${name}, a result has its arm’s n and quote while it has a number`, () => {
    const form = open(layout);
    form.setArm(40);
    assert.equal(form.size().value, undefined);
    form.type('mean', '1.5');
    assert.deepEqual([form.size().value, form.size().answer!.quotes], [40, QUOTES]);
    assert.deepEqual([form.size().answer!.marks, form.size().answer!.notes], [{ fromArm: true }, undefined]);
    form.setArm(41);
    assert.equal(form.size().value, 41);
    form.setArm('4x');
    assert.equal(form.size().value, undefined);
    form.setArm(42);
    form.type('mean', undefined);
    assert.equal(form.size().value, undefined);
  });

  test(`in a form ${name}, a result’s own n and “not reported” stay`, () => {
    for (const own of [38, 40, 'NR']) {
      const form = open(layout);
      form.setArm(40);
      form.type('mean', '1.5');
      form.type('n', own);
      form.setArm(41);
      form.type('mean', '2.5');
      assert.equal(form.size().value, own);
    }
  });
}

test('a subgroup takes no n from its arm', () => {
  const form = open(LAYOUTS['that nests outcome, time and row']);
  form.setArm(40);
  form.type('mean', '1.5', 1);
  assert.equal(form.size(1).value, undefined);
  form.setArm(41);
  assert.equal(form.size(1).value, undefined);
});

test('in a comparison, copies that differ need no choice, and show the n that is chosen for their arm', () => {
  const { questions, answers } = LAYOUTS['with results inside the arms'];
  const agreed = [ARM, ...answers].map(({ value, ...place }) => ({
    ...place,
    agreed: true,
    values: [{ candidate: 'A', value }],
  }));
  const valuesWith = (more: object) => [300, 285].map((value, at) => ({ candidate: 'AB'[at]!, value, ...more }));
  const size = { question: 'size', path: ARM.path!, agreed: false, values: valuesWith({}) };
  const copy = {
    ...size,
    question: 'n',
    path: answers[0]!.path,
    followsArm: true,
    values: valuesWith({ marks: { fromArm: true } }),
  };
  const rows = [...agreed, size, copy] as Parameters<typeof openKeys>[0];
  const shown = (value?: number) =>
    finalAnswersWithCopies(questions, rows, choose({ answers: [] }, size, value)).find(
      ({ question }) => question === 'n',
    )?.value;
  assert.deepEqual([...openKeys(rows, { answers: [] })], [keyOf(size)]);
  assert.deepEqual([shown(285), shown(290), shown()], [285, 290, undefined]);
});

test('an arm’s n is no addition to a form, unless it is required', () => {
  const before = [ask('arm', 'unit', 'arm')];
  assert.equal(hasAdditions(additionsBetween(before, [...before, SIZE])), false);
  assert.equal(hasAdditions(additionsBetween(before, [...before, { ...SIZE, required: true }])), true);
});
