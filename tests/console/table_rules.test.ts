// The pure rules of outcome tables.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeKey } from '../../web/src/rules/grid/wording.js';
import { compareTimes } from '../../web/src/rules/time-order.js';

test('a grid joins two lengths of follow-up only if an analysis would', () => {
  assert.equal(timeKey('12 months'), timeKey('1 year'));
  assert.notEqual(timeKey('12 weeks after surgery'), timeKey('12 weeks'));
});

test('times after an event keep their order', () => {
  const times = ['Before surgery', '48 h after surgery', '12 weeks after surgery', '1 year after surgery'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
});

test('bounds, ranges and ages are in chronological order', () => {
  const orders = [
    ['Short term (<3 months)', 'Medium term (3–12 months)', 'Long term (>12 months)'],
    ['Short term (≤ 6 months)', 'Long term (> 6 months)'],
    ['Birth (baseline)', '6 months of age', '2 years of age'],
    ['Aged 18 months', 'Aged 2 years'],
    ['Postoperative day 3 (morning)', 'Week 1', '2 weeks/3 visits'],
    ['Baseline measurement', 'Day 0', 'Two weeks postpartum', '6 months postpartum', 'Weight check'],
  ];
  for (const times of orders) assert.deepEqual([...times].reverse().sort(compareTimes), times);
});

test('time points are shown in chronological order', () => {
  const times = ['Baseline', '48 h', 'week 4', '12 weeks', '6 months', '1 year', 'Discharge', 'Visit 2', 'Visit 10'];
  assert.deepEqual([...times].reverse().sort(compareTimes), times);
  assert.deepEqual(['After', 'Before'].sort(compareTimes), ['Before', 'After']);
  assert.deepEqual(['Follow-up', 'Post-test', 'Pre-test'].sort(compareTimes), ['Pre-test', 'Post-test', 'Follow-up']);
});
