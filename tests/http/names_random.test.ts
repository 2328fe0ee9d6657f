// Seeded reviews whose outcomes, arms, options and units are renamed, reused, swapped and removed while people work.
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { Renaming, seeds } from './support/renaming.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

for (const seed of seeds(2))
  test(`seed ${seed}: no name moves a number, side, judgement, rating or change`, async () => {
    const renaming = await Renaming.of(daemon, seed);
    await renaming.take(...renaming.steps());
    await renaming.assertComplete();
  });
