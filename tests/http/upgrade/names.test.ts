import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import type { Schemas } from '../support/caller.js';
import { summaryOf } from '../support/grade.js';
import type { LabelledReview } from '../support/labelled_review.js';
import { outsideResult } from '../support/outside.js';
import { Renaming, seeds, work } from '../support/renaming.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

const findingsOf = async (made: LabelledReview): Promise<Schemas['ReviewFinding'][]> =>
  (await made.get('checks')).findings;

async function acceptAll(made: LabelledReview): Promise<void> {
  for (const { id } of await findingsOf(made)) await made.post('checks/accept', { findingId: id, reason: 'Intended' });
}

async function assertNothingOutdated(made: LabelledReview, corrected: string[]): Promise<void> {
  const { currentCount, unratedCount, outdatedCount } = await summaryOf(made.review);
  assert.deepEqual([currentCount, unratedCount, outdatedCount], [6, 0, 0]);
  for (const id of made.outsideResults) assert.equal((await outsideResult(made.review, id)).outside!.outdated, false);
  const findings = (await findingsOf(made)).filter(({ kind }) => kind !== 'unclearName');
  assert.deepEqual(
    findings.filter(({ accepted }) => !accepted).map(({ detail }) => detail),
    corrected,
  );
  assert.notDeepEqual(findings, []);
}

for (const seed of seeds(1))
  testUpgrade(
    `seed ${seed}: the upgrade outdates no rating and reopens no correct finding, and later names move nothing`,
    { from: ['0.7.0'], timeout: 900_000 },
    async ({ daemon }) => {
      const renaming = await Renaming.of(daemon, seed);
      await renaming.takeUnchecked(
        renaming.relabel('stroke'),
        renaming.swap('death', 'cure'),
        renaming.renameArm(1, 'reviewers', 'Drug 10 mg'),
        renaming.renameArm(2, 'lead', 'Drug 20 mg'),
        work('rate and compute', (made) => made.conclude()),
        work('accept the findings', acceptAll),
      );

      await upgrade(daemon);
      await assertNothingOutdated(renaming.plain, []);
      // 0.7.0 also listed the typed results under the names that their outcomes had given up, so this is another finding.
      await assertNothingOutdated(renaming.renamed, ['Rash, 1 year (2 studies); Fatalities, 1 year (1 study)']);
      await renaming.compare();

      const steps = renaming.steps({ linesUpByOutcome: false });
      await renaming.take(...steps.splice(0, steps.length / 2));
      await activate(daemon);
      await renaming.take(...steps);
      await renaming.assertComplete();
    },
  );
