// Stored analyses keep their numbers, although new ones get other defaults.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { activate } from '../support/activation.js';
import { pooled, redefine } from '../support/analyses.js';
import {
  analysisFindings,
  ASPIRIN,
  judgedCohorts,
  OUTCOMES,
  percentOf,
  rareEvents,
  totalOf,
} from '../support/default_analyses.js';
import { Meanings } from '../support/meaning.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

const options = { from: ['0.9.0'], timeout: 120_000 } as const;

testUpgrade('5 events in 740 stay at 1.15 %, also through an update and its retry', options, async ({ daemon }) => {
  const { review, minimal } = await rareEvents(daemon);
  const { id } = await body(review.admin.post(`${review.path}/analyses`, { definition: minimal }));
  const key = randomUUID();
  const update = () =>
    body(
      review.admin.post(
        `${review.path}/analyses/${id}`,
        { baseVersion: 1, definition: minimal, resetsOmitted: true },
        key,
      ),
    );
  const receipt = await update();
  await upgrade(daemon);
  await activate(daemon);
  assert.deepEqual(await update(), receipt);
  assert.equal(percentOf(await pooled(review, id)), '1.15');
  assert.equal(percentOf(await redefine(review, id, { name: 'Ruptures' })), '1.15');
  await verified(review);
});

testUpgrade('a plot without ASA keeps its total, and the checks list that trial', options, async ({ daemon }) => {
  const made = await Meanings.of(daemon, OUTCOMES, ASPIRIN);
  const { proposals, sorting } = await made.get('analysis-proposals');
  const { id } = await made.post('analyses', { definition: proposals[0].definition, sorting });
  assert.deepEqual(await analysisFindings(made), []);
  await upgrade(daemon);
  assert.equal(totalOf(await pooled(made.review, id)), '0.50 (0.32 to 0.77)');
  assert.deepEqual(await analysisFindings(made), ['otherComparison: C']);
});

testUpgrade(
  'a study at critical risk stays pooled, as a finding whose fix leaves it out',
  { ...options },
  async ({ daemon }) => {
    const made = await judgedCohorts(daemon);
    const { review } = made;
    const id = await made.analyse('Death', 'RR', { biasFormId: undefined });
    await upgrade(daemon);
    const { analysis } = await pooled(review, id);
    const fix = { baseVersion: 1, definition: { ...analysis.definition, criticalRisk: 'leftOut' } };
    assert.equal((await review.admin.post(`${review.path}/analyses/${id}`, fix)).json.reason, 'notActivated');

    await activate(daemon);
    assert.equal(totalOf(await pooled(review, id)), '0.59 (0.26 to 1.32)');
    assert.deepEqual(await analysisFindings(made), ['criticalRisk: C']);
    await made.post(`analyses/${id}`, fix);
    assert.equal(totalOf(await pooled(review, id)), '0.88 (0.62 to 1.25)');
    assert.deepEqual(await analysisFindings(made), []);
    await verified(review);
  },
);
