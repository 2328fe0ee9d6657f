// Studies that await a second vote come first, in an order that no verdict affects.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { offeredTo, offerSecondVotesFirst } from './support/second_votes.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function setUp(count: number, mode: Schemas['Agreement']['mode'] = 'dual') {
  const review = await Review.create(daemon, 'Second votes');
  await review.addStudies(Array.from({ length: count }, (_, i) => ({ title: `Study n${i}` })));
  const screening = await Screening.add(review, { agreement: { mode } });
  const [ada, ben, cy] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('reviewer'),
  ];
  async function vote(person: Caller, studies: string[], decision = 'exclude') {
    for (const study of studies) await body(screening.decide(person, study, decision));
  }
  async function take(person: Caller, times: number) {
    const taken: string[] = [];
    while (taken.length < times) {
      taken.push((await screening.next(person)).study!);
      await vote(person, taken.slice(-1));
    }
    return taken.sort();
  }
  async function listed(person: Caller) {
    const path = `${review.path}/studies?stage=${screening.stage}&vote=second`;
    const page = await until('the index', () => body(person.get(path)).then((read) => !read.indexing && read));
    return page.items.map(({ id }: Schemas['StudyView']) => id).sort();
  }
  return { review, screening, studies: review.studies, ada, ben, cy, vote, take, listed };
}

test('each reviewer gets the first votes of colleagues before new studies, however many are her own', async () => {
  const { screening, studies, ada, ben, vote, take } = await setUp(200);
  await vote(ada, studies.slice(0, 5));
  await offerSecondVotesFirst(screening, ben);
  await until('the earlier votes', async () =>
    (await offeredTo(screening, ben, 5)).every((study) => studies.indexOf(study) < 5),
  );
  await vote(ada, studies.slice(5, 45));
  await vote(ben, studies.slice(45, 48), 'include');
  assert.deepEqual(await take(ada, 3), studies.slice(45, 48).sort());
  assert.deepEqual(await take(ben, 45), studies.slice(0, 45).sort());
  assert.ok(studies.slice(48).includes((await take(ben, 1))[0]!));
});

test('skipped studies are passed over, and a withdrawn vote awaits no second', async () => {
  const { screening, studies, ada, ben, vote, take, listed } = await setUp(100);
  await offerSecondVotesFirst(screening, ben);
  await vote(ada, studies.slice(0, 22));
  for (const study of studies.slice(2, 22)) await body(ben.post(`${screening.path}/studies/${study}/skip`, {}));
  const { decisionId } = await body(screening.decide(ada, studies[22]!, 'include'));
  await body(screening.withdraw(ada, studies[22]!, decisionId));
  assert.deepEqual(await take(ben, 2), studies.slice(0, 2).sort());
  assert.deepEqual(await listed(ben), studies.slice(2, 22).sort());
  assert.deepEqual(await listed(ada), []);
});

test('a tie that awaits its third vote is not listed, because that would reveal the disagreement', async () => {
  const { studies, ada, ben, cy, vote, listed } = await setUp(3, 'tieBreak');
  await vote(ada, studies.slice(0, 2), 'include');
  await vote(ben, studies.slice(0, 1));
  assert.deepEqual(await listed(cy), [studies[1]]);
});

test('the setting is off by default, can be cleared, and needs screening', async () => {
  const { review, screening, ben } = await setUp(1);
  const { admin } = review;
  const setting = async () => (await body(admin.get(screening.path))).secondVotesFirst;
  assert.equal(await setting(), undefined);
  await offerSecondVotesFirst(screening, ben);
  assert.equal(await setting(), true);
  await body(admin.finish(`${screening.path}/settings`, { body: { baseVersion: 2, clear: ['secondVotesFirst'] } }));
  assert.equal(await setting(), undefined);
  const { id } = await body(admin.post(`${review.path}/stages`, { name: 'Nothing to screen' }));
  await admin.refused('ValidationFailed', 'POST', `${review.path}/stages/${id}/settings`, {
    body: { baseVersion: 1, secondVotesFirst: true },
  });
});

test('the order stays when every first vote is reversed', async () => {
  const { screening, studies, ada, ben, cy, vote } = await setUp(30);
  await offerSecondVotesFirst(screening, cy);
  const votes = studies
    .slice(0, 12)
    .map((study, at) => ({ study, person: at < 6 ? ada : ben, includes: at % 2 === 0 }));
  for (const { study, person, includes } of votes) await vote(person, [study], includes ? 'include' : 'exclude');
  const order = await offeredTo(screening, cy, 12);
  for (const { study, person, includes } of votes) {
    const baseDecision = (await screening.read(person, study)).own!.id;
    await body(screening.decide(person, study, includes ? 'exclude' : 'include', { baseDecision }));
  }
  assert.deepEqual(order.toSorted(), studies.slice(0, 12).sort());
  assert.deepEqual(await offeredTo(screening, cy, 12), order);
});
