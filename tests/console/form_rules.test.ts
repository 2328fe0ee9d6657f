// The pure rules of the form builder and of filling a form in.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  add,
  move,
  nest,
  possibleContainers,
  possibleParents,
  remove,
  setKind,
  withFinalIds,
} from '../../web/src/pages/forms/edit.js';
import { FormTree } from '../../web/src/rules/tree.js';

const plain = (value: unknown) => JSON.parse(JSON.stringify(value));
const ids = (questions: any[]) => questions.map(({ id, section }) => (section ? `[${section}] ${id}` : id)).join(' ');
const find = (questions: any[], id: string) => plain(questions.find((question) => question.id === id));

const form: any[] = [
  { id: 'trial', kind: 'boolean', section: 'Methods', future: { kept: true } },
  { id: 'how', kind: 'text', parent: { questionId: 'trial', anyOf: ['true'] } },
  { id: 'arm', kind: 'unit', section: 'Results' },
  { id: 'size', kind: 'integer', unit: 'arm', min: '1' },
  { id: 'why', kind: 'text', parent: { questionId: 'size' } },
  { id: 'route', kind: 'multichoice', split: true, options: [{ id: 'oral', label: 'Oral' }] },
  { id: 'control', kind: 'reference', target: 'arm' },
];

test('a patched tree equals a new one, and an edit that may change the questions is refused', () => {
  const path = [{ question: 'arm', element: 'a' }];
  const tree = new FormTree(form, [
    { question: 'trial', value: true },
    { question: 'arm', path, value: 'A' },
  ]);
  const edits: [string, any, any, boolean][] = [
    ['how', [], 'Envelopes', true],
    ['arm', path, 'Aspirin', true],
    ['trial', [], false, false],
    ['size', path, 4, false],
    ['arm', path, undefined, false],
    ['why', path, 'Not asked', false],
  ];
  for (const [question, path, value, patched] of edits)
    assert.equal(tree.patch({ question, path }, value), patched, question);
  assert.deepEqual(
    tree.answers.map(({ value }) => value),
    [true, 'Aspirin', 'Envelopes'],
  );
  assert.deepEqual(plain(tree.roots), plain(new FormTree(form, tree.answers).roots));
});

test('a heading goes to the first question of its section that is asked', () => {
  const roots = new FormTree([form[0], { ...form[1], section: 'Bias' }, form[5]], []).roots;
  assert.deepEqual(
    roots.map(({ heading }) => heading),
    ['Methods', 'Bias'],
  );
});

test('a question moves with what it contains, and headings stay', () => {
  assert.equal(ids(move(form, 'arm', 1)), '[Methods] trial how [Results] route arm size why control');
  assert.equal(ids(move(form, 'arm', -1)), '[Methods] trial how arm size why [Results] route control');
  assert.equal(ids(move(form, 'how', 1)), '[Methods] trial [Results] how arm size why route control');
  assert.equal(move(form, 'why', 1), form);
});

test('nesting keeps a condition only where it can be evaluated, and offers no cycle', () => {
  assert.deepEqual(find(nest(form, 'how', 'arm'), 'how'), { ...form[1], unit: 'arm' });
  assert.deepEqual(find(nest(form, 'why', ''), 'why'), { id: 'why', kind: 'text' });
  assert.deepEqual(find(nest(form, 'how', 'route'), 'how').parent, { questionId: 'route' });
  const tree = new FormTree(form, []);
  assert.equal(ids(possibleContainers(tree, 'arm')), 'route');
  assert.equal(ids(possibleParents(tree, form[0])), 'control');
});

test('removing or retyping a question leaves nothing that points to it, and keeps unknown members', () => {
  assert.equal(ids(remove(form, 'arm')), '[Methods] trial how [Results] route control');
  assert.equal(find(remove(form, 'arm'), 'control').target, undefined);
  assert.deepEqual(find(remove(form, 'size'), 'why'), { id: 'why', kind: 'text', unit: 'arm' });
  assert.deepEqual(find(setKind(form, 'arm', 'text'), 'size'), { id: 'size', kind: 'integer', min: '1' });
  const retyped = withFinalIds(move(setKind(form, 'trial', 'date'), 'trial', 1), []);
  assert.deepEqual([find(retyped, 'trial').future, find(retyped, 'how').parent], [{ kept: true }, undefined]);
});

test('new ids come from the labels, and never repeat one of an earlier version', () => {
  const options = [
    { id: 'new:a', label: 'Oral' },
    { id: 'new:b', label: '口服' },
    { id: 'new:c', label: ' ' },
  ];
  const edited = add(
    [{ ...form[5], options }],
    { id: 'new:d', label: 'Mean âge (years)', kind: 'text', parent: { questionId: 'route', anyOf: ['new:a'] } },
    'route',
  );
  const [route, age] = plain(withFinalIds(edited, [form[5], { id: 'mean_age_years' }]));
  assert.deepEqual([ids(route.options), age.id, age.parent.anyOf], ['oral_2 option', 'mean_age_years_2', ['oral_2']]);
});
