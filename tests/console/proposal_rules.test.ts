// Which proposals are shown, what their sides are called, and the Overview's count of what is left to finalise.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { offersOf } from '../../web/src/pages/analyses/proposals/offers.js';
import { suggestedSorting } from '../../web/src/pages/analyses/sorting/late-arms.js';
import { funnelOf } from '../../web/src/rules/funnel.js';

const proposal = (name: string, outcome: string, studyCount: number) => ({
  definition: { name, formId: 'F', outcomes: [outcome] },
  studyCount,
});
const offered = (planned: object[], proposals: object[]) =>
  Object.values(offersOf({ proposals, protocol: { proposals: planned } } as any)).map((list) =>
    list.map(({ definition }) => definition.name).join(''),
  );

test('proposals of one study, and narrower ones of the same outcome, are folded unless there are no others', () => {
  const planned = [proposal('a', 'Death', 3), proposal('b', 'Pain', 1)];
  const others = [proposal('c', 'Death', 2), proposal('d', 'Falls', 2), proposal('e', 'Sleep', 1)];
  assert.deepEqual(offered(planned, others), ['a', 'b', 'd', 'ce']);
  assert.deepEqual(offered([planned[1]!], [others[2]!]), ['b', '', 'e', '']);
  assert.deepEqual(offered([planned[1]!], [others[1]!]), ['', '', 'd', '']);
});

test('a late study’s arms are suggested for the sides of the only comparison, if its control shows them', () => {
  const rule = (arm: string, interventionId: string) => ({ arm, interventionId });
  const known = [rule('Drug', 'drug'), rule('Placebo', 'control')];
  /** A star marks the control. The daemon gives each new name an intervention of its own. */
  function suggested(names: string[], { stored = ['drug', 'control'], comparators = ['control'] } = {}) {
    const arms = names.map((each) => {
      const name = each.replace('*', '');
      return { name, control: name !== each, new: !known.some(({ arm }) => arm === name), studies: [{ id: 'late' }] };
    });
    const added = arms.filter((arm) => arm.new).map(({ name }) => name);
    const sortingOf = (more: string[]) => ({
      interventions: [...stored, ...more].map((id) => ({ id })),
      arms: [...known, ...more.map((name) => rule(name, name))],
    });
    const items = comparators.map((comparatorId) => ({ definition: { interventionId: 'drug', comparatorId } }));
    const sorting = suggestedSorting(
      { arms, sorting: sortingOf(added) } as any,
      { items, sorting: sortingOf([]) } as any,
    );
    const ids = sorting.arms.slice(known.length).map(({ interventionId }) => interventionId);
    return `${ids.join(' ')} of ${sorting.interventions.length}`;
  }
  assert.equal(suggested(['Low', 'High', 'Care*']), 'drug drug control of 2');
  assert.equal(suggested(['Low', 'Placebo*']), 'drug of 2');
  assert.equal(suggested(['Drug', 'Warfarin', 'Placebo*']), 'Warfarin of 3');
  assert.equal(suggested(['Diet', 'Sport']), 'Diet Sport of 4');
  assert.equal(suggested(['Surgery', 'Drug*']), 'Surgery of 3');
  assert.equal(suggested(['Low', 'Care*'], { stored: ['drug', 'control', 'apart'] }), 'Low Care of 5');
  assert.equal(suggested(['Low', 'Care*'], { comparators: [] }), 'Low Care of 4');
});

test('studies whose final answers stand while more waits are never called “0 finalised”', () => {
  const captions = (done: number, waiting: object[] = []) => {
    const steps = ['extraction', 'comparison'].map((kind) => ({ kind, stageId: 'X', done, total: 3, waiting }));
    return funnelOf({ steps, todo: [] } as any, false).at(-1)!.captions;
  };
  assert.deepEqual(captions(0), ['3 to finalise']);
  assert.deepEqual(captions(0, [{ kind: 'queries', forYou: 1, forOthers: 2 }]), ['3 finalised']);
  assert.deepEqual(captions(3), ['3 finalised']);
});

test('studies that wait for a check are not counted as “to finalise”', () => {
  const captions = (total: number, checking: boolean) => {
    const waiting = [{ kind: 'comparisons', forYou: 9, forOthers: 2 }];
    const steps = ['extraction', 'comparison'].map((kind) => ({
      kind,
      stageId: 'X',
      done: 0,
      total,
      waiting,
      checking,
    }));
    return funnelOf({ steps, todo: [] } as any, false).at(-1)!.captions;
  };
  assert.deepEqual(captions(14, true), ['3 to finalise', '11 to check']);
  assert.deepEqual(captions(11, true), ['11 to check']);
  assert.deepEqual(captions(14, false), ['14 to finalise']);
});
