// What the methods say about votes of Maybe.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

for (const [unsureIsConflict, rule] of [
  [false, 'even if nobody voted Include'],
  [true, 'but Maybes alone needed a further decision'],
] as const)
  test(`once a decided record has a Maybe, the methods say that it counted, ${rule}`, async () => {
    const review = await Review.create(daemon);
    const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
    await review.addStudies([{ title: 'Sure' }, { title: 'Unsure' }]);
    const [sure, unsure] = review.studies as [string, string];
    const screening = await Screening.add(review, { agreement: { mode: 'dual', unsureIsConflict } });
    const said = async () => textOf(await manuscriptOf(review), 'selection').match(/[^.]*Maybe[^.]*\./g);
    for (const person of [ada, ben]) await body(screening.decide(person, sure, 'include'));
    await body(screening.decide(ada, unsure, 'include', { unsure: true }));
    assert.equal(await said(), null);
    await body(screening.decide(ben, unsure, 'include'));
    assert.deepEqual(await said(), [` A vote of Maybe counted as a vote to include, ${rule}.`]);
  });
