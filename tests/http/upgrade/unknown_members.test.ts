// What this build stores survives edits through the previous release.
import assert from 'node:assert/strict';
import { historyOf } from '../support/protocol.js';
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

  await replace(daemon, released);
  await state(1, { funding: 'None' });
  await state(2, { funding: 'A grant' });

  await upgrade(daemon);
  assert.deepEqual((await body(review.admin.get(path))).statements, { ...scope, funding: 'A grant' });
  await state(3, { ...scope, funding: 'Two grants' });
  assert.deepEqual((await body(review.admin.get(path))).statements, { ...scope, funding: 'Two grants' });
  await state(4, { ...scope, subjects: 'people', funding: 'Two grants' });
  assert.deepEqual(
    (await historyOf(review)).changes.filter(({ kind }) => kind === 'question').map(({ summary }) => summary),
    ["The review's kind of question and kind of subjects were stated.", "The review's kind of subjects was changed."],
  );
  await verified(review);
});
