import assert from 'node:assert/strict';
import { test } from 'node:test';
import { studyChanges } from '../../web/src/rules/study-changes.js';

const row = (label: string, estimate: string, subgroup?: string) => ({ studyId: label, label, estimate, subgroup });

test('the studies that left, joined or changed are named, within a subgroup if the row has one', () => {
  const before = [row('Ek', '1', 'Men'), row('Lund', '2'), row('Berg', '3'), row('Berg', '4')];
  const after = [row('Berg', '4'), row('Berg', '3'), row('Lund', '2.5'), row('Holm', '1')];
  assert.deepEqual(studyChanges(before, after), [
    'Left the analysis: Ek',
    'Joined the analysis: Holm',
    'Other numbers or risk of bias: Lund',
  ]);
  assert.deepEqual(studyChanges(before, after, 'Men'), ['Left the analysis: Ek']);
});
