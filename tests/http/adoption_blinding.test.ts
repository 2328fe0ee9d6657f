// A load does not compare a file with work that is hidden from the person who sends it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { askForAdditions } from './support/additions.js';
import { External } from './support/adoption.js';
import type { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Ben has entered 40 participants. The lead is a reviewer too. */
async function setUp() {
  const review = await Review.readyBlinded(daemon);
  const { admin, path } = review;
  await body(admin.post(`${path}/members`, { investigatorId: admin.id, roles: ['admin', 'reviewer'] }));
  const ben = await review.member('reviewer');
  const complete = (person: Caller, answers = {}, more = {}) =>
    body(person.post(`${review.session()}/complete`, review.body(answers, more)));
  const saved = await complete(ben, { randomised: true, participants: 40 });
  const external = await External.ofForm(review);
  const load = (person: Caller, heading: string, cell: string, ...more: string[]) =>
    external.load([`studyId,${heading}`, `${review.studies[0]},${cell}`], `reviewer=${person.id}`, ...more);
  const guess = async (person: Caller, heading: string, cell: string) =>
    (await load(person, heading, cell, 'dryRun=true')).refusals?.[0]?.code;
  return { review, admin, ben, saved, external, complete, load, guess };
}

test('a right and a wrong guess are refused alike, until the lead has handed in her own form', async () => {
  const { review, admin, ben, complete, guess } = await setUp();
  const guesses = async () => [await guess(ben, 'participants', '40'), await guess(ben, 'participants', '41')];
  assert.deepEqual(await guesses(), ['hiddenWork', 'hiddenWork']);
  assert.equal(await guess(admin, 'participants', '41'), undefined, 'her own answers');
  assert.equal(await guess(await review.member('reviewer'), 'participants', '41'), undefined, 'a new reviewer’s');
  await complete(admin, { randomised: true });
  assert.deepEqual(await guesses(), [undefined, 'existingWork']);
});

test('a real load is refused too, and so is the cutover if the work was saved since', async () => {
  const { review, admin, ben, external, load } = await setUp();
  assert.equal((await load(ben, 'dose', '5')).refusals![0]!.code, 'hiddenWork');
  const cleo = await review.member('reviewer');
  assert.equal((await load(cleo, 'dose', '5')).changed, 1);
  await body(cleo.post(`${review.session()}/save`, review.body({ randomised: true })));
  const { status, problems } = await external.adopt();
  assert.deepEqual([status, problems!.map(({ code }) => code)], ['refused', ['hiddenWork']]);
  await body(admin.post(`${review.path}/disclosures`, { stage: review.stage }));
  assert.equal((await external.adopt()).status, 'succeeded');
});

test('a lead who owes additions may load her colleague’s, unless he has answered them', async () => {
  const { review, admin, ben, saved, complete, guess } = await setUp();
  await complete(admin, { randomised: true });
  await askForAdditions(review);
  assert.equal(await guess(ben, 'country', 'Chile'), undefined);
  await complete(ben, { country: 'Peru' }, { formVersion: 2, baseVersion: saved.versionId });
  assert.equal(await guess(ben, 'country', 'Chile'), 'hiddenWork');
});

test('a blinded administrator does not learn what a colleague’s load found', async () => {
  const { review, admin, ben, external, load } = await setUp();
  const dee = await review.member('admin');
  await body(admin.post(`${review.path}/disclosures`, { wholeProject: true }));
  const tried = await load(ben, 'participants', '41', 'dryRun=true');
  const refused = await load(ben, 'participants', '41');
  assert.equal(refused.refusals![0]!.code, 'existingWork');
  const loaded = await load(ben, 'dose', '5');
  const adoption = await external.adopt();
  const seen = async ({ id }: { id: string }) => (await dee.get(`${review.path}/operations/${id}`)).json;
  assert.deepEqual([(await seen(tried)).reason, (await seen(refused)).reason], ['blinded', 'blinded']);
  assert.equal((await dee.get(`${review.path}/bulk-updates/${refused.id}/rows`)).json.reason, 'blinded');
  const { changed, omissions } = (await seen(loaded)).result.bulkUpdate;
  assert.deepEqual([changed, omissions, (await seen(adoption)).result.adoption], [1, undefined, undefined]);
});
