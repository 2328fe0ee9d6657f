// What a fast screening page needs: claims ahead, skip notes, Maybe, one's own votes and counts, and highlighted terms.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function team(studies: number, mode: 'single' | 'dual' | 'tieBreak') {
  const review = await Review.ready(daemon, studies),
    screening = await Screening.add(review, { agreement: { mode } });
  const [ada, ben, cleo] = await Promise.all([
    review.member('reviewer'),
    review.member('reviewer'),
    review.member('reviewer'),
  ]);
  const counts = async (person: Caller) =>
    Object.values((await body(person.get(`${screening.path}/progress`))).ownScreening);
  const votes = async (person: Caller, query = '') =>
    (await body(person.get(`${screening.path}/votes?${query}`))).items.map(({ studyId }: { studyId: string }) =>
      review.studies.indexOf(studyId),
    );
  return { review, screening, ada, ben, cleo, counts, votes };
}

test('a claim ahead is passed over while other studies are free, and gives way when none is', async () => {
  const { screening, ada, ben, cleo } = await team(4, 'single');
  const claim = (person: Caller, study: string, tail = '') =>
    person.post(`${screening.path}/studies/${study}/claim${tail}`, {});
  const held = [(await screening.next(ada)).study!];
  for (let i = 0; i < 2; i++) held.push((await screening.next(ada, { ahead: true, except: held })).study!);
  assert.equal(new Set(held).size, 3);
  assert.equal(
    (await screening.next(ada, { ahead: true })).claim!.ahead,
    undefined,
    'the study on screen stays firmly claimed',
  );
  assert.equal((await body(claim(ada, held[1]!, '/heartbeat'))).claim.ahead, true);

  const free = (await screening.next(ben)).study!;
  assert.ok(!held.includes(free));
  assert.equal((await screening.next(ben, { ahead: true, except: [free] })).reason, 'allTaken');
  assert.equal((await body(claim(ada, held[1]!))).claim.ahead, undefined);
  assert.equal((await screening.next(cleo)).study, held[2]);
  assert.equal((await claim(ada, held[2]!)).json.outcome, 'AtCapacity');
  assert.equal((await screening.decide(ada, held[2]!, 'include')).json.outcome, 'AtCapacity');
  await body(screening.decide(cleo, held[2]!, 'include'));
  assert.equal((await screening.next(cleo)).reason, 'allTaken');
});

const advance = ({ path }: Screening, person: Caller, study: string, options = {}) =>
  person.post(`${path}/studies/${study}/claim/advance`, options);

test('advancing claims the shown study firmly and one more ahead, with its record, and may be sent again', async () => {
  const { review, screening, ada, ben, cleo } = await team(3, 'single');
  for (const study of review.studies) await body(ada.post(`${review.path}/studies/${study}/tags`, { name: 'pilot' }));
  const shown = (await screening.next(ada, { ahead: true })).study!;
  const { claim, nextClaim, nextStudy } = await body(advance(screening, ada, shown));
  assert.deepEqual(
    [claim.studyId, claim.ahead, nextClaim.studyId, nextClaim.ahead],
    [shown, undefined, nextStudy.id, true],
  );
  const { title, tags } = await body(ada.get(`${review.path}/studies/${nextStudy.id}?details=true`));
  assert.deepEqual([nextStudy.title, nextStudy.tags, tags.length], [title, tags, 1]);
  assert.equal((await body(advance(screening, ada, shown))).nextStudy.id, nextStudy.id);

  assert.notEqual((await screening.next(ben)).study, nextStudy.id);
  assert.equal((await body(advance(screening, ada, shown, { except: [nextStudy.id] }))).nextClaim, undefined);
  assert.equal((await screening.next(cleo)).study, nextStudy.id);
  assert.equal((await advance(screening, ada, nextStudy.id)).json.outcome, 'AtCapacity');
  assert.equal((await advance(screening, ada, review.form)).status, 404);
  await verified(review);
});

test('the shown study counts against the limit of unfinished studies', async () => {
  const review = await Review.ready(daemon, 3),
    screening = await Screening.add(review, { agreement: { mode: 'single' } }, { maxUnfinishedStudies: 1 }),
    ada = await review.member('reviewer');
  const [first, second] = review.studies as [string, string];
  assert.equal((await body(advance(screening, ada, first))).nextClaim, undefined);
  assert.equal((await advance(screening, ada, second)).json.outcome, 'Refused');
  assert.equal((await screening.next(ada)).study, first);
});

test('a skip keeps its note for its author alone, and needs no body', async () => {
  const { review, screening, ada, ben } = await team(1, 'dual'),
    skip = `${screening.path}/studies/${review.studies[0]}/skip`;
  await body(ada.post(skip, { notes: 'Ask about the dose' }));
  await body(ben.ask('POST', skip));
  assert.equal((await screening.next(ada, { includeSkipped: true })).claim!.skipNotes, 'Ask about the dose');
  assert.equal((await screening.next(ben, { includeSkipped: true })).claim!.skipNotes, undefined);
  assert.doesNotMatch((await review.admin.get(`${screening.path}/claims`)).text, /dose/);
});

test('a Maybe counts as an Include, and is marked wherever the vote is read', async () => {
  const { review, screening, ada, ben } = await team(2, 'dual'),
    [agreed, disputed] = review.studies as [string, string];
  assert.equal(
    (await screening.decide(ada, agreed, 'exclude', { unsure: true })).json.errors[0].code,
    'unsureNotAllowed',
  );
  for (const study of review.studies) await body(screening.decide(ada, study, 'include', { unsure: true }));
  await body(screening.decide(ben, agreed, 'include'));
  await body(screening.decide(ben, disputed, 'exclude'));
  assert.equal((await screening.read(review.admin, agreed)).outcome!.finalResult, 'Included');
  assert.equal((await screening.read(ada, agreed)).own!.unsure, true);
  assert.equal((await body(ada.get(`${review.path}/studies/${agreed}`))).screening[0].own.unsure, true);
  assert.deepEqual(
    (await screening.conflicts())[0]!.votes!.map(({ unsure }) => unsure),
    [true, undefined],
  );
});

test('my votes and my counts follow corrections, withdrawals, ties, merges and removals', async () => {
  const { review, screening, ada, ben, cleo, counts, votes } = await team(5, 'tieBreak');
  const [a, b, c, d, e] = review.studies as [string, string, string, string, string];
  for (const study of [a, b, c]) await body(screening.decide(ben, study, 'include'));
  assert.deepEqual([await counts(ada), await counts(ben), await votes(ada)], [[0, 5], [3, 2], []]);
  const first = await body(screening.decide(ada, a, 'include'));
  await body(screening.decide(ada, b, 'exclude'));
  const third = await body(screening.decide(ada, d, 'include', { unsure: true }));
  assert.deepEqual(
    [await counts(ada), await counts(ben), await counts(cleo)],
    [
      [3, 2],
      [3, 2],
      [0, 4],
    ],
    'only a third reviewer has the tie left',
  );
  assert.deepEqual(
    [await votes(ada, 'choice=include'), await votes(ada, 'choice=maybe'), await votes(ada, 'choice=exclude')],
    [[0], [3], [1]],
  );

  await body(screening.decide(ada, a, 'include', { baseDecision: first.decisionId, notes: 'Checked' }));
  await body(screening.withdraw(ada, d, third.decisionId));
  assert.deepEqual(
    [await votes(ada), await counts(ada)],
    [
      [0, 1],
      [2, 3],
    ],
  );
  await body(review.admin.finish(`${review.path}/studies/${a}/merge`, { body: { into: e } }));
  await body(review.admin.finish(`${review.path}/studies/${b}/remove`, { body: { reason: 'Retracted' } }));
  assert.deepEqual([await votes(ada), await counts(ada)], [[4], [1, 2]]);
  assert.equal((await body(review.admin.get(`${screening.path}/progress`))).ownScreening, undefined);
});

test('nothing is left for me while no vote can be given', async () => {
  const { review, screening, ada, counts } = await team(2, 'dual'),
    { admin } = review;
  const sibling = `${review.path}/stages/${(await body(admin.post(`${review.path}/stages`, { name: 'Again', profileId: screening.profile }))).id}`;
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  for (const stage of [screening.path, sibling]) {
    await body(admin.finish(`${stage}/complete`, { body: {} }));
    assert.deepEqual([await counts(ada), (await screening.next(ada)).reason], [[1, 0], 'stageCompleted']);
    await body(admin.post(`${stage}/reopen`, { reason: 'One is left' }));
    assert.deepEqual(await counts(ada), [1, 1]);
  }
  await body(admin.post(`${review.path}/enrolment`, { enrolled: false }));
  assert.deepEqual(await counts(ada), [1, 0]);
});

test('highlighted terms change without a publication', async () => {
  const { review, screening, ada } = await team(1, 'dual'),
    { admin } = review,
    path = `${review.path}/highlights`;
  const profile = async () => (await body(admin.get(`${review.path}/profiles/${screening.profile}`))).version,
    version = await profile();
  assert.deepEqual(await body(ada.get(path)), { version: 0, include: [], exclude: [] });
  await body(admin.post(path, { baseVersion: 0, include: ['random*'], exclude: ['mice'] }));
  assert.equal((await admin.post(path, { baseVersion: 0 })).json.outcome, 'StaleBase');
  assert.equal(
    (await admin.post(path, { baseVersion: 1, exclude: ['rats', ' '] })).json.errors[0].pointer,
    '/exclude/1',
  );
  await body(admin.post(path, { baseVersion: 1, include: ['random*', 'trial'] }));
  assert.deepEqual(
    [await body(ada.get(path)), await profile()],
    [{ version: 2, include: ['random*', 'trial'], exclude: [] }, version],
  );
});
