import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rebaseCriteria } from '../../web/src/rules/rebase-criteria.js';

/** 'a b=B' is reason `a` as it was, and `b` with the label B. */
const criteria = (reasons: string) => ({
  agreement: { mode: 'dual' as const },
  exclusionReasons: reasons
    .split(' ')
    .map((reason) => ({ id: reason.split('=')[0]!, label: reason.split('=').at(-1)! })),
});

for (const [name, mine, theirs, merged] of [
  ['different rewordings are both kept', 'a=A b', 'a b=B', 'a=A b=B'],
  ['my rewording of the same reason wins', 'a=M b', 'a=T b', 'a=M b'],
  ['removals hold', 'a c', 'b', 'c'],
  ['new reasons with one id are both kept', 'a b c=M', 'a b c=T', 'a b c=T cb=M'],
  ['the same new reason is kept once', 'a b c', 'a b c', 'a b c'],
  ['their order holds', 'a=A b', 'b a', 'b a=A'],
  ['my order holds', 'b a', 'a b c', 'b a c'],
] as const)
  test(name, () =>
    assert.deepEqual(rebaseCriteria(criteria('a b'), criteria(mine), criteria(theirs)), criteria(merged)),
  );

test('a box that I left unticked does not undo their tick', () => {
  const base = criteria('a');
  assert.equal(
    rebaseCriteria(base, { ...base, reasonRequired: false }, { ...base, reasonRequired: true }).reasonRequired,
    true,
  );
});
