// Which results Finalise offers to correct together with another.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { correctionsOf } from '../../web/src/rules/corrections.js';
import { copiesOf } from '../../web/src/rules/result-copies.js';
import { FormTree, type Answer, type Question } from '../../web/src/rules/tree.js';
import { flatten, outcomeTables } from '../http/support/results.js';
import { OUTCOMES } from './templates.js';

const QUESTIONS = OUTCOMES.definition.questions as Question[];

/** The events of 42 participants, with Drug and with Placebo. */
type Events = Record<string, [number, number]>;

function offered(before: Events, corrected: Record<string, number>): string[] {
  const tables = Object.entries(before).map(([outcome, events]) => [
    { outcome, listed: 'other', format: 'events' },
    ...events.map((count) => ({ events: count, participants: 42 })),
  ]);
  const answers = flatten(outcomeTables(tables as any)) as any[];
  const published = { answers, tree: new FormTree(QUESTIONS, answers) };
  const valueOf = (answer: Answer) =>
    (answer.question === 'events' && corrected[published.tree.placeName(answer)]) || answer.value;
  const tree = new FormTree(
    QUESTIONS,
    answers.map((answer) => ({ ...answer, value: valueOf(answer) })),
  );
  return copiesOf(tree, correctionsOf(tree, [], published))
    .map(({ label, answers: changed }) => `${label}: ${changed.map(({ question, value }) => `${question} ${value}`)}`)
    .sort();
}

test('a result is offered if its arm and all its numbers are those that were corrected', () => {
  const review: Events = { Pain: [21, 26], Blinded: [21, 30], Fever: [20, 21] };
  assert.deepEqual(offered(review, { 'Pain, 1 year, Drug': 12 }), ['Blinded, 1 year, Drug: events 12']);
  assert.deepEqual(offered(review, { 'Pain, 1 year, Placebo': 25 }), []);
});

test('a result without events has no copies', () => {
  assert.deepEqual(offered({ Quinsy: [0, 1], Otitis: [0, 2] }, { 'Quinsy, 1 year, Drug': 1 }), []);
});

test('results that were corrected in different ways suggest nothing', () => {
  const review: Events = { A: [21, 1], B: [21, 2], C: [21, 3] };
  assert.deepEqual(offered(review, { 'A, 1 year, Drug': 12, 'B, 1 year, Drug': 12 }), ['C, 1 year, Drug: events 12']);
  assert.deepEqual(offered(review, { 'A, 1 year, Drug': 12, 'B, 1 year, Drug': 13 }), []);
});
