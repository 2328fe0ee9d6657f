import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../locks/cluster.js';
import { Daemon } from '../support/daemon.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { stop, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('the progress of a project of a release is counted without a request for it', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon, 600, { target: 1 });
  const ada = await review.member('reviewer'),
    answers = review.body({ randomised: false });
  await body(ada.post(`${review.session()}/complete`, answers));
  await upgrade(daemon);
  await body(ada.post(`${review.session(review.studies[1])}/save`, answers));
  const progress = () => body(ada.get(`${review.path}/stages/${review.stage}/progress`));
  await until('the recount', async () => (await progress()).complete);
  assert.deepEqual((await progress()).extraction, { untouched: 598, inProgress: 1, ready: 1 });
  // Progress counts the last page itself, so it is complete before the stored totals are.
  const overview = () => body(review.admin.get(`${review.path}/overview`));
  await until('the stored totals', async () => (await overview()).complete);
  const { steps } = await overview();
  assert.deepEqual(
    steps.slice(3, 5).map(({ waiting }: { waiting: unknown[] }) => waiting[0]),
    [
      { kind: 'forms', forYou: 0, forOthers: 599 },
      { kind: 'comparisons', forYou: 1, forOthers: 0 },
    ],
  );
  await verified(review);
});

test('the rollback procedure keeps progress exact: fold off, replace the daemon, fold on', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 3, { target: 1 }),
    ada = await review.member('reviewer');
  const complete = (i: number) =>
    body(ada.post(`${review.session(review.studies[i])}/complete`, review.body({ randomised: false })));
  const setFold = (fold: boolean) => body(review.admin.finish(`${review.path}/statistics`, { body: { fold } }));
  const progress = () => body(ada.get(`${review.path}/stages/${review.stage}/progress`));
  await complete(0);
  await setFold(false);
  await stop(daemon);
  await daemon.restart();
  await complete(1);
  const counted = await progress();
  assert.deepEqual([counted.foldOff, counted.extraction], [true, { untouched: 1, inProgress: 0, ready: 2 }]);
  await setFold(true);
  await until('the recount', async () => (await progress()).complete);
  const folded = await progress();
  assert.deepEqual([folded.foldOff, folded.extraction], [undefined, counted.extraction]);
  await verified(review);
});
