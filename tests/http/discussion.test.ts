// A study's discussion: who reads a message, its notices and marks, and what becomes of it when the study changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { ctl } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { merge, split } from './support/merging.js';
import { settled } from './support/publishing.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function team() {
  const review = await Review.readyBlinded(daemon, 2);
  const { admin, path } = review;
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await settled(review);
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const [study, other] = review.studies as [string, string];
  const at = (id: string) => `${path}/studies/${id}/discussion`;
  const send = (person: Caller, text: string, more = {}, id = study) =>
    person.post(at(id), { stageId: screening.stage, text, ...more });
  const read = (person: Caller, id = study): Promise<Schemas['DiscussionView']> => body(person.get(at(id)));
  return {
    ...{ review, admin, path, screening, ada, ben, study, other, send, read },
    write: async (...request: Parameters<typeof send>): Promise<string> => (await body(send(...request))).messageId,
    remove: (person: Caller, messageId: string) => person.post(`${at(study)}/remove`, { messageId }),
    texts: async (person: Caller, id = study) => (await read(person, id)).messages.map(({ text }) => text),
    vote: (person: Caller, id = study, more = {}) => body(screening.decide(person, id, 'include', more)),
    complete: (person: Caller, baseVersion = null) =>
      body(person.post(`${review.session(study)}/complete`, review.body({ randomised: true }, { baseVersion }))),
    notices: async (person: Caller): Promise<Schemas['NoticeView'][]> =>
      (await body(person.get(`${path}/inbox`))).items.filter((notice: Schemas['NoticeView']) => notice.discussion),
  };
}

test('a message shows after the reader has voted, and only her later vote is informed', async () => {
  const { screening, admin, ada, ben, study, write, texts, vote } = await team();
  const classOf = async (person: Caller) => (await screening.read(person, study)).own?.exposureClass;
  const text = '<b>Randomised</b>, =SUM(A1)\nsee p. 3';
  await write(ben, text);
  assert.deepEqual([await texts(ben), await texts(ada), await texts(admin)], [[text], [], []]);
  const { decisionId } = await vote(ada);
  assert.deepEqual(await texts(ada), [text]);
  assert.equal(await classOf(ada), 'independent');
  await vote(ada, study, { baseDecision: decisionId, notes: 'Ben is right' });
  assert.equal(await classOf(ada), 'informed');
  await vote(ben);
  assert.equal(await classOf(ben), 'independent');
  assert.deepEqual(await texts(admin), [text]);
});

test('a message on the extraction waits for the form, and a correction after it is informed', async () => {
  const { review, ada, ben, study, write, texts, vote, complete } = await team();
  const classOf = async () => (await body(ada.get(review.session(study)))).exposureClass;
  await write(ben, 'I read 40', { stageId: review.stage });
  await vote(ada);
  assert.deepEqual(await texts(ada), []);
  const { versionId } = await complete(ada);
  assert.deepEqual([await texts(ada), await classOf()], [['I read 40'], 'independent']);
  await body(
    ada.post(`${review.session(study)}/complete`, review.body({ participants: 40 }, { baseVersion: versionId })),
  );
  assert.equal(await classOf(), 'informed');
});

test('only readers get a notice, which has no text and is resolved by a removal', async () => {
  const { review, admin, ada, ben, study, write, remove, read, vote, notices } = await team();
  const [cy, reconciler] = [await review.member('reviewer'), await review.member('reconciler')];
  await vote(ada);
  const message = await write(ben, 'A pilot');
  await until('the notice', async () => (await notices(ada)).length === 1);
  const [notice] = await notices(reconciler);
  assert.deepEqual([notice?.subjectId, notice?.studyId], [message, study]);
  assert.equal(notice?.message, 'A colleague wrote in the discussion of a study');
  assert.deepEqual([await notices(ben), await notices(cy), await notices(admin)], [[], [], []]);

  assert.equal((await remove(ada, message)).json.reason, 'permission');
  assert.equal((await remove(admin, message)).status, 404, 'it is hidden from her');
  await body(remove(ben, message));
  await body(remove(ben, message));
  const [removed] = (await read(ada)).messages;
  assert.deepEqual([removed?.removed, removed?.text], [true, undefined]);
  assert.equal((await notices(ada))[0]?.resolved, true);
});

test('a refusal names its cause, and a hidden contact is like none', async () => {
  const { review, ada, ben, send, write } = await team();
  const errorOf = async (...request: Parameters<typeof send>) => (await send(...request)).json.errors[0].code;
  const contactId = await write(ben, 'Which dose?', { kind: 'contact' });
  assert.equal(await errorOf(ada, ' \n'), 'empty');
  assert.equal(await errorOf(ada, 'Hello', { stageId: newKey() }), 'noStageToDiscuss');
  assert.equal(await errorOf(ada, '5 mg', { kind: 'reply', contactId }), 'unknownContact');
  assert.equal(await errorOf(ben, '5 mg', { kind: 'reply', contactId, stageId: review.stage }), 'unknownContact');
  assert.equal(await errorOf(ben, '5 mg', { contactId }), 'unknownContact');
  assert.equal((await send(ada, 'x'.repeat(4001))).status, 400);
  assert.equal((await send(ada, 'Hello', {}, newKey())).status, 404);
  assert.equal((await send(await review.member('observer'), 'Hello')).json.reason, 'permission');
  for (let n = 1; n < 100; n++) await write(ben, `Message ${n}`);
  assert.match((await send(ben, 'One more')).json.detail, /The limit is 100 messages of one person/);
  await write(ada, 'Mine still fits');
});

test('the methods count the studies whose authors were asked, once their step is settled', async () => {
  const { review, ada, ben, study, other, write, remove, vote } = await team();
  const sentence = async () => /We contacted[^.]*\./.exec(textOf(await manuscriptOf(review)))?.[0];
  const contactId = await write(ben, 'Which dose?', { kind: 'contact' });
  await write(ben, 'A reminder', { kind: 'contact' });
  await write(ben, 'Is it published?', { kind: 'contact' }, other);
  assert.equal(await sentence(), undefined);
  for (const id of [study, other]) for (const person of [ada, ben]) await vote(person, id);
  assert.equal(await sentence(), 'We contacted the authors of 2 studies, and had a reply for none.');
  const reply = await write(ada, '5 mg', { kind: 'reply', contactId });
  assert.equal(await sentence(), 'We contacted the authors of 2 studies, and had a reply for 1 study.');
  await body(remove(review.admin, reply));
  await merge(review, other, study);
  assert.equal(await sentence(), 'We contacted the authors of 1 study, and had a reply for none.');
});

test('only a message that the methods count moves the cut of an export', async () => {
  const { admin, path, ada, ben, study, other, write, vote } = await team();
  const cut = async () => (await admin.get(`${path}/exports/methods.txt`)).headers.get('as-of');
  for (const person of [ada, ben]) await vote(person);
  const first = await cut();
  await write(ben, 'Which dose?', { kind: 'contact' }, study);
  const counted = await cut();
  assert.ok(counted! > first!);
  await write(ben, 'Is it published?', { kind: 'contact' }, other);
  for (let n = 0; n < 20; n++) await write(ben, `Message ${n}`, {}, other);
  assert.equal(await cut(), counted);
});

test('messages follow a merge and a split, pass the integrity check, and travel in a dump', async () => {
  const { review, ada, ben, study, other, write, texts } = await team();
  await write(ben, 'On the duplicate', {}, other);
  await write(ben, 'On the first');
  await merge(review, other, study);
  assert.deepEqual(await texts(ben), ['On the duplicate', 'On the first']);
  await split(review, other);
  assert.deepEqual([await texts(ben), await texts(ben, other)], [['On the first'], ['On the duplicate']]);
  ctl(['verify', '--control', daemon.control, '--project', review.project]);
  const file = dump(review);
  assert.match(ctl(['person', 'mentions', file, 'duplicate']), /^studyMessage .* text +On the duplicate$/m);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual([await texts(ben), await texts(ada)], [['On the first'], []]);
  ctl(['verify', '--control', daemon.control, '--project', review.project]);
});

test('an erased author keeps her message and loses her name', async () => {
  const { ada, ben, write, read, vote } = await team();
  await body(ben.ask('PUT', '/v1/me', { body: { name: 'Ben Okri' } }));
  await write(ben, 'A pilot');
  await vote(ada);
  assert.equal((await read(ada)).messages[0]?.authorName, 'Ben Okri');
  ctl(['person', 'erase', '--control', daemon.control, ben.id]);
  const [message] = (await read(ada)).messages;
  assert.deepEqual([message?.authorName, message?.text], [undefined, 'A pilot']);
});

test('a query is listed for its raiser and for those who may answer it', async () => {
  const { review, admin, ada, ben, study, read, complete } = await team();
  await complete(ada);
  await complete(ben);
  const { answers } = await reconcile(admin, taskPath(review, study), choose({}));
  await body(ada.post(`${taskPath(review, study)}/queries`, { revision: answers[0]!.revision, message: 'Sure?' }));
  const queries = async (person: Caller) => (await read(person)).queries.map(({ own, query }) => [own, query.message]);
  assert.deepEqual(await queries(ada), [[true, 'Sure?']]);
  assert.deepEqual(await queries(admin), [[false, 'Sure?']]);
  assert.deepEqual(await queries(ben), []);
});

test('a change request is listed for its requester and for administrators', async () => {
  const { screening, admin, ada, ben, study, read, vote } = await team();
  const { decisionId } = await vote(ben);
  await vote(ada);
  await body(admin.finish(`${screening.path}/complete`, { body: { force: true } }));
  const change = { decide: { profileVersion: 1, decision: 'exclude', baseDecision: decisionId } };
  await body(ben.post(`${screening.path}/change-requests`, { studyId: study, reason: 'Misread', change }));
  const reasons = async (person: Caller) => (await read(person)).changeRequests.map(({ reason }) => reason);
  assert.deepEqual([await reasons(ben), await reasons(admin), await reasons(ada)], [['Misread'], ['Misread'], []]);
});
