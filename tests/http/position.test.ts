// Every reader agrees on a study's position when a review changes course.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Caller, Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const single = { agreement: { mode: 'single' as const } },
  dual = { agreement: { mode: 'dual' as const } };
const noWork = { items: [], next: null, claims: [] };

test('work on a study that is excluded two stages earlier is dormant, and returns with the study', async () => {
  const chain = await Chain.ready(daemon, 2, 'single', { maxUnfinishedStudies: 1 }),
    { review, ada, ben } = chain;
  const [study, other] = review.studies as [string, string];
  await chain.include(study);
  await chain.extract(ada, study, 'save');
  assert.equal((await chain.next(ben)).study, study);
  assert.equal((await chain.next(ada)).reason, 'limitReached');
  assert.equal((await chain.readiness()).blockerCount, 2);

  await chain.screen(study, 'exclude');
  assert.deepEqual([(await chain.next(ada)).reason, (await chain.next(ben)).reason], ['poolEmpty', 'poolEmpty']);
  await ben.refused('StepLocked', 'POST', `${review.session(study)}/save`, { body: review.body({}) });
  assert.deepEqual([await chain.work(ada), await chain.work(ben)], [noWork, noWork]);
  assert.deepEqual((await body(review.admin.get(`${chain.extraction}/claims`))).items, []);
  assert.deepEqual(await chain.readiness(), {
    status: 'Active',
    ready: true,
    belowTarget: 0,
    unopened: 0,
    arrivals: 0,
    blockerCount: 0,
    blockers: [],
  });
  const { studies, reviewers } = await chain.progress();
  assert.deepEqual([studies, reviewers], [0, []]);
  assert.deepEqual(
    (await body(review.admin.post(`${chain.fullText.path}/batches`, { planVersion: 0, count: 5 }))).studies,
    [],
  );
  await body(review.admin.post(`${chain.fullText.path}/batches`, { planVersion: 1, all: true }));
  await chain.include(other);
  assert.equal((await chain.next(ada)).study, other);
  await verified(review);

  await chain.screen(study, 'include');
  assert.deepEqual(
    (await chain.work(ada)).items.map((item) => item.studyId),
    [study],
  );
  assert.deepEqual((await chain.progress()).extraction, { untouched: 1, inProgress: 1, ready: 0 });
  const history = await body(review.admin.get(`${chain.extraction}/studies/${study}/pool-history`));
  assert.deepEqual(
    history.items.slice(-3).map((entry: Schemas['PoolHistoryEntry']) => entry.inPool),
    [true, false, true],
  );
  await verified(review);
});

test('a change of the chain above a stage refills its pool and recounts it', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ben } = chain,
    study = review.studies[0]!;
  await chain.include(study);
  await chain.screen(study, 'exclude');
  assert.equal((await chain.next(ben)).reason, 'poolEmpty');
  await body(
    review.admin.finish(`${chain.fullText.path}/settings`, { body: { baseVersion: 1, clear: ['requiresInclude'] } }),
  );
  assert.equal((await chain.next(ben)).study, study);
  assert.equal((await chain.progress()).studies, 1);
  await verified(review);
});

test('a dormant conflict is unlisted, and a dormant draft does not block removal', async () => {
  const chain = await Chain.ready(daemon, 2, 'dual'),
    { review, fullText, ben } = chain;
  const [drafted, disputed] = review.studies as [string, string];
  for (const [study, vote] of [
    [drafted, 'include'],
    [disputed, 'exclude'],
  ] as const) {
    await chain.include(study);
    await body(fullText.decide(ben, study, vote));
  }
  await chain.screen(disputed, 'exclude');
  assert.deepEqual([await fullText.conflicts(), (await chain.readiness(fullText.path)).ready], [[], true]);
  await chain.screen(disputed, 'include');
  assert.deepEqual(
    (await fullText.conflicts()).map((conflict) => conflict.studyId),
    [disputed],
  );

  await new Tab(review, ben).put({ participants: 2 });
  const remove = () => review.admin.post(`${review.path}/studies/${drafted}/remove`, { reason: 'Retracted' });
  assert.equal((await remove()).problem.outcome, 'StudyBusy');
  await chain.screen(drafted, 'exclude');
  await body(remove());
  await verified(review);
});

test('a study that was not retrieved is not handed out, and takes no vote until it is marked retrieved', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, fullText, ada, ben } = chain,
    study = review.studies[0]!;
  const path = `${review.path}/studies/${study}`;
  await chain.screen(study, 'include');
  assert.equal((await fullText.next(ben)).study, study);
  await body(ben.post(`${path}/retrieval`, { status: 'notRetrieved' }));
  assert.deepEqual([(await fullText.next(ben)).reason, await chain.work(ben)], ['poolEmpty', noWork]);
  assert.deepEqual(
    [(await chain.progress(fullText.path)).studies, (await chain.readiness(fullText.path)).belowTarget],
    [0, 0],
  );
  for (const verdict of ['exclude', 'include'])
    assert.match((await fullText.decide(ada, study, verdict)).problem.detail!, /not retrieved/);
  await body(ada.post(`${path}/retrieval`, { status: 'retrieved', baseStatus: 'notRetrieved' }));
  await body(fullText.decide(ada, study, 'include'));
  assert.equal((await chain.next(ben)).study, study);
  await body(ben.post(`${path}/retrieval`, { status: 'notRetrieved', baseStatus: 'retrieved' }));
  assert.equal((await chain.next(ben)).reason, 'poolEmpty');
  await verified(review);
});

test('a batch hides no conflict from completion, and opening all studies ends batching', async () => {
  const review = await Review.ready(daemon, 3),
    { admin } = review,
    screening = await Screening.add(review, dual);
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const [disputed, opened, unopened] = review.studies as [string, string, string];
  const readiness = () => body(admin.get(`${screening.path}/readiness`));
  await body(screening.decide(ada, disputed, 'include'));
  await body(screening.decide(ben, disputed, 'exclude'));
  await body(admin.post(`${screening.path}/batches`, { planVersion: 0, studies: [opened] }));
  const { blockers, belowTarget, unopened: count } = await readiness();
  assert.deepEqual([blockers, belowTarget, count], [[{ kind: 'conflict', studyId: disputed }], 1, 1]);
  const inState = async (state: string) =>
    (await body(admin.get(`${review.path}/studies?stage=${screening.stage}&state=${state}`))).items.map(
      ({ id }: { id: string }) => id,
    );
  assert.deepEqual([await inState('untouched'), await inState('inProgress')], [[opened], [disputed]]);
  await body(screening.decide(ada, opened, 'include'));
  assert.equal((await screening.next(ada)).reason, 'needsOthers');

  await admin.refused('ValidationFailed', 'POST', `${screening.path}/batches`, {
    body: { planVersion: 1, all: true, count: 1 },
  });
  await body(admin.post(`${screening.path}/batches`, { planVersion: 1, all: true }));
  assert.equal((await screening.next(ada)).study, unopened);
  assert.equal((await readiness()).unopened, 0);
  assert.equal((await body(admin.get(`${screening.path}/pool-ledger`))).items[0].all, true);
  const history = await body(admin.get(`${screening.path}/studies/${unopened}/pool-history`));
  assert.deepEqual(
    history.items.map((entry: Schemas['PoolHistoryEntry']) => entry.cause),
    ['stageCreated', 'notInBatch', 'batchOpened'],
  );
  await body(admin.post(`${screening.path}/batches`, { planVersion: 2, studies: [disputed] }));
  assert.equal((await readiness()).unopened, 1);
  await verified(review);
});

test('arrivals in a completed stage are counted, and administrators get one notice', async () => {
  const chain = await Chain.ready(daemon, 3),
    { review, fullText, abstracts, ben } = chain,
    { admin } = review;
  const [early, ...late] = review.studies as [string, string, string];
  const notices = async (stage: string) =>
    (await body(admin.get(`${review.path}/inbox`))).items.filter(
      (notice: Schemas['NoticeView']) => notice.arrivals && notice.subjectId === stage,
    );
  await chain.screen(early, 'include');
  await body(admin.finish(`${fullText.path}/complete`, { body: {} }));
  for (const study of late) await chain.screen(study, 'include');
  const { belowTarget, arrivals } = await chain.readiness(fullText.path);
  assert.deepEqual([belowTarget, arrivals], [3, 2]);

  await body(admin.finish(`${abstracts.path}/complete`, { body: {} }));
  await review.addStudies([{ title: 'From an updated search' }, { title: 'Another one from it' }]);
  assert.equal((await chain.readiness(abstracts.path)).arrivals, 2);
  await until('the notice', async () => (await notices(abstracts.stage)).length > 0);
  assert.deepEqual(
    (await notices(fullText.stage)).map((notice: Schemas['NoticeView']) => notice.kind),
    ['workloadChanged'],
  );

  const update = await body(admin.post(`${review.path}/stages`, { name: 'Update', profileId: abstracts.profile }));
  const { reason, completedStageId } = await body(ben.post(`${review.path}/stages/${update.id}/next`, {}));
  assert.deepEqual([reason, completedStageId], ['stageCompleted', abstracts.stage]);
});

test('a conflict or a task that returns to a completed stage is an arrival', async () => {
  const chain = await Chain.ready(daemon, 3, 'dual'),
    { review, fullText, ada, ben } = chain,
    { admin } = review;
  const [disputed, extracted, excluded] = review.studies as [string, string, string];
  for (const study of [disputed, extracted]) await chain.include(study);
  await body(fullText.decide(ben, disputed, 'exclude'));
  await body(fullText.decide(ben, extracted, 'include'));
  for (const reviewer of [ada, ben]) await chain.extract(reviewer, extracted, 'complete');
  await chain.screen(excluded, 'include');
  for (const reviewer of [ada, ben]) await body(fullText.decide(reviewer, excluded, 'exclude'));
  for (const study of review.studies) await chain.screen(study, 'exclude');
  for (const stage of [fullText.path, chain.extraction]) await body(admin.finish(`${stage}/complete`, { body: {} }));
  for (const study of review.studies) await chain.screen(study, 'include');
  assert.deepEqual([(await chain.readiness(fullText.path)).arrivals, (await chain.readiness()).arrivals], [1, 1]);
  await until(
    'a notice for each stage',
    async () =>
      (await body(admin.get(`${review.path}/inbox`))).items.filter((notice: Schemas['NoticeView']) => notice.arrivals)
        .length === 2,
  );
});

test('administrators hear of studies that a publication brings into a completed stage', async () => {
  const chain = await Chain.ready(daemon, 1, 'dual'),
    { review, fullText } = chain,
    { admin } = review;
  const profile = `${review.path}/profiles/${fullText.profile}`,
    version = async () => (await body(admin.get(profile))).version;
  await chain.include(review.studies[0]!);
  await body(admin.finish(`${chain.extraction}/complete`, { body: {} }));
  await body(admin.post(`${profile}/draft`, { baseVersion: await version(), definition: single }));
  await body(admin.post(`${profile}/publications`, { baseVersion: await version() }));
  await until('the notice', async () =>
    (await body(admin.get(`${review.path}/inbox`))).items.some((notice: Schemas['NoticeView']) => notice.arrivals),
  );
  assert.equal((await chain.readiness()).arrivals, 1);
});

test('gold whose reviewers withdrew blocks completion until it is retracted', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    study = review.studies[0]!;
  const task = `${review.path}/studies/${study}/forms/${review.form}`,
    versions = new Map<Caller, string>();
  await chain.include(study);
  for (const reviewer of [ada, ben])
    versions.set(
      reviewer,
      (await body(reviewer.post(`${review.session(study)}/complete`, review.body({ randomised: false })))).versionId,
    );
  await approve(review);
  for (const [reviewer, baseVersion] of versions)
    await body(reviewer.post(`${review.session(study)}/withdraw`, { stage: review.stage, baseVersion, draft: null }));
  assert.deepEqual((await chain.readiness()).blockers, [{ kind: 'reconciliation', studyId: study }]);
  const { goldId } = await body(review.admin.get(`${task}/gold`));
  await body(review.admin.post(`${task}/gold/retract`, { baseGold: goldId, reason: 'Both withdrew' }));
  assert.deepEqual((await chain.readiness()).blockers, []);
});

test('agreement counts only the studies that are in the stage', async () => {
  const chain = await Chain.ready(daemon, 2, 'dual'),
    { review, fullText, ada, ben } = chain,
    { admin, path } = review;
  const items = async () => [
    (await body(admin.get(`${path}/profiles/${fullText.profile}/agreement`))).items,
    (await body(admin.get(`${path}/forms/${review.form}/agreement`))).questions.find(
      (row: Schemas['AgreementView']) => row.question === 'randomised',
    ).items,
  ];
  for (const study of review.studies) {
    await chain.include(study);
    await body(fullText.decide(ben, study, 'include'));
    for (const reviewer of [ada, ben]) await chain.extract(reviewer, study, 'complete');
  }
  await chain.screen(review.studies[0]!, 'exclude');
  assert.deepEqual(await items(), [1, 1]);
  await chain.screen(review.studies[0]!, 'include');
  assert.deepEqual(await items(), [2, 2]);
});

test('next tells own unfinished work from work that needs others', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    study = review.studies[0]!;
  const answer = async (reviewer = ada) => {
    const { reason, ownWorkLeft } = await chain.next(reviewer);
    return [reason, ownWorkLeft];
  };
  await chain.include(study);
  await chain.extract(ada, study, 'save');
  assert.deepEqual(await answer(), ['needsOthers', undefined]);
  await chain.extract(ben, study, 'complete');
  assert.deepEqual(
    [await answer(), await answer(ben)],
    [
      ['poolEmpty', true],
      ['needsOthers', undefined],
    ],
  );

  await body(review.admin.finish(`${chain.extraction}/settings`, { body: { baseVersion: 2, clear: ['formId'] } }));
  assert.deepEqual(await chain.work(ada), noWork);
});

test('next finds own unfinished work that a merge has moved, while a slot is free', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada, ben } = chain,
    [primary, duplicate] = review.studies as [string, string];
  await body(
    review.admin.finish(`${chain.extraction}/settings`, { body: { baseVersion: 2, capacity: { target: 2, cap: 3 } } }),
  );
  for (const study of review.studies) await chain.include(study);
  await chain.extract(ada, duplicate, 'save');
  await chain.extract(ben, primary, 'complete');
  await body(review.admin.finish(`${review.path}/studies/${duplicate}/merge`, { body: { into: primary } }));
  const { reason, ownWorkLeft } = await chain.next(ada);
  assert.deepEqual([reason, ownWorkLeft], ['poolEmpty', true]);
});

test('stages cannot require each other', async () => {
  const { review, abstracts, fullText } = await Chain.ready(daemon, 1),
    { admin } = review;
  const third = await Screening.add(review, single, { requiresInclude: fullText.profile });
  const changed = await admin.refused('ValidationFailed', 'POST', `${abstracts.path}/settings`, {
    body: { baseVersion: 1, requiresInclude: third.profile },
  });
  assert.deepEqual(
    (changed['errors'] as { code: string }[]).map((error) => error.code),
    ['requiresItself'],
  );
  await admin.refused('ValidationFailed', 'POST', `${review.path}/stages`, {
    body: { name: 'Back', profileId: abstracts.profile, requiresInclude: fullText.profile },
  });
});

test('undoing an import removes studies that were only batched, skipped or claimed, with their claims', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    screening = await Screening.add(review, dual);
  const ada = await review.member('reviewer');
  const text = 'title\nAspirin after stroke\nExercise in old age\nSleep and memory\n';
  const imported = await body(admin.finish(`${path}/imports`, { text, headers: { 'Content-Type': 'text/csv' } }));
  await body(admin.post(`${screening.path}/batches`, { planVersion: 0, count: 3 }));
  await body(ada.post(`${screening.path}/studies/${(await screening.next(ada)).study}/skip`));
  assert.ok((await screening.next(ada)).claim);
  const { counts } = await body(admin.finish(`${path}/imports/${imported.id}/undo`, {}));
  assert.deepEqual([counts.removed, counts.stayed], [3, 0]);
  assert.deepEqual(
    [await body(ada.get(`${path}/work`)), (await body(admin.get(`${screening.path}/claims`))).items],
    [noWork, []],
  );
  assert.equal((await screening.next(ada, { includeSkipped: true })).reason, 'poolEmpty');
  await verified(review);
});
