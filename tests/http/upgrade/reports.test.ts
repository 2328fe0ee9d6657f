import assert from 'node:assert/strict';
import { expectFlow, importCsv } from '../support/flow.js';
import { ctl } from '../support/locks.js';
import { Review } from '../support/review.js';
import { Screening, body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('the flow and the agreement cover imports and answers of a release', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon);
  await importCsv(review, 'pmid,year\n1,2020\n1,2020\n2,2020\n,2020\n', '?skipRefused=true&source=Embase');
  for (const randomised of [true, false])
    await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({ randomised })));
  await upgrade(daemon);
  const { id } = await body(review.admin.post(`${review.path}/prisma/reports`, { name: 'Upgraded' }));
  await expectFlow(
    review,
    { database_results: 5, 'database_results/Embase': 4, duplicates: 1, excluded_other: 1 },
    `?report=${id}`,
  );
  assert.equal(
    (await body(review.admin.get(`${review.path}/forms/${review.form}/agreement`))).questions[0].percentAgreement,
    '0.00',
  );
  await verified(review);
});

testUpgrade(
  'the flow of a release is corrected, and its frozen report keeps its bytes',
  { from: ['0.2.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon),
      { admin, path } = review,
      ada = await review.member('reviewer');
    await review.addStudies([{ title: 'Sound' }, { title: 'Retracted later' }]);
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    for (const study of review.studies) await body(screening.decide(ada, study, 'include'));
    await body(admin.post(`${path}/studies/${review.studies[1]}/remove`, { reason: 'Retracted' }));
    await body(admin.post(`${path}/prisma/steps`, { kind: 'metaAnalysisStudies', count: 50 }));
    assert.equal((await expectFlow(review, { excluded_other: 1, records_screened: 1 })).complete, true);
    const { id } = await body(admin.post(`${path}/prisma/reports`, { name: 'Submitted' }));
    const frozen = () =>
      Promise.all(
        ['prisma?', 'prisma.svg?', 'prisma.csv?', 'prisma/studies?count=excluded_other&'].map(
          async (route) => (await admin.get(`${path}/${route}report=${id}`)).text,
        ),
      );
    const released = await frozen();
    await body(admin.post(`${path}/enrolment`, { enrolled: false }));
    await upgrade(daemon);
    assert.equal(
      (
        await expectFlow(review, {
          excluded_other: 0,
          records_screened: 2,
          'dbr_excluded/Retracted': 1,
          new_studies: 1,
        })
      ).complete,
      false,
    );
    assert.deepEqual(await frozen(), released);
    assert.equal((await body(ada.get('/v1/projects'))).items[0].archived, true);
    await verified(review);
    assert.equal((await ctl(daemon, 'project', 'delete', review.project)).status, 0);
    await ada.refused('NotFound', 'GET', path);
  },
);
