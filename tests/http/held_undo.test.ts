// Until an upgrade is activated, a daemon of release 0.9.0 may read the store, so no vote is cancelled.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

test('before the activation, the receipt says that the only vote stays rated', async (t) => {
  const daemon = await Daemon.start({ activation: 'hold' });
  t.after(() => daemon.done());
  const review = await Review.ready(daemon, 1);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const [ada, bea, study] = [await review.member('reviewer'), await review.member('reviewer'), review.studies[0]!];
  const { decisionId } = await body(screening.decide(bea, study, 'exclude'));
  assert.equal((await body(screening.withdraw(bea, study, decisionId))).staysRated, true);

  for (const person of [ada, bea]) await body(screening.decide(person, study, 'include'));
  const { percentAgreement } = await body(review.admin.get(`${review.path}/profiles/${screening.profile}/agreement`));
  assert.equal(percentAgreement, '0.00');
});
