import assert from 'node:assert/strict';
import { test } from 'node:test';
import { criteriaChanges } from '../../web/src/rules/criteria-changes.js';

test('a reviewer is told of each change to the criteria that could change a vote', () => {
  const exclusionReasons = [
    { id: 'a', label: 'Animals' },
    { id: 'b', label: 'Too short' },
  ];
  const before = { criteria: 'Include:\nAdults\nExclude:', agreement: { mode: 'dual' as const }, exclusionReasons };
  const cases: [object, string[]][] = [
    [{ agreement: { mode: 'single' } }, []],
    [{ criteria: 'Include:\n Adults\r\n\nExclude:' }, []],
    [{ criteria: 'Include:\nChildren\nExclude:' }, ['New: Children', 'Removed: Adults']],
    [{ criteria: 'Include:\nExclude:\nAdults' }, ['Lines have moved. Read the criteria again.']],
    [{ exclusionReasons: [...exclusionReasons].reverse() }, ['The exclusion reasons differ. Check their number keys.']],
    [{ reasonRequired: true }, ['Every exclusion now needs a reason.']],
  ];
  for (const [change, expected] of cases) assert.deepEqual(criteriaChanges(before, { ...before, ...change }), expected);
});
