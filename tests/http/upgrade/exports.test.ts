import assert from 'node:assert/strict';
import { archive } from '../support/archive.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, withRetractedColumn } from '../support/upgrade.js';

testUpgrade('an as-of export repeats an export of a release', { timeout: 120_000 }, async ({ daemon }) => {
  const review = await Review.ready(daemon, 2),
    person = await review.member('reviewer');
  const path = `${review.path}/forms/${review.form}/exports/answers.csv`;
  const { versionId, stamp } = await body(
    person.post(`${review.session()}/complete`, review.body({ randomised: false })),
  );
  const earlier = await review.admin.get(path);
  await body(person.post(`${review.session()}/complete`, review.body({ participants: 7 }, { baseVersion: versionId })));
  await upgrade(daemon);
  assert.equal((await review.admin.get(`${path}?asOf=${stamp}`)).text, withRetractedColumn(earlier.text));
  assert.deepEqual((await archive(review)).cells('answers.csv', 'participants'), ['7']);
});
