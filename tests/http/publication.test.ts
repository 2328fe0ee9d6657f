// Later versions of forms and profiles, and which questions forms share.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { edit, posted, read, republish, settled, summary } from './support/publishing.js';
import { questions, Review } from './support/review.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

type Question = Schemas['QuestionInput'];
const text = (id: string, label = id): Question => ({ id, label, kind: 'text' });
const options = (...ids: string[]) => ids.map((id) => ({ id, label: id }));
const faults = (problem: any) => problem.errors.map((error: any) => `${error.pointer} ${error.code}`);

test('a draft is validated, guarded against other edits, and compared with versions', async () => {
  const review = await Review.create(daemon),
    { admin } = review;
  await review.addForm({ target: 1 }, [text('a'), text('b'), text('c')]);
  const form = `${review.path}/forms/${review.form}`,
    next = [text('c'), { ...text('a', 'A'), required: true }, text('d')];
  await admin.refused('ValidationFailed', 'POST', `${form}/draft`, {
    body: { baseVersion: 3, questions: [text('a'), text('a')] },
  });
  await posted(admin, `${form}/draft`, { baseVersion: 3, questions: next, dryRun: true });
  assert.deepEqual((await admin.get(`${form}/changes`)).json.items, []);
  await republish(review, next);
  await admin.refused('StaleBase', 'POST', `${form}/draft`, { body: { baseVersion: 3, questions: next } });
  const { json } = await admin.get(`${form}/changes?to=2`);
  assert.deepEqual([json.from, json.reordered], [1, true]);
  assert.deepEqual(
    json.items.map((item: any) => [item.questionId, item.kind, item.members]),
    [
      ['a', 'changed', ['label', 'required']],
      ['d', 'added', undefined],
      ['b', 'removed', undefined],
    ],
  );
  await admin.refused('NotFound', 'GET', `${form}/changes?from=3`);
});

test('a preview holds until work changes state; the policy covers late Saves, and can be revised', async () => {
  const review = await Review.ready(daemon, 2, { target: 1 }),
    { admin } = review,
    ada = await review.member('reviewer');
  const form = `${review.path}/forms/${review.form}`,
    second = review.session(review.studies[1]);
  const done = await posted(ada, `${review.session()}/complete`, review.body({ randomised: false }));
  await edit(review, [...questions, text('funding')]);
  const publication = ({ baseVersion, previewDigest }: any) => ({
    baseVersion,
    previewDigest,
    policy: { completed: 'needsUpdating', incomplete: 'needsUpdating' },
  });
  const early = (await posted(admin, `${form}/previews`)).result;
  let saved = await posted(ada, `${second}/save`, review.body({ randomised: false }));
  await admin.refused('PreviewDigestChanged', 'POST', `${form}/publications`, { body: publication(early) });
  const preview = (await posted(admin, `${form}/previews`)).result;
  assert.deepEqual(preview.impact, { completed: 1, incomplete: 1, drafts: 0 });
  saved = await posted(ada, `${second}/save`, review.body({ participants: 3 }, { baseVersion: saved.versionId }));
  assert.equal((await posted(admin, `${form}/publications`, publication(preview))).formVersion, 2);
  assert.deepEqual((await settled(review)).result, { changed: 2, deferred: 0, impact: preview.impact });
  const impact = `/operations/${(await settled(review)).id}/impact?limit=1`;
  const [event] = (await admin.get(`${review.path}/definition-events`)).json.items;
  assert.deepEqual([event.previewDigest, event.impact], [preview.previewDigest, preview.impact]);
  const standings = async () => [
    (await summary(review, 0)).members[0].standing,
    (await summary(review, 1)).members[0].standing,
  ];
  assert.deepEqual(await standings(), ['needsUpdating', 'needsUpdating']);
  assert.equal((await ada.get(review.session())).json.formVersion, 1);

  await posted(ada, `${second}/complete`, review.body({}, { baseVersion: saved.versionId }));
  const upgraded = await posted(ada, `${review.session()}/upgrade`, {
    stage: review.stage,
    baseVersion: done.versionId,
    draft: null,
    formVersion: 2,
  });
  await posted(
    ada,
    `${review.session()}/complete`,
    review.body({ funding: 'None' }, { formVersion: 2, baseVersion: upgraded.versionId }),
  );
  assert.deepEqual(await standings(), ['qualifying', 'needsUpdating']);
  const revision = { publishedVersion: 2, baseGeneration: 1, policy: { completed: 'keepCounted' } };
  await posted(admin, `${form}/policy`, revision);
  await admin.refused('StaleBase', 'POST', `${form}/policy`, { body: revision });
  assert.deepEqual(await standings(), ['qualifying', 'pinnedOlderCounted']);
  assert.deepEqual(
    (await read(review, '/definition-events')).items.map((event: any) => event.policy.completed),
    ['keepCounted', 'needsUpdating'],
  );
  const page = await read(review, impact),
    manifest = [...page.items, ...(await read(review, `${impact}&cursor=${page.next}`)).items];
  assert.deepEqual(
    review.studies.map((study) => manifest.find((item) => item.studyId === study).work),
    ['completed', 'incomplete'].map((kind) => [{ kind, reviewerId: ada.id, onVersion: 1 }]),
  );
  assert.equal((await admin.get(`${form}/exports/answers.csv`)).text.trim().split('\n').length, 3);
  await verified(review);
});

test('a mapped option is offered as the current answer, and the saved one stays until it is accepted', async () => {
  const review = await Review.ready(daemon),
    ada = await review.member('reviewer');
  const asked = (...ids: string[]): Question[] => [
    { ...text('one'), kind: 'choice', options: options(...ids) },
    { ...text('many'), kind: 'multichoice', options: options(...ids) },
  ];
  Object.assign(review, await review.addForm({ target: 1 }, asked('a', 'b')));
  const done = await posted(ada, `${review.session()}/complete`, review.body({ one: 'a', many: ['a', 'b'] }));
  const wrong = [
    { questionId: 'x', from: 'a', to: 'b' },
    { questionId: 'one', from: 'b', to: 'b' },
    { questionId: 'one', from: 'a', to: 'z' },
  ];
  const body = { baseVersion: await edit(review, asked('b')), optionMappings: wrong };
  assert.deepEqual(
    faults(
      await review.admin.refused('ValidationFailed', 'POST', `${review.path}/forms/${review.form}/publications`, {
        body,
      }),
    ),
    [
      '/optionMappings/0/questionId unknownQuestion',
      '/optionMappings/1/from optionNotRemoved',
      '/optionMappings/2/to unknownOption',
    ],
  );
  await republish(review, asked('b'), {
    optionMappings: ['one', 'many'].map((questionId) => ({ questionId, from: 'a', to: 'b' })),
  });
  const { answers } = (await ada.get(review.session())).json;
  assert.deepEqual(
    Object.fromEntries(answers.map((answer: any) => [answer.question, [answer.value, answer.current.value]])),
    { one: ['a', 'b'], many: [['a', 'b'], ['b']] },
  );
  const bases = (receipt: any) => ({ stage: review.stage, baseVersion: receipt.versionId, draft: null });
  const upgraded = await posted(ada, `${review.session()}/upgrade`, { ...bases(done), formVersion: 2 });
  const fixed = await posted(ada, `${review.session()}/fix`, {
    ...bases(upgraded),
    answers: answers.map((answer: any) => ({ question: answer.question, revision: answer.current.revision })),
  });
  await posted(ada, `${review.session()}/complete`, { ...bases(fixed), formVersion: 2, answers: [] });
  await verified(review);
});

test('questions with one id share an answer only when they are the same question, whatever is edited later', async () => {
  const review = await Review.ready(daemon),
    ada = await review.member('reviewer');
  const add = async (question: Question) => {
    const { form, stage } = await review.addForm({ target: 1 }, [question]),
      session = review.session(undefined, form);
    const get = async () => (await ada.get(session)).json;
    const send = async (verb: string, body: object) =>
      posted(ada, `${session}/${verb}`, { stage, baseVersion: (await get()).versionId ?? null, draft: null, ...body });
    return {
      form,
      send,
      answer: async () => (await get()).answers[0],
      save: (value: string, baseRevision = null, formVersion = 1) =>
        send('complete', { formVersion, answers: [{ question: '1.1', value, baseRevision }] }),
    };
  };
  const rob = await add(text('1.1', 'Random allocation?')),
    robins = await add(text('1.1', 'Confounding?')),
    twin = await add(text('1.1', 'Confounding?'));
  await rob.save('yes');
  await robins.save('no');
  await republish(review, [text('other')], {}, twin.form);
  const { sharedQuestions } = await republish(review, [text('1.1', 'Random allocation?')], {}, twin.form);
  assert.deepEqual(sharedQuestions, [{ questionId: '1.1', formId: robins.form }]);
  await twin.save('unclear', (await robins.answer()).revision, 3);
  await robins.send('fix', { answers: [{ question: '1.1', revision: (await robins.answer()).current.revision }] });
  assert.equal((await robins.answer()).value, 'unclear');
  await twin.send('save', { formVersion: 3, answers: [], withdrawn: [{ question: '1.1' }] });
  assert.equal((await robins.answer()).outdated, true);
  assert.deepEqual([(await rob.answer()).value, (await rob.answer()).outdated === true], ['yes', false]);
  assert.match(String((await verified(review))['warnings']), /^question 1.1 differs[^,]*$/);
  const { form } = await add({ ...text('remarks', 'Notes'), shared: true });
  assert.deepEqual((await posted(review.admin, `${review.path}/forms/${form}/previews`)).result.sharedQuestions, [
    { questionId: 'remarks', formId: review.form },
  ]);
});

test('a profile publication re-evaluates outcomes under its agreement mode and policy', async () => {
  const review = await Review.ready(daemon),
    { admin } = review,
    ada = await review.member('reviewer');
  const { id } = await posted(admin, `${review.path}/profiles`, {
    name: 'P',
    definition: { agreement: { mode: 'dual' } },
  });
  const profile = `${review.path}/profiles/${id}`,
    stage = await posted(admin, `${review.path}/stages`, { name: 'S', profileId: id });
  await posted(admin, `${profile}/publications`, { baseVersion: 1 });
  await posted(admin, `${profile}/draft`, { baseVersion: 2, definition: { agreement: { mode: 'single' } } });
  const { baseVersion, previewDigest } = (await posted(admin, `${profile}/previews`)).result;
  await posted(ada, `${review.path}/stages/${stage.id}/studies/${review.studies[0]}/decision`, {
    decision: 'include',
    profileVersion: 1,
  });
  await admin.refused('PreviewDigestChanged', 'POST', `${profile}/publications`, {
    body: { baseVersion, previewDigest },
  });
  await posted(admin, `${profile}/publications`, { baseVersion, policy: { completed: 'notCounted' } });
  assert.equal((await settled(review)).result.impact.completed, 1);
  const outcome = async () => {
    const seen = await read(review, `/studies/${review.studies[0]}/profiles/${id}`);
    return [seen.outcome.finalResult, seen.updating];
  };
  assert.deepEqual(await outcome(), ['Pending', false]);
  await posted(admin, `${profile}/policy`, {
    publishedVersion: 2,
    baseGeneration: 1,
    policy: { completed: 'keepCounted' },
  });
  assert.deepEqual(await outcome(), ['Included', false]);
  await verified(review);
});

test('a session that is not counted keeps its slot, and a higher cap lets another reviewer in', async () => {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, [text('a')]);
  await review.addStudies([{ title: 'Zinc for colds' }]);
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const complete = `${review.session(review.studies[0])}/complete`;
  await posted(ada, complete, review.body({ a: 'first' }));
  await republish(review, [text('a'), text('b')], { policy: { completed: 'notCounted' } });
  const request = review.body({ a: 'second' }, { formVersion: 2 });
  await ben.refused('AtCapacity', 'POST', complete, { body: request });

  const stage = `${review.path}/stages/${review.stage}`;
  const { settingsVersion } = await read(review, `/stages/${review.stage}`);
  await review.admin.finish(`${stage}/settings`, {
    body: { baseVersion: settingsVersion, capacity: { target: 1, cap: 2 } },
  });
  assert.equal((await posted(ben, `${stage}/next`, {})).study, review.studies[0]);
  await posted(ben, complete, request);
  assert.equal((await summary(review)).ready, true);
  await verified(review);
});
