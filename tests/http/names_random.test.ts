// Seeded reviews whose forms, stages, outcomes, arms, options and units are renamed, reused, swapped and removed while people work.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { Renaming, seeds } from './support/renaming.js';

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
  });
