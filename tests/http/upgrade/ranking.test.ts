import assert from 'node:assert/strict';
import { idle } from '../support/adoption.js';
import { expectFlow } from '../support/flow.js';
import { closeScreening, ranked, screenNext } from '../support/ranking.js';
import { Review } from '../support/review.js';
import { Screening, body } from '../support/screening.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'a stage of a release is ranked by its votes, which are no evidence for stopping',
  { from: since('0.2.0') },
  async ({ daemon }) => {
    const review = await Review.create(daemon, 'Trials'),
      { admin } = review,
      ada = await review.member('reviewer');
    await review.addStudies(
      Array.from({ length: 12 }, (_, i) => ({ title: i === 0 || i === 11 ? `Stroke n${i}` : `Knee n${i}` })),
    );
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    for (const [i, study] of review.studies.slice(0, 4).entries())
      await body(screening.decide(ada, study, i === 0 ? 'include' : 'exclude'));

    await upgrade(daemon);
    await body(admin.finish(`${screening.path}/settings`, { body: { baseVersion: 1, order: 'priority' } }));
    const { state, records, labels, notDrawn, stopping } = await ranked(screening);
    assert.deepEqual([state, records, labels, notDrawn, stopping!.p], ['trained', 12, 4, 4, '1']);
    assert.equal(await screenNext(screening, ada, () => true), review.studies[11]);
    await idle(review);
    await closeScreening(screening, { baseVersion: 2, force: true });
    await expectFlow(review, { excluded_automatic: 7, records_screened: 5, dbr_awaiting_screening: 0 });
    const progress = await body(admin.get(`${screening.path}/progress`));
    assert.deepEqual([progress.studies, progress.setAside], [5, 7]);
    assert.match(
      (await admin.get(`${review.path}/exports/methods.txt`)).text,
      /\(n = 1 of 5\).*after 5 of 12 records.*\(n = 7\) were set aside\.\n/,
    );
    await verified(review);
  },
);

testUpgrade(
  'a stop that set a skipped study aside no longer claims its recall',
  { from: ['0.3.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon, 'Trials'),
      ada = await review.member('reviewer');
    await review.addStudies([0, 1, 2].map((i) => ({ title: `Stroke n${i}` })));
    const screening = await Screening.add(review, { agreement: { mode: 'single' } }, { order: 'priority' });
    await body(ada.post(`${screening.path}/studies/${review.studies[0]}/skip`, {}));
    for (const study of review.studies.slice(1)) await body(screening.decide(ada, study, 'include'));
    await ranked(screening);
    await closeScreening(screening, { baseVersion: 1, recallTarget: '0.5' });
    await ranked(screening);

    await upgrade(daemon);
    const { closure, methods } = await ranked(screening);
    assert.deepEqual([closure!.targetMet, closure!.unsupported], [true, true]);
    assert.match(methods!, /^Screening stopped after 2 of 3 records\. .*no longer shows a recall of 50%/);
    await verified(review);
  },
);
