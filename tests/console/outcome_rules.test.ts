// The rules of the review's list of outcomes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  checkedOutcomes,
  combinedOutcomes,
  firstOutcomes,
  replacedSubgroups,
  type ListedOutcome,
} from '../../web/src/components/outcome-list/listed-outcome.js';
import { meaningOf } from '../../web/src/rules/outcome-meaning.js';

const row = (id: string, label = id, outcome = {}): ListedOutcome => ({
  id,
  label,
  outcome: { type: 'events', ...outcome },
});
const shown = (rows: ListedOutcome[]) => rows.map(({ label, outcome }) => label + (outcome.rank ?? '')).join(' ');

test('a name of 400 bytes is kept whole, and a longer one is an error', () => {
  assert.equal(checkedOutcomes([row('a', 'é'.repeat(200))])[0]!.label.length, 200);
  assert.throws(() => checkedOutcomes([row('a', 'é'.repeat(201))]), /name of outcome 1 is too long: it has 402 bytes/);
});

test('a subgroup is replaced only if its outcome both loses and gains one', () => {
  const by = (...subgroups: string[]) => [row('a', 'Pain', { subgroups })];
  assert.deepEqual(replacedSubgroups(by('Men', 'Women'), by('Males', 'Women')), [{ label: 'Pain', added: ['Males'] }]);
  assert.deepEqual(replacedSubgroups(by('Men'), by('Women', 'Men')), []);
  assert.deepEqual(replacedSubgroups(by('women'), by('Women')), []);
  assert.deepEqual(replacedSubgroups(by('Men', 'Women'), by('Men')), []);
});

test('a published outcome is not removed by emptying its name', () => {
  assert.deepEqual(checkedOutcomes([row('a', ' ')]), []);
  assert.throws(() => checkedOutcomes([row('a', ' ')], [row('a')]), /Give outcome 1 a name/);
});

test('a new outcome gets its direction from its event, and none from its name', () => {
  const rows = [
    row('a', 'Survival', { event: { is: 'unwanted' } }),
    row('b', 'Death', { event: { is: 'wanted' } }),
    row('c', 'Mortality'),
  ];
  assert.deepEqual(
    firstOutcomes(rows).map(({ outcome }) => outcome.direction),
    ['lower', 'higher', undefined],
  );
});

test('two people’s changes are combined member by member', () => {
  const base = [row('a'), row('b'), row('c')];
  const combined = (mine: ListedOutcome[], theirs: ListedOutcome[]) => shown(combinedOutcomes(base, mine, theirs));
  assert.equal(combined([row('a', 'A'), row('b'), row('d')], [row('a', 'a', { rank: 'other' }), row('c')]), 'Aother d');
  assert.equal(combined([row('c'), row('a'), row('b')], [...base, row('e')]), 'c a b e');
  assert.equal(combined([row('a', 'A')], [row('b', 'B')]), 'B A');
});

test('only an event confirms an estimate that has no scale', () => {
  assert.equal(meaningOf({ type: 'estimate', direction: 'higher' }).isConfirmed, false);
  assert.equal(meaningOf({ type: 'estimate', event: { is: 'unwanted' } }).isConfirmed, true);
  assert.equal(meaningOf({ type: 'events', direction: 'lower' }).isConfirmed, true);
  assert.equal(meaningOf({ type: 'meanSd' }).isConfirmed, false);
  assert.equal(meaningOf({ type: 'meanSd' }, { kind: 'singleGroup' }).isConfirmed, true);
  assert.equal(meaningOf({ type: 'proportion' }).isConfirmed, true);
});

test('an estimate’s analyses decide whether its direction is enough', () => {
  const survival = { type: 'estimate', unit: 'months', direction: 'higher' } as const;
  const hazard = { outcomes: ['Survival'], measure: 'HR' as const };
  assert.equal(meaningOf(survival).isConfirmed, true);
  assert.equal(meaningOf(survival, {}, [hazard]).isConfirmed, false);
  assert.equal(meaningOf(survival, {}, [{ ...hazard, event: { is: 'unwanted' } }]).isConfirmed, true);
  assert.equal(meaningOf({ ...survival, unit: undefined }, {}, [{ ...hazard, measure: 'SMD' }]).isConfirmed, true);
});
