import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valuesAgree } from '../../web/src/rules/equality.js';
import type { Question, Value } from '../../web/src/rules/tree.js';

test('numbers agree by value, and texts by their characters', () => {
  const cases: [Question['kind'], Value | undefined, Value | undefined, boolean][] = [
    ['decimal', '1.5', '1.50', true],
    ['decimal', '10', '10.00', true],
    ['decimal', '-0.0', '0', true],
    ['decimal', '10', '100', false],
    ['decimal', '1.05', '1.5', false],
    ['decimal', '0', undefined, false],
    ['decimal', '0.10000000000000000001', '0.1', false],
    ['text', '1.5', '1.50', false],
    ['multichoice', ['a', 'b'], ['b', 'a'], true],
    ['series', [{ time: '1', average: '2.50' }], [{ average: '2.5', time: '1.0' }], true],
    ['series', [{ time: '1', average: '2', error: '0' }], [{ time: '1', average: '2' }], false],
  ];
  for (const [kind, a, b, agree] of cases)
    assert.equal(valuesAgree({ kind } as Question, a, b), agree, JSON.stringify([a, b]));
});
