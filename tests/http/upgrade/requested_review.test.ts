// Release 0.9.0 did not record when a review was requested, and its exports ignored the request.
import assert from 'node:assert/strict';
import type { Caller } from '../support/caller.js';
import { start, taskPath } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('an open request for a third review hides the first two', { from: ['0.9.0'] }, async ({ daemon }) => {
  const review = await Review.readyBlinded(daemon);
  const { admin: lead, path } = review;
  await body(lead.post(`${path}/blinding`, { blinding: 'strict' }));
  await body(lead.post(`${path}/members`, { investigatorId: lead.id, roles: ['admin', 'reviewer'] }));
  const complete = (person: Caller, remarks: string) =>
    body(person.post(`${review.session()}/complete`, review.body({ randomised: true, remarks })));
  for (const remarks of ['Secret', 'Other']) await complete(await review.member('reviewer'), remarks);
  const rita = await review.member('reconciler');
  const { generation } = (await start(rita, taskPath(review))).bases;
  await body(rita.post(`${taskPath(review)}/task/request-review`, { generation, reviewerId: lead.id }));
  const answers = `${path}/forms/${review.form}/exports/answers.csv`;
  const leaked = await lead.get(answers);
  const shows = async (query = '') => (await lead.get(answers + query)).text.includes('Secret');
  assert.match(leaked.text, /Secret/);

  await upgrade(daemon);
  assert.equal(await shows(), false);
  await complete(lead, 'Third');
  assert.equal(await shows(), true);
  assert.equal(await shows(`?asOf=${leaked.headers.get('as-of')}`), false);
  await verified(review);
});
