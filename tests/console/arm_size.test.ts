// An arm's n, and its copies in the results.
import assert from 'node:assert/strict';
import { webcrypto } from 'node:crypto';
import { test } from 'node:test';
import { armResults, outcomesAcross } from '../../web/src/components/answers/outcomes/by-arm.js';
import { outcomesOf } from '../../web/src/components/answers/outcomes/by-outcome.js';
import { armSize, armSizeEdits, hasArmSizes } from '../../web/src/components/answers/table/arm-size.js';
import { editsFor, readCell, type Row } from '../../web/src/components/answers/table/cells.js';
import { FormTree, keyOf, type Answer, type Edit, type Question, type Value } from '../../web/src/rules/tree.js';

globalThis.crypto ??= webcrypto as Crypto; // Node 18 lacks the global

const ask = (id: string, kind: string, measures?: string, unit?: string, more = {}) =>
  ({ id, label: id, kind, measures, unit, ...more }) as Question;
const numbersIn = (unit: string) => [
  ask('mean', 'decimal', 'mean', unit),
  ask('n', 'integer', 'participants', unit),
  ask('nr', 'multichoice', 'notReported', unit, { options: [{ id: 'participants', label: 'n' }] }),
];
const step = (question: string) => ({ question, element: `a ${question}` });
const ARM: Answer = { question: 'arm', path: [step('arm')], value: 'Drug' };
const QUOTES = [{ sha256: 'paper', page: 1, text: 'n = 40' }];
const needsAttention = () => false;

const LAYOUTS = {
  'that nests outcome, time and row': {
    questions: [
      ask('arm', 'unit', 'arm'),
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
    questions: [ask('arm', 'unit', 'arm'), ask('outcome', 'unit', 'outcome', 'arm'), ...numbersIn('outcome')],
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
    setArm: (value?: Value) => apply(armSizeEdits(tree, ARM, value, QUOTES)),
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

test('setting an arm’s n keeps the note and the quotes that the arm had', () => {
  const arm = { ...ARM, notes: 'n = 40\nOral\nn = 41', quotes: QUOTES };
  const tree = new FormTree(LAYOUTS['with results inside the arms'].questions, [arm]);
  assert.deepEqual(armSizeEdits(tree, arm, 40, undefined, null), [{ ...arm, notes: 'n = 40\nOral' }]);
});

test('an arm has no n while its reviewers differ, or if the form asks for one itself', () => {
  const { questions } = LAYOUTS['with results inside the arms'];
  const sizeWith = (notes: string) => armSize(new FormTree(questions, [{ ...ARM, notes }]), ARM)?.value;
  assert.equal(sizeWith('n = 40\nOral\nn = 40'), 40);
  assert.equal(sizeWith('n = 40\nn = 41'), undefined);
  const own = new FormTree([...questions, ask('size', 'integer', 'participants', 'arm')], []);
  assert.equal(hasArmSizes(own, questions[0]!), false);
});
