// An archived project is read-only and loses nothing.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { ctl } from './support/locks.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { Tab } from './support/tab.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

test('an archived project refuses changes and keeps drafts until it is unarchived', async () => {
  const review = await Review.ready(daemon, 2),
    { admin } = review,
    ada = await review.member('reviewer');
  const tab = new Tab(review, ada, review.studies[1]!),
    save = `${review.session()}/save`,
    answers = review.body({ participants: 1 });
  const snapshot = () => Promise.all(['studies', 'ownership'].map((list) => body(admin.get(`${review.path}/${list}`))));
  await tab.put({ participants: 7 });
  const earlier = await snapshot();

  assert.equal((await ctl(daemon, 'project', 'archive', '--project', review.project)).status, 0);
  assert.equal((await body(ada.get(review.path))).archived, true);
  const newcomer = await review.member('reviewer');
  for (const person of [ada, newcomer])
    assert.equal((await person.refused('Refused', 'POST', save, { body: answers }))['reason'], 'enrolment');
  assert.equal((await tab.refused('Refused', { participants: 8 }))['reason'], 'enrolment');
  assert.equal(
    (await admin.refused('Refused', 'POST', `${review.path}/name`, { body: { name: 'New' } }))['reason'],
    'enrolment',
  );
  assert.deepEqual(await snapshot(), earlier);

  assert.equal((await ctl(daemon, 'project', 'unarchive', '--project', review.project)).status, 0);
  assert.deepEqual(await tab.typed(), { participants: 7 });
  assert.equal((await newcomer.post(save, answers)).status, 200);
});

test('an administrator of an archived project can export, revoke a member and unarchive', async () => {
  const review = await Review.ready(daemon),
    { admin } = review,
    ada = await review.member('reviewer');
  await body(admin.post(`${review.path}/enrolment`, { enrolled: false }));
  assert.equal((await admin.get(`${review.path}/exports/references.csv`)).status, 200);
  await body(admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  await ada.refused('NotFound', 'GET', review.path);
  await body(admin.post(`${review.path}/enrolment`, { enrolled: true }));
  assert.equal((await admin.post(`${review.path}/name`, { name: 'New' })).status, 200);
});
