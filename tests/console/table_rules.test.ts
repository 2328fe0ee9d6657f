// The pure rules of outcome tables.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compareTimes } from '../../web/src/components/answers/outcomes/outcome.js';

test('time points are shown in chronological order', () => {
  const times = ['Baseline', '48 h', 'week 4', '12 weeks', '6 months', '1 year', 'Discharge', 'Visit 2', 'Visit 10'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
  assert.deepEqual(['After', 'Before'].sort(compareTimes), ['Before', 'After']);
  assert.deepEqual(['Follow-up', 'Post-test', 'Pre-test'].sort(compareTimes), ['Pre-test', 'Post-test', 'Follow-up']);
});
