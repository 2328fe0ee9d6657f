// The project's list of tags treats a merged study's tags as those of its primary.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { merge } from './support/merging.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

test('a blinded lead gets a merged study’s shared tag once she has voted on the primary', async (t) => {
  const daemon = await Daemon.start();
  t.after(() => daemon.done());
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'A trial' }, { title: 'The same trial' }]);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const [ada, lead] = [await review.member('reviewer'), await review.member('admin', 'reviewer')];
  const [duplicate, primary] = review.studies as [string, string];
  const names = async (path: string) =>
    ((await body(lead.get(`${review.path}${path}/tags`))).tags ?? []).map((tag: { name: string }) => tag.name);
  await body(screening.decide(ada, duplicate, 'exclude'));
  await body(ada.post(`${review.path}/studies/${duplicate}/tags`, { name: 'Rats', shared: true }));
  await merge(review, duplicate, primary);
  assert.deepEqual([await names(''), await names(`/studies/${primary}`)], [[], []]);

  await body(screening.decide(lead, primary, 'include'));
  assert.deepEqual([await names(''), await names(`/studies/${primary}`)], [['Rats'], ['Rats']]);
});
