// Names change through this build, while a release that knows no ids saves the same analyses.
import { harmless, Renaming, seeds } from '../../support/renaming.js';
import { buildIndexes, testUpgrade } from '../../support/upgrade.js';

for (const seed of seeds(1))
  testUpgrade(
    `seed ${seed}: no name moves anything beside a release that edits the same analyses`,
    { from: ['0.7.0'], timeout: 300_000 },
    async ({ daemon: released, context }) => {
      const renaming = await Renaming.of(released, seed);
      buildIndexes(released);
      const current = await released.beside();
      context.after(() => current.done());
      for (const made of [renaming.plain, renaming.renamed]) made.moveTo(current);

      const saveAsItReads = harmless('the release saves what it reads', async (made) => {
        made.moveTo(released);
        await made.saveAgain(false);
        made.moveTo(current);
      });
      await renaming.takeUnchecked(renaming.swap('death', 'cure'), renaming.relabel('home'));
      await renaming.take(saveAsItReads);

      // Later the release misreads names that were reused. It has no name at all for a label that ends in “(removed)” or “(typed)”.
      const savePresentNames = harmless('the release saves the present names', async (made) => {
        const requests = await made.unchangedRequests(false);
        made.moveTo(released);
        for (const [path, request] of requests)
          if (!/\((removed|typed)\)/.test(JSON.stringify(request))) await made.post(path, request);
        made.moveTo(current);
      });
      const more = [[savePresentNames, savePresentNames]];
      // Reports are slow here, so they are compared only after the release's turns and at the end.
      for (const step of renaming.steps({ linesUpByOutcome: false, more }))
        await (step === savePresentNames ? renaming.take(step) : renaming.takeUnchecked(step));
      await renaming.take(savePresentNames);
      await renaming.assertComplete();
    },
  );
