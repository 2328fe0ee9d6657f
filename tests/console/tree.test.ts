import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FormTree } from '../../web/src/rules/tree.js';
import { choose, finalAnswers, withoutHidden } from '../../web/src/rules/resolution.js';

const questions: any = [
  { id: 'trial', kind: 'boolean' },
  { id: 'blinded', kind: 'boolean', parent: { questionId: 'trial', anyOf: ['true'] } },
];

test('overruling a parent withdraws the answers below it, also chosen ones', () => {
  const rows = ['trial', 'blinded'].map((question) => ({
    question,
    agreed: true,
    values: [{ candidate: 'A', value: true }],
  }));
  const chosen = choose(choose({ answers: [] }, rows[1]!, false), rows[0]!, false);
  const { answers, withdrawn } = withoutHidden(rows, chosen, new FormTree(questions, finalAnswers(rows, chosen)));
  assert.deepEqual(
    [answers, withdrawn!].map((places) => places.map(({ question }) => question)),
    [['trial'], ['blinded']],
  );
});

test('a withdrawal that has no row, as under a removed outcome, is published', () => {
  const withdrawn = [{ question: 'events', path: [{ question: 'outcome', element: 'deaths' }] }];
  assert.deepEqual(withoutHidden([], { answers: [], withdrawn }, new FormTree(questions, [])).withdrawn, withdrawn);
});
