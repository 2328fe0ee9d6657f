import assert from 'node:assert/strict';
import { expectFlow, importCsv } from '../support/flow.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('the flow and the agreement cover imports and answers of a release', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon);
  await importCsv(review, 'pmid,year\n1,2020\n1,2020\n2,2020\n,2020\n', '?skipRefused=true&source=Embase');
  for (const randomised of [true, false]) await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({ randomised })));
  await upgrade(daemon);
  const { id } = await body(review.admin.post(`${review.path}/prisma/reports`, { name: 'Upgraded' }));
  await expectFlow(review, { database_results: 5, 'database_results/Embase': 4, duplicates: 1, excluded_other: 1 }, `?report=${id}`);
  assert.equal((await body(review.admin.get(`${review.path}/forms/${review.form}/agreement`))).questions[0].percentAgreement, '0.00');
  await verified(review);
});
