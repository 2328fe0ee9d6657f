// What this build stores survives edits through the previous release.
import assert from 'node:assert/strict';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { compatible, replace, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('the kind of question survives edits through the release', { from: compatible }, async ({ daemon }) => {
  const released = daemon.released;
  await upgrade(daemon);
  const review = await Review.ready(daemon, 1);
  const path = `${review.path}/protocol`;
  const state = (baseVersion: number, statements: object) => body(review.admin.post(path, { baseVersion, statements }));
  const scope = { kind: 'association', subjects: 'animals' };
  await state(0, scope);
  const reviewer = await review.member('reviewer');
  await body(reviewer.post(`${review.session()}/save`, review.body({ participants: 1 })));

  await replace(daemon, released);
  await state(1, { funding: 'None' });
  await state(2, { funding: 'A grant' });

  await upgrade(daemon);
  assert.deepEqual((await body(review.admin.get(path))).statements, { ...scope, funding: 'A grant' });
  await state(3, { ...scope, funding: 'Two grants' });
  const { statements, amendments } = await body(review.admin.get(path));
  assert.deepEqual([statements, amendments], [{ ...scope, funding: 'Two grants' }, []]);
  await state(4, { ...scope, subjects: 'people', funding: 'Two grants' });
  const changed = await body(review.admin.get(path));
  assert.equal(changed.amendments[0].summary, "The review's kind of subjects was changed.");
  await verified(review);
});
