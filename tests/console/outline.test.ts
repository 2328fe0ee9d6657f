// What a form's outline lists as missing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countToDo, outlineOf } from '../../web/src/components/answers/outline.js';
import { FormTree, type Answer, type Node } from '../../web/src/rules/tree.js';

const QUESTIONS: any[] = [
  { id: 'setting', label: 'Setting', kind: 'text' },
  { id: 'trial', label: 'Randomised', kind: 'boolean', required: true, section: 'Methods' },
  { id: 'how', label: 'How', kind: 'text', required: true, parent: { questionId: 'trial', anyOf: ['true'] } },
  { id: 'arm', label: 'Arms', kind: 'unit', section: 'Results' },
  { id: 'size', label: 'Size', kind: 'integer', unit: 'arm', required: true },
];

const arm = (element: string): Answer => ({ question: 'arm', path: [{ question: 'arm', element }], value: element });

const differing = (isOpen: (node: Node) => boolean) => ({
  isOpen,
  countOpen: (nodes: Node[]) => nodes.filter(isOpen).length,
});

const lacking = (answers: Answer[], isOpen: (node: Node) => boolean = () => false) =>
  outlineOf(new FormTree(QUESTIONS, answers), differing(isOpen)).flatMap(({ title, entries }) =>
    entries.filter(({ lacks }) => lacks).map(({ label, lacks }) => `${title}, ${label}: ${lacks}`),
  );

test('a required question is missing only while it is asked and has no answer', () => {
  assert.deepEqual(lacking([]), ['Methods, Randomised: required']);
  assert.deepEqual(lacking([{ question: 'trial', value: false }]), []);
  assert.deepEqual(lacking([{ question: 'trial', value: true }]), ['Methods, How: required']);
});

test('a list counts what its entries lack, and leads to the first', () => {
  const answers = [{ question: 'trial', value: false }, arm('a'), arm('b'), arm('c')];
  answers.push({ question: 'size', path: arm('a').path, value: 0 });
  assert.deepEqual(lacking(answers), ['Results, Arms: 2 answers required']);
  assert.equal(outlineOf(new FormTree(QUESTIONS, answers))[2]!.entries[0]!.firstOpen, '["size","arm","b"]');
});

test('a difference is listed even if its question is optional', () => {
  const isUndecided = ({ question }: Node) => question.id === 'setting';
  assert.deepEqual(lacking([{ question: 'trial', value: false }], isUndecided), ['Questions, Setting: to decide']);
});

test('each difference counts as one thing to do', () => {
  const tree = new FormTree(QUESTIONS, [{ question: 'trial', value: false }, arm('a'), arm('b')]);
  const entries = outlineOf(
    tree,
    differing(({ question }) => question.id === 'size'),
  ).flatMap(({ entries }) => entries);
  assert.deepEqual(
    entries.flatMap(({ lacks }) => lacks ?? []),
    ['2 to decide'],
  );
  assert.equal(countToDo(entries), 2);
});

test('an answer with a doubt is listed until that is settled', () => {
  const answer = { question: 'trial', value: false };
  assert.deepEqual(lacking([{ ...answer, notes: 'To check: which arm?' }]), ['Methods, Randomised: to check']);
  assert.deepEqual(lacking([{ ...answer, notes: 'See page 2' }]), []);
});
