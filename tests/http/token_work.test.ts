// Work that a program sent with a personal token is not reported as a reviewer's.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Browser, ORIGIN, operatorLink } from './support/browser.js';
import { Caller } from './support/caller.js';
import { askForChecks, checkAll } from './support/checking.js';
import { Daemon } from './support/daemon.js';
import { approve, choose, reconcile, taskPath } from './support/gold.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start({ 'sign-in-url': ORIGIN })));
after(() => daemon.done());

/** A member who is signed in, and her script. */
async function memberWithScript(review: Review): Promise<[Caller, Caller]> {
  const { id, token } = await Browser.signedIn(daemon, await operatorLink(daemon, { newAccount: true }));
  const person = Object.assign(new Caller(daemon), { id, token });
  await body(review.admin.post(`${review.path}/members`, { investigatorId: id, roles: ['reviewer', 'reconciler'] }));
  const request = { name: 'Script', readOnly: false, expiresInDays: 1, projectId: review.project };
  const personal = await body(person.post('/v1/me/tokens', request));
  return [person, Object.assign(new Caller(daemon), { id, token: personal.token })];
}

const section = async (review: Review, id: string) => textOf(await manuscriptOf(review), id);

test('a vote by a token is in no count of reviewers and in no kappa, and shows only once the record is decided', async () => {
  const review = await Review.blinded(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await review.addStudies([{ title: 'A' }, { title: 'B' }]);
  const [first, second] = review.studies as [string, string];
  const [ada, script] = await memberWithScript(review);
  const ben = await review.member('reviewer');
  await body(screening.decide(script, first, 'include'));
  assert.doesNotMatch(await section(review, 'selection'), /token/);
  const agreement = () => body(review.admin.get(`${review.path}/profiles/${screening.profile}/agreement`));
  assert.equal((await agreement()).tokenVotes, undefined);

  await body(screening.decide(ben, first, 'include'));
  assert.match(await section(review, 'selection'), /personal token \(n = 1\)\. Say who or what did that work/);
  assert.doesNotMatch(await section(review, 'selection'), /two reviewers|kappa|no decision is final|On some/);

  for (const person of [ada, ben]) await body(screening.decide(person, second, 'include'));
  assert.match(await section(review, 'selection'), /by two reviewers \(1 \w+\).*token \(n = 1\).*independently \(1 /);
  const { items, tokenVotes } = await agreement();
  assert.deepEqual([items, tokenVotes], [2, 1]);
});

test('an adjudication by a token is not called a person’s', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await review.addStudies([{ title: 'A' }]);
  const [, script] = await memberWithScript(review);
  for (const vote of ['include', 'exclude'])
    await body(screening.decide(await review.member('reviewer'), review.studies[0]!, vote));
  const conflict = await body(script.get(`${review.path}/studies/${review.studies[0]}/profiles/${screening.profile}`));
  await body(screening.adjudicate(script, conflict, 'include'));
  assert.match(await section(review, 'selection'), /by two reviewers.*token \(n = 1\)/);
  assert.doesNotMatch(await section(review, 'selection'), /by a person/);
});

test('answers that a token saved stay marked when their author completes them', async () => {
  const review = await Review.ready(daemon, 1, { target: 2 });
  const [ada, script] = await memberWithScript(review);
  const { versionId } = await body(script.post(`${review.session()}/save`, review.body({ randomised: false })));
  await body(ada.post(`${review.session()}/complete`, review.body({}, { baseVersion: versionId })));
  const ben = await review.member('reviewer');
  await body(ben.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  assert.match(await section(review, 'collection'), /sent answers with a personal token \(n = 1\)/);
  assert.doesNotMatch(await section(review, 'collection'), /two reviewers|independently|no usable answers/);
});

test('final answers that a token sent are not called a person’s', async () => {
  const review = await Review.ready(daemon, 1, { target: 2 });
  const [, script] = await memberWithScript(review);
  for (const randomised of [true, false]) {
    const reviewer = await review.member('reviewer');
    await body(reviewer.post(`${review.session()}/complete`, review.body({ randomised })));
  }
  await reconcile(script, taskPath(review), choose({ randomised: false }));
  assert.match(await section(review, 'collection'), /two reviewers.*sent answers with a personal token \(n = 1\)/s);
  assert.doesNotMatch(await section(review, 'collection'), /settled|resolved/);
  const { text } = await review.admin.get(`${review.path}/exports/methods.txt`);
  assert.match(text, /Data were extracted by two reviewers \(1 study\)/);
});

test('a token confirms no answers, in a draft or in final answers', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const [person, script] = await memberWithScript(review);
  await askForChecks(review);
  await body(
    (await review.member('reviewer')).post(`${review.session()}/complete`, review.body({ randomised: false })),
  );
  const path = `${taskPath(review)}/task`;
  const { request } = await checkAll(script, taskPath(review));
  const { inputEtag: _, baseGold: __, ...draft } = request;
  assert.match((await script.refused('Refused', 'PUT', `${path}/draft`, { body: draft })).detail, /personal token/);
  assert.match(
    (await script.refused('Refused', 'POST', `${path}/complete`, { body: request })).detail,
    /personal token/,
  );
  await body(person.post(`${path}/complete`, request));
  assert.match(await section(review, 'collection'), /another checked every answer/);
});

test('a change request is marked by how its author sent it, and not by its approval', async () => {
  for (const isByToken of [false, true]) {
    const review = await Review.create(daemon);
    const screening = await Screening.add(review, { agreement: { mode: 'single' } });
    await review.addStudies([{ title: 'A' }]);
    const studyId = review.studies[0]!;
    const [ada, script] = await memberWithScript(review);
    const { decisionId } = await body(screening.decide(ada, studyId, 'include'));
    await body(review.admin.finish(`${screening.path}/complete`, { body: {} }));
    const change = { decide: { profileVersion: 1, decision: 'exclude', baseDecision: decisionId } };
    const request = { studyId, reason: 'Not randomised', change };
    const { id } = await body((isByToken ? script : ada).post(`${screening.path}/change-requests`, request));
    await body(review.admin.post(`${review.path}/change-requests/${id}/approve`, {}));
    assert.equal((await section(review, 'selection')).includes('personal token (n = 1)'), isByToken);
  }
});
