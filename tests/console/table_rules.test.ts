// The pure rules of outcome tables.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compareTimes } from '../../web/src/components/answers/outcomes/outcome.js';
import { timeKey } from '../../web/src/rules/grid/wording.js';

test('a grid joins two lengths of follow-up only if an analysis would', () => {
  assert.equal(timeKey('12 months'), timeKey('1 year'));
  assert.notEqual(timeKey('12 weeks after surgery'), timeKey('12 weeks'));
});

test('times after an event keep their order', () => {
  const times = ['Before surgery', '48 h after surgery', '12 weeks after surgery', '1 year after surgery'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
});

test('time points are shown in chronological order', () => {
  const times = ['Baseline', '48 h', 'week 4', '12 weeks', '6 months', '1 year', 'Discharge', 'Visit 2', 'Visit 10'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
  assert.deepEqual(['After', 'Before'].sort(compareTimes), ['Before', 'After']);
  assert.deepEqual(['Follow-up', 'Post-test', 'Pre-test'].sort(compareTimes), ['Pre-test', 'Post-test', 'Follow-up']);
});
