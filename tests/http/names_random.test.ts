// Seeded reviews whose forms, stages, outcomes, arms, options and units are renamed, reused, swapped and removed while people work.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { Renaming, seeds, work } from './support/renaming.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

for (const seed of seeds(2))
  test(`seed ${seed}: no name moves a number, side, judgement, rating, change or dismissal`, async () => {
    const renaming = await Renaming.of(daemon, seed);
    const dismissed = await renaming.takeDismissing(...renaming.steps());
    assert.ok(dismissed.has('leftOut'));
    await renaming.assertComplete();
    await renaming.take(...renaming.renameWhileCorrecting());
  });

test('a version knows a removed outcome whose label another outcome had in between', async () => {
  const renaming = await Renaming.of(daemon, 2);
  await renaming.takeUnchecked(renaming.remove('stroke'), renaming.reuse('cure', 'stroke'), renaming.relabel('cure'));
  await renaming.take(work('save a version', (made) => made.saveVersion()));
});
