import assert from 'node:assert/strict';
import { until } from '../locks/cluster.js';
import { expectFlow } from '../support/flow.js';
import { republishProfile } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { Screening, body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'a voided adjudication, a tie and a moved reason are corrected, and a frozen report is not',
  { from: ['0.2.0'] },
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 3),
      { admin, path } = review,
      [adjudicated, tied, excluded] = review.studies as [string, string, string];
    const design = { id: 'design', label: 'Design' },
      people = { id: 'people', label: 'People' };
    const screening = await Screening.add(review, { agreement: { mode: 'dual' }, exclusionReasons: [design, people] });
    const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')],
      query = `?eligibility=${screening.profile}`;
    for (const study of review.studies) await body(screening.decide(ada, study, 'exclude', { reason: 'design' }));
    for (const study of [adjudicated, tied]) await body(screening.decide(ben, study, 'include'));
    await body(screening.decide(ben, excluded, 'exclude', { reason: 'people' }));
    await body(screening.adjudicate(admin, await screening.read(admin, adjudicated), 'include'));
    // As the console of that release reworded a reason: under a new id.
    await republishProfile(review, screening.profile, {
      agreement: { mode: 'tieBreak' },
      exclusionReasons: [{ id: 'reason-2-1', label: 'Wrong design' }, people],
    });
    await expectFlow(review, { new_studies: 0, 'dbr_excluded/People': 1 }, query);
    assert.deepEqual(await screening.conflicts(), []);
    const { id } = await body(admin.post(`${path}/prisma/reports${query}`, { name: 'Submitted' }));
    const frozen = () =>
      Promise.all(
        ['', '.csv', '.svg'].map(async (type) => (await admin.get(`${path}/prisma${type}?report=${id}`)).text),
      );
    const before = await frozen();

    await upgrade(daemon);
    await expectFlow(review, { new_studies: 1, 'dbr_excluded/Design': 1 }, query);
    await verified(review);
    await until('the job to store the outcomes', async () => (await screening.conflicts()).length > 0);
    assert.deepEqual(
      (await screening.conflicts()).map((conflict) => conflict.studyId),
      [tied],
    );
    const { outcome, updating } = await screening.read(admin, adjudicated);
    assert.deepEqual([outcome?.finalResult, updating], ['Included', false]);
    assert.deepEqual((await body(admin.get(`${screening.path}/progress`))).screening, {
      untouched: 0,
      pending: 0,
      conflict: 1,
      included: 1,
      excluded: 1,
    });
    assert.equal((await screening.next(await review.member('reviewer'), {})).study, tied);
    assert.deepEqual(await frozen(), before);
    await verified(review);
  },
);
