// Release 0.9.0 lined arms up by their names alone, and would find gold damaged that was made otherwise.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { armsIn, DRUG_AND_PLACEBO, taking } from '../support/arms.js';
import { Trial } from '../support/corrections.js';
import { approve } from '../support/gold.js';
import { replace, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const OTHER_CONTROL = [DRUG_AND_PLACEBO, { ...DRUG_AND_PLACEBO, 'arm=2': 'Control' }];

/** Pairs the arms of these names, and finalises them under the second. */
async function finalisePaired(trial: Trial, ...names: [string, string]): Promise<void> {
  const { rows } = await trial.open();
  const [instance, sameAs] = names.map(
    (name) => rows.find(({ values }) => values[0]!.value === name)!.path![0]!.element,
  );
  const pairs = [{ instance, sameAs }];
  await trial.send('draft', { answers: [], pairs });
  assert.deepEqual(await trial.send('complete', { answers: taking(await trial.open(), names[1]), pairs }), []);
}

const placesOf = async (trial: Trial) => (await trial.gold()).answers.map(({ question, path }) => ({ question, path }));

testUpgrade(
  'arms line up by name until the activation, and earlier gold keeps its ids after it',
  { from: ['0.9.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const release = daemon.released;
    const earlier = await Trial.extracted(daemon, OTHER_CONTROL);
    await finalisePaired(earlier, 'Control', 'Placebo');
    const places = await placesOf(earlier);
    const renamed = await Trial.extracted(daemon, [DRUG_AND_PLACEBO, DRUG_AND_PLACEBO]);
    await approve(renamed.review);
    await renamed.enter(0, { 'arm=1': 'Drug 10 mg' });

    await upgrade(daemon);
    const between = await Trial.extracted(daemon, OTHER_CONTROL);
    assert.deepEqual(armsIn(await between.open()), ['Control', 'Drug | Drug', 'Placebo']);
    await finalisePaired(between, 'Control', 'Placebo');
    assert.deepEqual(armsIn(await renamed.open()), ['Drug', 'Drug 10 mg', 'Placebo | Placebo']);
    await replace(daemon, release);
    await verified(between.review);

    await upgrade(daemon);
    await activate(daemon);
    assert.deepEqual(armsIn(await renamed.open()), ['Drug | Drug 10 mg', 'Placebo | Placebo']);
    await earlier.enter(0, { total: 100 });
    const view = await earlier.open();
    const answers = [...view.saved!.answers, ...taking(view, 100)];
    assert.deepEqual(await earlier.send('complete', { ...view.saved, answers }), []);
    assert.deepEqual(
      (await placesOf(earlier)).filter(({ question }) => question !== 'total'),
      places,
    );
    for (const { review } of [earlier, between]) await verified(review);
  },
);
