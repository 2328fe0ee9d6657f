// A project of release 0.1.0 takes a second publication and keeps the answers its forms already share.
import assert from 'node:assert/strict';
import { posted, republish, summary } from '../support/publishing.js';
import { questions, Review } from '../support/review.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('an old form is published again, and its stage completed', { from: ['0.1.0'] }, async ({ daemon }) => {
  const review = await Review.ready(daemon),
    ada = await review.member('reviewer');
  const other = await review.addForm({ target: 1 }, [{ id: 'randomised', label: 'Confounding?', kind: 'boolean' }]);
  const done = await posted(ada, `${review.session()}/complete`, review.body({ randomised: false }));
  await upgrade(daemon);
  const receipt = await republish(review, questions.slice(0, 1), { policy: { completed: 'needsUpdating' } });
  assert.deepEqual(receipt.sharedQuestions, [{ questionId: 'randomised', formId: other.form }]);
  assert.equal((await summary(review)).qualifying, 0);
  const answers = [{ question: 'randomised', value: true, baseRevision: done.answers[0].revision }];
  await posted(
    ada,
    `${review.session()}/complete`,
    review.body({}, { answers, formVersion: 2, baseVersion: done.versionId }),
  );
  assert.equal((await posted(review.admin, `${review.path}/stages/${review.stage}/complete`, {})).status, 'succeeded');
  assert.match(String((await verified(review))['warnings']), /question randomised differs/);
});
