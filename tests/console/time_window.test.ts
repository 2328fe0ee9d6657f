// Which times an analysis's windows can place.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeProblem } from '../../web/src/rules/time-window.js';

const WEEKS = { times: ['Discharge'], window: { from: '4 weeks', to: '12 weeks' } };
const NUMBERS = { times: [], subgroups: [{ window: { to: '12' }, includes: ['Last visit'] }] };

test('a length of time, a baseline and a listed time are accepted', () => {
  for (const time of ['8 weeks', 'Week 80', 'eight weeks', 'Baseline', 'discharge'])
    assert.equal(timeProblem(time, WEEKS), undefined, time);
  for (const time of ['8', 'Last visit']) assert.equal(timeProblem(time, NUMBERS), undefined, time);
});

test('a time that no window can place is explained', () => {
  for (const time of ['8', '4-6 weeks', '6m', 'Visit 2', '12 weeks after surgery', 'soon'])
    assert.match(timeProblem(time, WEEKS) ?? '', /is not a length of time/, time);
  assert.match(timeProblem('8 weeks', NUMBERS) ?? '', /Enter just a number/);
});
