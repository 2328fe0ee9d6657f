import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FormTree } from '../../web/src/extraction/tree.js';
import { choose, finalAnswers, withoutHidden } from '../../web/src/conflicts/resolution.js';

const questions: any = [
  { id: 'trial', kind: 'boolean' },
  { id: 'blinded', kind: 'boolean', parent: { questionId: 'trial', anyOf: ['true'] } },
  { id: 'arm', kind: 'unit' },
  { id: 'placebo', kind: 'text', unit: 'arm', parent: { questionId: 'blinded' } },
  { id: 'route', kind: 'multichoice', split: true, unit: 'arm' },
  { id: 'needle', kind: 'text', parent: { questionId: 'route', anyOf: ['injected'] } },
];
const inArm = [{ question: 'arm', element: 'a' }], arm = { question: 'arm', path: inArm, value: 'Aspirin' };

test('a question in a unit depends on every parent outside it', () => {
  const asked = [true, false].map(value =>
    new FormTree(questions, [arm, { question: 'trial', value }, { question: 'blinded', value: false }]).asks({ question: 'placebo', path: inArm }));
  assert.deepEqual(asked, [true, false]);
});

test('a child of a split question is asked only under its options', () => {
  const paths = ['injected', 'oral'].map(element => [...inArm, { question: 'route', element }]);
  const tree = new FormTree(questions, [arm, ...paths.map(path => ({ question: 'route', path, value: true }))]);
  assert.deepEqual(paths.map(path => tree.asks({ question: 'needle', path })), [true, false]);
});

test('overruling a parent withdraws the answers below it, also chosen ones', () => {
  const rows = ['trial', 'blinded'].map(question => ({ question, agreed: true, values: [{ candidate: 'A', value: true }] }));
  const chosen = choose(choose({ answers: [] }, rows[1]!, false), rows[0]!, false);
  const { answers, withdrawn } = withoutHidden(rows, chosen, new FormTree(questions, finalAnswers(rows, chosen)));
  assert.deepEqual([answers, withdrawn!].map(places => places.map(({ question }) => question)), [['trial'], ['blinded']]);
});
