// Release 0.8.0 left outdated and queried gold out of its analyses, and asked a successor for whole forms.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import type { Schemas } from '../support/caller.js';
import { approve } from '../support/gold.js';
import { operate } from '../support/merging.js';
import { flatten } from '../support/results.js';
import { ASK, Standing, trial } from '../support/standing.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';
import { stepsOf } from '../support/versions.js';

testUpgrade(
  'outdated and queried studies return to their plots with marks, and a saved version keeps its bytes',
  { from: ['0.8.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const made = await Standing.of(daemon);
    await made.correct(made.ada, 10, 15);
    assert.equal(await made.total(), '1.00');
    const then = await made.now();
    const { id } = await made.post('versions', { name: 'Submitted' });
    const bytes = async () => (await made.review.admin.get(`${made.review.path}/versions/${id}/content`)).text;
    const saved = await bytes();
    await made.query(30, 1);
    assert.equal(await made.total(), 'empty');

    await upgrade(daemon);
    assert.equal(await made.total(), '0.80 First 2001? Second 2002?');
    assert.equal(await made.total('Stroke'), '0.50');
    assert.equal(await made.total('Death', then), '0.80 First 2001?');
    assert.equal(await bytes(), saved);
    const { analyses }: Schemas['ReviewChanges'] = await made.get(`versions/${id}/changes`);
    const deaths = analyses.find(({ name }) => name.includes('Death'))!;
    assert.deepEqual(
      stepsOf(deaths).map(([kind]) => kind),
      ['software'],
    );
    await verified(made.review);
  },
);

testUpgrade(
  'a successor whom the release named before the activation does whole forms',
  { from: ['0.8.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const made = await Standing.of(daemon);
    await made.publish({ outcomes: ['Death', 'Stroke', 'Bleeding'] }, ASK);
    const dee = await made.review.member('reviewer');
    await operate(made.review, `members/${made.ben.id}/release`, { successorId: dee.id });
    await upgrade(daemon);
    await activate(daemon);

    for (const at of [0, 1])
      await made.send(made.ada, 'complete', await made.addition(made.ada, 'Bleeding', [6, 3], at), at);
    await made.send(dee, 'complete', flatten(trial(0, { Bleeding: [6, 3] })));
    const { funding: _, ...withoutFunding } = trial(1, { Bleeding: [6, 3] });
    await made.send(dee, 'complete', flatten(withoutFunding), 1);
    assert.equal(await made.total(), '0.80 Second 2002?', 'her blank means “not reported”');
    assert.deepEqual(await approve(made.review), { approved: 1, differing: 1, skipped: 0 });
    await verified(made.review);
  },
);
