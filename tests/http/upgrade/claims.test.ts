import assert from 'node:assert/strict';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a project of a release offers its open studies and lists unfinished work', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon, 6, { target: 1 });
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  const [completed, unfinished, ...open] = review.studies,
    answers = review.body({ randomised: false });
  await body(ada.post(`${review.session(completed)}/complete`, answers));
  await body(ada.post(`${review.session(unfinished)}/save`, answers));
  await upgrade(daemon);

  const next = () => body(ben.post(`${review.path}/stages/${review.stage}/next`, {})),
    offered = [];
  for (let study; (study = (await next()).study) !== null; offered.push(study))
    await body(ben.post(`${review.session(study)}/complete`, answers));
  assert.deepEqual(offered.sort(), open.sort());
  assert.equal((await next()).reason, 'allTaken');
  assert.equal((await body(ada.get(`${review.path}/work`))).items[0].studyId, unfinished);
  await verified(review);
});
