// A published review is changed at random. A model of its trials says what each step must give.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { generator } from './support/random.js';
import { expectFlow } from './support/flow.js';
import { merge } from './support/merging.js';
import { verified } from './support/upgrade.js';
import { PLACEBO, Published } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const SEEDS = process.env['SEED'] ? [Number(process.env['SEED'])] : [1, 2, 3];
const ROUNDS = 3;
const CHANGES_PER_ROUND = 5;
const Z = 1.959963984540054;
const VARIANCE = 2; // two arms of 100 with an SD of 10

type Trial = { id: string; mean: number; published?: number; isIncluded: boolean; isRetracted?: true };
type Definition = { model: 'inverseVariance' | 'derSimonianLaird'; leftOut?: Trial };

/** The estimate and its limits. All trials have one variance, and so one weight. */
function fromScratch(means: number[], model: Definition['model']): number[] {
  const effects = means.map((mean) => mean - PLACEBO);
  const estimate = effects.reduce((sum, effect) => sum + effect) / effects.length;
  const q = effects.reduce((sum, effect) => sum + (effect - estimate) ** 2 / VARIANCE, 0);
  const tau2 = model === 'inverseVariance' ? 0 : Math.max(0, (q / (effects.length - 1) - 1) * VARIANCE);
  const margin = Z * Math.sqrt((VARIANCE + tau2) / effects.length);
  return [estimate, estimate - margin, estimate + margin];
}

function assertGives({ pooled: fit }: Schemas['PooledTotals'], expected: number[]): void {
  const numbers = [fit!.estimate, fit!.interval.lower, fit!.interval.upper].map(Number);
  assert.ok(
    numbers.every((number, at) => Math.abs(number - expected[at]!) < 1e-7),
    `${numbers.join()} instead of ${expected.join()}`,
  );
}

const idsOf = (studies: { id: string }[]) => studies.map(({ id }) => id).sort();

function expectedSteps(trials: Trial[], { model, leftOut }: Definition) {
  const included = trials.filter((trial) => trial.isIncluded);
  const staying = included.filter((trial) => trial.published !== undefined);
  const isLeftOut = (trial: Trial) => trial === leftOut;
  /* A new study that was left out has its exclusion from the start. */
  const added = included.filter((trial) => trial.published === undefined && !isLeftOut(trial));
  const fixed = (means: number[]) => fromScratch(means, 'inverseVariance');
  const meansOf = (some: Trial[]) => some.map(({ mean }) => mean);
  return {
    dropped: {
      studies: trials.filter((trial) => trial.published !== undefined && !trial.isIncluded),
      numbers: fixed(staying.map((trial) => trial.published!)),
    },
    corrected: { studies: staying.filter((trial) => trial.mean !== trial.published), numbers: fixed(meansOf(staying)) },
    added: { studies: added, numbers: fixed(meansOf([...staying, ...added])) },
    definition: {
      studies: staying.filter(isLeftOut),
      numbers: fromScratch(meansOf(included.filter((trial) => !isLeftOut(trial))), model),
    },
  };
}

function assertSteps(change: Schemas['AnalysisChange'], trials: Trial[], definition: Definition): void {
  let totals = change.before!;
  assertGives(
    totals,
    fromScratch(
      trials.flatMap((trial) => trial.published ?? []),
      'inverseVariance',
    ),
  );
  assert.ok(change.steps.every(({ kind }) => kind !== 'software'));
  for (const [kind, { studies, numbers }] of Object.entries(expectedSteps(trials, definition))) {
    const step = change.steps.find((each) => each.kind === kind);
    totals = step?.totals ?? totals;
    assert.deepEqual(idsOf(step?.studies ?? []), idsOf(studies), kind);
    assertGives(totals, numbers);
  }
  assert.deepEqual(totals, change.after);
}

for (const seed of SEEDS)
  test(`seed ${seed}: the version keeps its bytes, and each step has its studies and its result`, async () => {
    const random = generator(seed);
    const someMean = () => 25 + random(14);
    const means = Array.from({ length: 8 }, someMean);
    const published = await Published.of(daemon, means, { model: 'inverseVariance' });
    const { review, get, post, text } = published;
    const trials = means.map((mean, at): Trial => ({
      id: review.studies[at]!,
      mean,
      published: mean,
      isIncluded: true,
    }));
    const definition: Definition = { model: 'inverseVariance' };
    const version = await published.save('Published');
    const files = () => Promise.all([text(`versions/${version}/content`), text(`prisma.svg?report=${version}`)]);
    const saved = await files();
    await post('update', { versionId: version });

    const actions: ((trial: Trial) => Promise<unknown>)[] = [
      async () => {
        const mean = someMean();
        trials.push({ id: await published.add(mean), mean, isIncluded: true });
      },
      async (trial) => {
        if (trials.filter((each) => each.isIncluded && each.published !== undefined).length <= 3) return;
        await published.exclude(trial.id);
        trial.isIncluded = false;
      },
      async (trial) => merge(review, await published.record(), trial.id),
      async (trial) => {
        trial.mean = someMean();
        await published.correct(trial.id, trial.mean);
      },
      async (trial) => {
        const { metadataVersion } = await get(`studies/${trial.id}`);
        const set = { title: `RETRACTED: trial ${metadataVersion}` };
        await post(`studies/${trial.id}/correction`, { metadataVersion, set });
        trial.isRetracted = true;
      },
      async (trial) => {
        definition.model = random(2) === 0 ? 'inverseVariance' : 'derSimonianLaird';
        definition.leftOut = trial;
        await published.redefine({ model: definition.model, exclusions: [{ studyId: trial.id, reason: 'Outlier' }] });
      },
    ];
    for (let round = 0; round < ROUNDS; round++) {
      for (let i = 0; i < CHANGES_PER_ROUND; i++) {
        const candidates = trials.filter((trial) => trial.isIncluded);
        await actions[random(actions.length)]!(candidates[random(candidates.length)]!);
      }
      const changes = await published.changes(version);
      const { dropped, corrected } = expectedSteps(trials, definition);
      const added = trials.filter((trial) => trial.isIncluded && trial.published === undefined);
      const isListed = (trial: Trial) => trial.isIncluded || trial.published !== undefined;
      assert.deepEqual(await files(), saved);
      assertSteps(changes.analyses[0]!, trials, definition);
      assert.deepEqual(changes.analyses[0]!.after!.pooled, (await pooled(review, published.analysis)).pooled);
      assert.deepEqual(idsOf(changes.dropped), idsOf(dropped.studies));
      assert.deepEqual(idsOf(changes.added), idsOf(added));
      assert.deepEqual(idsOf(changes.retracted), idsOf(trials.filter((each) => each.isRetracted && isListed(each))));
      assert.deepEqual(
        changes.corrections.map(({ studyId, before, after }) => [studyId, before!.value, after!.value]).sort(),
        corrected.studies.map(({ id, published: was, mean }) => [id, `${was}`, `${mean}`]).sort(),
      );
      assert.ok(changes.corrections.every(({ reason, after }) => reason !== undefined && after!.quotes.length === 1));
      await expectFlow(review, {
        previous_studies: means.length,
        dropped_studies: dropped.studies.length,
        new_studies: added.length,
      });
    }
    await verified(review);
  });
