// Release 0.9.0 inferred amendments from when the work began.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import type { Daemon } from '../support/daemon.js';
import { manuscriptOf, textOf } from '../support/manuscript.js';
import { confirmAmendments, historyOf, markProtocol, protocolOf } from '../support/protocol.js';
import { republishProfile } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { body, Screening } from '../support/screening.js';
import { replace, since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const DUAL = { agreement: { mode: 'dual' } } as const;
const from = since('0.9.0');

const section = async (review: Review) => textOf(await manuscriptOf(review), 'amendments');

/** The criteria went from "Adults" to "Children" after a vote, although the authors had stated that nothing was amended. */
async function amended(daemon: Daemon) {
  const review = await Review.ready(daemon, 1);
  const post = (path: string, request: object) => review.admin.post(`${review.path}/${path}`, request);
  const screening = await Screening.add(review, { ...DUAL, criteria: 'Adults' });
  const change = (criteria: string) => republishProfile(review, screening.profile, { ...DUAL, criteria });
  await body(post('protocol', { baseVersion: 0, statements: { noAmendments: true } }));
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  await change('Children');
  assert.match(await section(review), /lists the amendments/);
  return { review, post, change };
}

testUpgrade('an amendment that nobody explained never turns into “no amendments”', { from }, async ({ daemon }) => {
  const { review } = await amended(daemon);
  const [inferred] = (await protocolOf(review)).amendments;
  await upgrade(daemon);
  assert.equal(await section(review), '[Confirm that the protocol was not amended: its history shows changes.]');
  const { changes } = await historyOf(review);
  assert.deepEqual(changes.at(-1), inferred);

  await activate(daemon);
  assert.deepEqual((await markProtocol(review, changes.at(-2)!.at)).amendments, [inferred]);
  await markProtocol(review);
  assert.match(await section(review), /^\[Confirm/);
  await confirmAmendments(review);
  assert.equal(await section(review), 'We made no amendments to the plan of the review.');
  await verified(review);
});

testUpgrade('explained amendments, those since a version and its bytes stay', { from }, async ({ daemon }) => {
  const { review, post, change } = await amended(daemon);
  const amendmentId = (await protocolOf(review)).amendments[0]!.id;
  await body(post('protocol/reasons', { amendmentId, baseVersion: 0, reason: 'Too few trials' }));
  const version = await body(post('versions', { name: 'Published' }));
  await change('Infants');
  const read = async () => [
    (await protocolOf(review)).amendments,
    (await review.admin.get(`${review.path}/versions/${version.id}/content`)).text,
    await section(review),
  ];
  const before = await read();
  assert.equal(before[0]!.length, 2);
  await upgrade(daemon);
  assert.deepEqual(await read(), before);
  await verified(review);
});

testUpgrade('the mark waits for the activation, so going back works', { from }, async ({ daemon }) => {
  const released = daemon.released;
  const { review, post } = await amended(daemon);
  const before = await protocolOf(review);
  await upgrade(daemon);
  assert.equal((await post('protocol/mark', { baseVersion: 0 })).json.reason, 'notActivated');
  assert.equal(
    (await post('protocol/confirmation', { baseVersion: 0, historyStamp: '1' })).json.reason,
    'notActivated',
  );
  await replace(daemon, released);
  assert.deepEqual(await protocolOf(review), before);
});
