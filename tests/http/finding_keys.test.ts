// A dismissal covers only the problem that was dismissed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { reviewOf } from './support/outcome-form.js';
import { analyse } from './support/outside.js';
import { study } from './support/pooling.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

test('the dismissal of one missing arm does not cover another', async () => {
  const names = ['High', 'Low', 'Middle', 'Placebo'];
  const onlyHigh = study({ outcome: 'Death', format: 'events', direction: 'lower' }, '12 weeks', names, 1, (ids) =>
    [ids[0]!, ids[3]!].map((id, at) => ({ events: 5 + at, participants: 50, resultArm: [id] })),
  );
  const review = await reviewOf(daemon, [onlyHigh]);
  const id = await analyse(review, names);
  async function findingWith(missing: string) {
    const { sorting } = await body(review.admin.get(`${review.path}/analyses`));
    const { version, definition } = (await pooled(review, id)).analysis;
    sorting.arms = names.map((arm, at) => ({ arm, interventionId: arm === missing ? 'i0' : `i${at}` }));
    await body(review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: version, definition, sorting }));
    const { findings }: Schemas['ReviewChecks'] = await body(review.admin.get(`${review.path}/checks`));
    return findings.find(({ cause }) => cause === 'missingArms')!;
  }
  const { id: findingId, key } = await findingWith('Low');
  await body(review.admin.post(`${review.path}/checks/accept`, { findingId, key, reason: 'It was stopped early' }));
  assert.equal((await findingWith('Middle')).accepted, undefined);
  assert.equal((await findingWith('Low')).accepted?.reason, 'It was stopped early');
});
