// Findings are grouped by their records, where earlier releases grouped those that read the same.
import assert from 'node:assert/strict';
import { confirm } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { ADJUSTED, ESTIMATE_QUESTIONS, estimates, study } from '../support/observational.js';
import { reviewOf } from '../support/outcome-form.js';
import { body } from '../support/screening.js';
import { withUnusableMedian } from '../support/unusable.js';
import { compatible, replace, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'a dismissal covers each part of a finding that is now divided',
  { from: ['0.8.0'] },
  async ({ daemon }) => {
    // A study whose explanation has a note, here on its covariates, now has a finding of its own.
    const withoutDesign = () => {
      const answers = study('cohort', estimates('OR', ADJUSTED))();
      delete answers['design'];
      return answers;
    };
    const review = await reviewOf(daemon, [withoutDesign, withoutDesign], ESTIMATE_QUESTIONS);
    await confirm(review, { outcomes: ['Stroke'], times: ['1 year'], measure: 'OR', subgroupQuestionId: 'design' });
    async function findings() {
      const checks: Schemas['ReviewChecks'] = await body(review.admin.get(`${review.path}/checks`));
      return checks.findings.filter(({ kind }) => kind === 'analysis');
    }
    const [{ id: findingId, studyCount }] = (await findings()) as [Schemas['ReviewFinding']];
    assert.equal(studyCount, 2);
    await body(review.admin.post(`${review.path}/checks/accept`, { findingId, reason: 'Intended' }));

    await upgrade(daemon);
    const dismissal = [findingId, 'Intended'];
    assert.deepEqual(
      (await findings()).map(({ id, accepted }) => [id, accepted?.reason]),
      [dismissal, dismissal],
    );
    await body(review.admin.post(`${review.path}/checks/reopen`, { findingId }));
    assert.deepEqual(
      (await findings()).map(({ accepted }) => accepted),
      [undefined, undefined],
    );
  },
);

testUpgrade('a dismissal of unusable numbers still holds', { from: ['0.9.0'] }, async ({ daemon }) => {
  const { made, finding } = await withUnusableMedian(daemon);
  const findingId = (await finding()).id;
  await made.post('checks/accept', { findingId, reason: 'As printed' });

  await upgrade(daemon);
  await made.renameArms(0, { Drug: 'Aspirin' });
  assert.deepEqual([(await finding()).id, (await finding()).accepted?.reason], [findingId, 'As printed']);
  await made.post('checks/reopen', { findingId });
  assert.equal((await finding()).accepted, undefined);
});

testUpgrade(
  'the release finds a dismissal of unusable numbers from before the activation',
  { from: compatible },
  async ({ daemon }) => {
    const released = daemon.released!;
    const { made, finding } = await withUnusableMedian(daemon);
    await upgrade(daemon);
    async function problems(): Promise<number> {
      const { steps }: Schemas['Overview'] = await made.get('overview?complete=true');
      return steps.find(({ kind }) => kind === 'checks')!.waiting[0]?.forYou ?? 0;
    }
    const before = await problems();
    await made.post('checks/accept', { findingId: (await finding()).id, reason: 'As printed' });
    assert.equal(await problems(), before - 1);

    await replace(daemon, released);
    assert.equal((await finding()).accepted?.reason, 'As printed');
  },
);
