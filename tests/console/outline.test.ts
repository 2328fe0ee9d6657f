// What a form's outline lists and counts, given the daemon's errors.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AnswerError } from '../../web/src/api/validation.js';
import { countsOf, outlineOf } from '../../web/src/components/answers/outline.js';
import { FormTree, type Answer, type Node } from '../../web/src/rules/tree.js';
import { confirmed, FORM, sheet } from './grids.js';

const QUESTIONS: any[] = [
  { id: 'setting', label: 'Setting', kind: 'text' },
  { id: 'trial', label: 'Randomised', kind: 'boolean', required: true, section: 'Methods' },
  { id: 'how', label: 'How', kind: 'text', required: true, parent: { questionId: 'trial', anyOf: ['true'] } },
  { id: 'arm', label: 'Arms', kind: 'unit', section: 'Results' },
  { id: 'size', label: 'Size', kind: 'integer', unit: 'arm', required: true },
];

const BY_ARM: any[] = [
  { id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' },
  { id: 'result', label: 'Results', kind: 'unit', measures: 'outcome', unit: 'arm' },
  { id: 'mean', label: 'Mean', kind: 'decimal', measures: 'mean', unit: 'result' },
];

const arm = (element: string): Answer => ({ question: 'arm', path: [{ question: 'arm', element }], value: element });
const sizeError = (element: string, code = 'required') => ({ question: 'size', path: arm(element).path, code });
const treeOf = (...answers: Answer[]) => new FormTree(QUESTIONS, answers);

/** The entries that lack something, and the counts. */
function outline(tree: FormTree, errors: AnswerError[] = [], isOpen: (node: Node) => boolean = () => false) {
  const sections = outlineOf(tree, errors, { isOpen, countOpen: (nodes) => nodes.filter(isOpen).length });
  const entries = sections.flatMap((section) => section.entries).filter(({ lacks }) => lacks);
  const { toDo, toCheck } = countsOf(entries);
  return [...entries.map(({ label, lacks }) => `${label}: ${lacks}`), `${toDo} to do, ${toCheck} to check`];
}

test('only the daemon says what is required', () => {
  assert.deepEqual(outline(treeOf()), ['0 to do, 0 to check']);
  assert.deepEqual(outline(treeOf(), [{ question: 'trial', code: 'required' }]), [
    'Randomised: required',
    '1 to do, 0 to check',
  ]);
});

test('a list counts each answer that its entries lack, and leads to the first', () => {
  const tree = treeOf(arm('a'), arm('b'), arm('c'));
  const errors = [sizeError('b'), sizeError('c')];
  assert.deepEqual(outline(tree, errors), ['Arms: 2 answers required', '2 to do, 0 to check']);
  assert.equal(outlineOf(tree, errors)[2]!.entries[0]!.firstOpen, '["size","arm","b"]');
});

test('an answer with two errors and a doubt counts once', () => {
  const tree = treeOf(arm('a'), { ...sizeError('a'), value: 'many', marks: { doubts: ['Which arm?'] } });
  assert.deepEqual(outline(tree, [sizeError('a', 'wrongType'), sizeError('a', 'tooLong')]), [
    'Arms: 1 answer to correct',
    '1 to do, 0 to check',
  ]);
});

test('answers to hidden and removed questions count, in a section of their own', () => {
  const tree = treeOf(
    { question: 'trial', value: false },
    { question: 'how', value: 'By lot' },
    { question: 'gone', value: 1 },
  );
  const errors = [
    { question: 'how', code: 'notApplicable' },
    { question: 'gone', code: 'unknownQuestion' },
  ];
  assert.deepEqual(outline(tree, errors), ['Answers: 2 to remove', '2 to do, 0 to check']);
  assert.equal(outlineOf(tree, errors).at(-1)!.title, 'No longer asked');
});

test('an answer under an unanswered question is not called one to remove', () => {
  const tree = treeOf({ question: 'how', value: 'By lot' });
  const errors = [{ question: 'how', code: 'notApplicable' }];
  assert.deepEqual(outline(tree, errors), ['Answers: answer “Randomised” first', '1 to do, 0 to check']);
  assert.equal(outlineOf(tree, errors).at(-1)!.title, 'Not asked yet');
});

test('an answer to a removed question is still one to remove beside such an answer', () => {
  const tree = treeOf({ question: 'how', value: 'By lot' }, { question: 'gone', value: 1 });
  const errors = [
    { question: 'how', code: 'notApplicable' },
    { question: 'gone', code: 'unknownQuestion' },
  ];
  assert.deepEqual(outline(tree, errors), [
    'Answers: answer “Randomised” first',
    'Answers: 1 to remove',
    '2 to do, 0 to check',
  ]);
});

test('a difference is listed even if its question is optional', () => {
  assert.deepEqual(
    outline(treeOf(), [], ({ question }) => question.id === 'setting'),
    ['Setting: to decide', '1 to do, 0 to check'],
  );
});

test('each difference counts once, although its answer is also missing', () => {
  assert.deepEqual(
    outline(treeOf(arm('a'), arm('b')), [sizeError('a'), sizeError('b')], ({ question }) => question.id === 'size'),
    ['Arms: 2 to decide', '2 to do, 0 to check'],
  );
});

test('an answer with a doubt is listed until that is settled', () => {
  const noted = (remarks: object) => outline(treeOf({ question: 'trial', value: false, ...remarks }));
  assert.deepEqual(noted({ marks: { doubts: ['Which arm?'] } }), ['Randomised: 1 doubt', '0 to do, 1 to check']);
  assert.deepEqual(noted({ notes: 'To check: which arm?' }), ['0 to do, 0 to check']);
});

test('a form without arms or results lacks both', () => {
  assert.deepEqual(outline(new FormTree(FORM, [])), [
    'Arms: none entered',
    'Reported outcomes: no results',
    '0 to do, 2 to check',
  ]);
});

test('a table without numbers counts each of its cells', () => {
  const { tree } = confirmed(sheet('Mean (SD)|Drug|Placebo', 'Pain|5.1 (1.1)|5.0 (1.3)'), FORM);
  const words = tree.answers.filter(({ question }) => tree.questions.get(question)!.kind !== 'decimal');
  assert.deepEqual(outline(new FormTree(FORM, words)), ['Pain: no numbers', '0 to do, 6 to check']);
});

test('arms that hold their own results lack them until one has a number', () => {
  const path = [...arm('a').path!, { question: 'result', element: 'r' }];
  const result = { question: 'result', path, value: 'Pain' };
  const lacking = (...answers: Answer[]) => outline(new FormTree(BY_ARM, answers));
  assert.deepEqual(lacking(), ['Arms: none entered', '0 to do, 1 to check']);
  assert.deepEqual(lacking(arm('a')), ['Arms: no results', '0 to do, 1 to check']);
  assert.deepEqual(lacking(arm('a'), result), ['Arms: no numbers', '0 to do, 1 to check']);
  assert.deepEqual(lacking(arm('a'), result, { question: 'mean', path, value: '5' }), ['0 to do, 0 to check']);
});
