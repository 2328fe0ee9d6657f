import assert from 'node:assert/strict';
import { pooled, proposed } from '../support/analyses.js';
import { counts, Meanings } from '../support/meaning.js';
import type { Listed, Study } from '../support/meaning.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

const death: Listed = {
  id: 'a',
  label: 'Death',
  outcome: { type: 'events', event: { name: 'death', is: 'unwanted' } },
};
const trial = (drug: number, setting: string): Study => ({
  arms: ['Drug', 'Placebo'],
  tables: [counts({ listed: 'a' }, drug, 40)],
  more: { setting },
});
const settings = (id: string, label = 'Hospital') => [
  { id: 'setting', label: 'Setting', kind: 'choice', options: [{ id, label }] },
];

testUpgrade(
  'an option that was added again stays one, and a renamed arm can be sorted before the activation',
  { from: ['0.7.0'] },
  async ({ daemon }) => {
    const made = await Meanings.of(daemon, [death], [trial(20, 'first')], settings('first'));
    await made.sortArms(['Drug'], ['Placebo'], ['Other']);
    await made.list([death], settings('second'));
    await made.add([trial(30, 'second')]);
    const id = await made.analyse('Death', 'RR', {
      subgroupQuestionId: 'setting',
      subgroups: [{ name: 'Hospital' }],
      onlyListedSubgroups: true,
    });
    const estimates = async () => (await pooled(made.review, id)).rows.map(({ estimate }) => Number(estimate));

    await upgrade(daemon);
    assert.deepEqual(await estimates(), [0.5, 0.75]);
    await made.list([death], settings('second', 'Inpatient'));
    assert.deepEqual(await estimates(), [0.5, 0.75]);

    await made.add([trial(10, 'second')]);
    await made.correct(2, { arm: { Drug: 'Zeta' } });
    await made.sortArms(['Drug'], ['Placebo'], ['Other', 'Zeta']);
    assert.deepEqual(await estimates(), [0.5, 0.75]);

    await made.correct(1, { arm: { Drug: 'Other' } });
    await made.post('interventions', { sorting: (await proposed(made.review)).sorting });
    assert.deepEqual(await estimates(), [0.5, 0.75]);
  },
);
