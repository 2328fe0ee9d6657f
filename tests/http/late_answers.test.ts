// An answer to what a form gained later is independent only if its author could never read a colleague's.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { posted, read, republish, settled } from './support/publishing.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Answers = Record<string, string>;
const text = (id: string, required = false): Schemas['QuestionInput'] => ({ id, label: id, kind: 'text', required });
const FIRST = [text('design', true), text('country')];
const SECOND = [...FIRST, text('funder')];
const KEEP = { completed: 'keepCounted', askAdditions: false };
const ASK = { completed: 'keepCounted', askAdditions: true };
const PARTNER: Schemas['Role'][] = ['reviewer', 'reconciler'];

/** One study with final answers from Ada and Ben. */
async function finished({ roles = PARTNER, ofBen = {} as Answers } = {}) {
  const review = await Review.create(daemon);
  const { admin, path } = review;
  const [ada, ben] = [await review.member(...roles), await review.member('reviewer')];
  await review.addForm({ target: 2 }, FIRST);
  await body(admin.post(`${path}/forms/${review.form}/consensus`, { consensus: true }));
  await review.addStudies([{ title: 'A trial' }]);
  await body(ada.post(`${review.session()}/complete`, review.body({ design: 'Parallel' })));
  await body(ben.post(`${review.session()}/complete`, review.body({ design: 'Parallel', ...ofBen })));
  const finalise = (answers: Answers, person = admin) => reconcile(person, taskPath(review), choose(answers));
  await finalise(ofBen);

  async function answer(person: Caller, answers: Answers, action = 'complete') {
    const { versionId: baseVersion } = await body(person.get(review.session()));
    const { publishedVersion: formVersion } = await read(review, `/forms/${review.form}`);
    await body(person.post(`${review.session()}/${action}`, review.body(answers, { formVersion, baseVersion })));
  }
  async function setPolicy(policy: object) {
    const { policyGeneration: baseGeneration } = await read(review, `/forms/${review.form}`);
    await posted(admin, `${path}/forms/${review.form}/policy`, { publishedVersion: 2, baseGeneration, policy });
    await settled(review);
  }
  /** What the methods say once the answers are final. */
  async function reported() {
    await finalise({});
    await verified(review);
    const { text: methods } = await admin.get(`${path}/exports/methods.txt`);
    const phrases = {
      independent: 'The reviewers worked independently',
      unknown: "whether a reviewer had seen a colleague's answers",
      informed: "access to a colleague's answers before finishing",
    };
    return Object.entries(phrases).flatMap(([name, phrase]) => (methods.includes(phrase) ? [name] : []));
  }
  return {
    ...{ review, ada, ben, answer, finalise, setPolicy, reported },
    publish: (policy: object, questions = SECOND) => republish(review, questions, { policy }),
    setRoles: (given: Schemas['Role'][]) =>
      body(admin.post(`${path}/members`, { investigatorId: ada.id, roles: given })),
    write: (person: Caller) =>
      body(
        person.post(`${path}/studies/${review.studies[0]}/discussion`, { stageId: review.stage, text: 'A charity' }),
      ),
  };
}

const FUNDER = { funder: 'A charity' };

test('additions that were asked for from the start are independent', async () => {
  const { ada, ben, answer, publish, write, reported } = await finished();
  await write(ben);
  await publish(ASK);
  await answer(ben, FUNDER);
  await write(ben);
  await answer(ada, FUNDER);
  assert.deepEqual(await reported(), ['independent']);
});

test('Ada finalises Ben’s answer to a new question, and is then asked for it', async () => {
  const { review, ada, ben, answer, publish, finalise, setPolicy, reported } = await finished();
  await publish(KEEP);
  await answer(ben, FUNDER);
  await finalise(FUNDER, ada);
  await setPolicy(ASK);
  await answer(ada, FUNDER);
  // The final answers in force do not rest on her late answer yet.
  const { text: methods } = await review.admin.get(`${review.path}/exports/methods.txt`);
  assert.match(methods, /worked independently.*\(funder\)\. For 1 study, it was extracted by one reviewer alone/);
  assert.deepEqual(await reported(), ['unknown']);
});

test('a plain reviewer can read the final answers, but not a colleague’s', async () => {
  for (const isFinal of [true, false]) {
    const { ada, ben, answer, publish, finalise, setPolicy, reported } = await finished({ roles: ['reviewer'] });
    await publish(KEEP);
    await answer(ben, FUNDER);
    if (isFinal) await finalise(FUNDER);
    await setPolicy(ASK);
    await answer(ada, FUNDER);
    assert.deepEqual(await reported(), [isFinal ? 'unknown' : 'independent']);
  }
});

test('she could read his answer while nobody was asked, whether she is asked afterwards or not', async () => {
  for (const isAsked of [true, false]) {
    const { ada, ben, answer, publish, setPolicy, reported } = await finished();
    await publish(KEEP);
    await answer(ben, FUNDER);
    if (isAsked) await setPolicy(ASK);
    await answer(ada, FUNDER, 'save');
    await answer(ada, {});
    assert.deepEqual(await reported(), ['unknown']);
  }
});

test('a pause in the request shows his answer, unless it ends before he answers', async () => {
  for (const isAnswered of [true, false]) {
    const { ada, ben, answer, publish, setPolicy, reported } = await finished();
    await publish(ASK);
    if (isAnswered) await answer(ben, FUNDER);
    await setPolicy(KEEP);
    await setPolicy(ASK);
    if (!isAnswered) await answer(ben, FUNDER);
    await answer(ada, FUNDER);
    assert.deepEqual(await reported(), [isAnswered ? 'unknown' : 'independent']);
  }
});

test('a later version that asks does not hide what an earlier one added', async () => {
  const { ada, ben, answer, publish, reported } = await finished();
  await publish(KEEP);
  await answer(ben, FUNDER);
  await publish(ASK, [...SECOND, text('setting')]);
  await answer(ben, {});
  await answer(ada, FUNDER);
  assert.deepEqual(await reported(), ['unknown']);
});

test('his answer to a question that was removed before her turn is a source when it comes back', async () => {
  for (const isBack of [true, false]) {
    const review = await Review.create(daemon);
    const [ada, ben] = [await review.member(...PARTNER), await review.member('reviewer')];
    await review.addForm({ target: 2 }, SECOND);
    await review.addStudies([{ title: 'A trial' }]);
    const complete = (person: Caller, answers: Answers, more = {}) =>
      body(person.post(`${review.session()}/complete`, review.body(answers, more)));
    const ofBen = await complete(ben, { design: 'Parallel', ...FUNDER });
    await republish(review, FIRST, { policy: KEEP });
    const ofAda = await complete(ada, { design: 'Parallel' }, { formVersion: 2 });
    await republish(review, isBack ? SECOND : [...FIRST, text('setting')], { policy: ASK });
    const { status } = await ada.get(`${review.path}/sessions/${ofBen.sessionId}`);

    const added = isBack ? FUNDER : { setting: 'Clinic' };
    await complete(ada, added, { formVersion: 3, baseVersion: ofAda.versionId });
    await complete(ben, isBack ? {} : added, { formVersion: 3, baseVersion: ofBen.versionId });
    await reconcile(review.admin, taskPath(review), choose({}));
    const { text: methods } = await review.admin.get(`${review.path}/exports/methods.txt`);
    const isIndependent = methods.includes('The reviewers worked independently');
    assert.deepEqual({ status, isIndependent }, { status: isBack ? 409 : 200, isIndependent: !isBack });
  }
});

test('a spell as a mere reconciler shows his additions', async () => {
  const { ada, ben, answer, publish, setRoles, reported } = await finished();
  await publish(ASK);
  await answer(ben, FUNDER);
  await setRoles(['reconciler']);
  await setRoles(PARTNER);
  await answer(ada, FUNDER);
  assert.deepEqual(await reported(), ['unknown']);
});

test('asking to see his additions between her Save and her Complete makes them informed', async () => {
  const { review, ada, ben, answer, publish, reported } = await finished();
  await publish(ASK);
  await answer(ben, FUNDER);
  await answer(ada, {}, 'save');
  await body(ada.post(`${review.path}/disclosures`, { stage: review.stage }));
  await answer(ada, FUNDER);
  assert.deepEqual(await reported(), ['informed']);
});

test('a question that becomes required was readable if he had answered it', async () => {
  const country = { country: 'Peru' };
  for (const wasAnswered of [true, false]) {
    const { ada, ben, answer, publish, reported } = await finished({ ofBen: wasAnswered ? country : {} });
    await publish(ASK, [text('design', true), text('country', true)]);
    await answer(ada, country);
    await answer(ben, wasAnswered ? {} : country);
    assert.deepEqual(await reported(), [wasAnswered ? 'unknown' : 'independent']);
  }
});

test('his message about the new version could be read until she was asked', async () => {
  const { ada, ben, answer, publish, setPolicy, write, reported } = await finished({ roles: ['reviewer'] });
  await publish(KEEP);
  await write(ben);
  await setPolicy(ASK);
  await answer(ada, FUNDER);
  await answer(ben, FUNDER);
  assert.deepEqual(await reported(), ['unknown']);
});

test('completing again on a version that adds nothing changes nothing', async () => {
  const { ada, ben, answer, publish, reported } = await finished();
  await publish(KEEP, [{ ...text('design', true), label: 'Design of the trial' }, text('country')]);
  await answer(ben, { country: 'Peru' });
  await answer(ada, { country: 'Peru' });
  assert.deepEqual(await reported(), ['independent']);
});

test('another form that shares the new question can have shown his answer', async () => {
  const { review, ada, ben, answer, publish, reported } = await finished();
  const { form, stage } = await review.addForm({ target: 1 }, [text('funder')]);
  await settled(review);
  await body(ben.post(`${review.session(undefined, form)}/complete`, review.body(FUNDER, { stage })));
  await publish(ASK, [...FIRST, text('funder')]);
  await answer(ada, FUNDER);
  await answer(ben, FUNDER);
  assert.deepEqual(await reported(), ['unknown']);
});

test('a reviewer who could read the final answers is not independent after the lead has withdrawn her form', async () => {
  const { review, ada, answer } = await finished({ roles: ['reviewer'] });
  const { sessionId, versionId: baseVersion } = await body(ada.get(review.session()));
  const session = `${review.path}/sessions/${sessionId}`;
  await body(review.admin.post(`${taskPath(review)}/reviewers/${ada.id}/release`, { baseVersion }));
  await answer(ada, {});
  assert.equal((await body(review.admin.get(session))).exposureClass, 'unknown');
});
