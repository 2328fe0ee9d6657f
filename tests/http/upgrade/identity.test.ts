import assert from 'node:assert/strict';
import { until } from '../locks/cluster.js';
import { Caller, newKey } from '../support/caller.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a person joins a project of a release and finds its studies', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon),
    ada = new Caller(daemon),
    secret = newKey();
  await review.addStudies(Array.from({ length: 250 }, (_, i) => ({ title: `Aspirin ${i}`, doi: `10.1/x${i}` })));
  await upgrade(daemon);
  await body(review.admin.post(`${review.path}/invitations`, { secret, roles: ['reviewer'] }));
  await body(ada.post(`${review.path}/join`, { secret }));
  const search = (query: string) => body(ada.get(`${review.path}/search?limit=500&q=${query}`));
  assert.equal((await search('10.1/x7')).items[0].title, 'Aspirin 7');
  await until('the index', async () => !(await search('aspirin')).indexing);
  assert.equal((await search('aspirin')).items.length, 250);
  await verified(review);
});
