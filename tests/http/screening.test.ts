// Claims and screening, as a team uses them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review, questions } from './support/review.js';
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
const codes = (problem: Record<string, unknown>) =>
  (problem['errors'] as { code: string }[]).map((error) => error.code);

async function team(studies = 1, target = 1) {
  const review = await Review.ready(daemon, studies, { target });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  return {
    review,
    ada,
    ben,
    admin: review.admin,
    study: review.studies[0]!,
    stage: `${review.path}/stages/${review.stage}`,
  };
}

/** A stage that both screens and extracts. It becomes the review's own. */
async function combinedStage(review: Review, definition: Schemas['ProfileDefinitionInput'], settings = {}) {
  const form = await body(
    review.admin.post(`${review.path}/forms`, { name: 'Data', capacity: { target: 1 }, questions }),
  );
  const screening = await Screening.add(review, definition, { formId: form.id, ...settings });
  await body(review.admin.post(`${review.path}/forms/${form.id}/publications`, { baseVersion: 2 }));
  Object.assign(review, { form: form.id, stage: screening.stage });
  return screening;
}

test('a study goes through abstracts, a conflict, full text and extraction', async () => {
  const { review, ada, ben, admin, study } = await team();
  const abstracts = await Screening.add(review, dual);
  const fullText = await combinedStage(review, single, { requiresInclude: abstracts.profile });
  assert.equal((await abstracts.next(ada)).study, study);
  await body(abstracts.decide(ada, study, 'include'));
  assert.equal((await abstracts.next(ada)).reason, 'needsOthers');
  await body(abstracts.decide(ben, study, 'exclude'));
  assert.equal((await fullText.next(ada)).reason, 'poolEmpty');
  assert.equal((await fullText.decide(ada, study, 'include')).problem.outcome, 'StepLocked');
  await ada.refused('StepLocked', 'POST', `${review.session()}/save`, { body: review.body({}) });
  await body(abstracts.adjudicate(admin, (await abstracts.conflicts())[0]!, 'include'));
  assert.deepEqual(await abstracts.conflicts(), []);
  assert.equal((await fullText.next(ada)).claim?.kind, 'profileSlot');
  assert.equal((await body(fullText.decide(ada, study, 'include'))).claim.kind, 'formSlot');
  assert.equal((await fullText.next(ben)).reason, 'allTaken');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  assert.equal((await fullText.next(ben)).reason, 'poolEmpty');
  assert.deepEqual(await body(ada.get(`${review.path}/work`)), { items: [], next: null, claims: [] });
  await verified(review);
});

test('votes are blinded, and a correction reopens an adjudicated conflict', async () => {
  const { review, ada, ben, admin, study } = await team();
  const screening = await Screening.add(review, dual),
    lead = await review.member('admin', 'reviewer');
  const history = `${review.path}/studies/${study}/profiles/${screening.profile}/history`;
  const first = await body(screening.decide(ada, study, 'include'));
  assert.deepEqual(await screening.read(lead, study), {
    studyId: study,
    title: 'Study 0',
    voteCount: 1,
    updating: false,
    hidden: true,
    own: null,
  });
  await lead.refused('Refused', 'GET', history);
  await body(screening.decide(lead, study, 'exclude'));
  assert.equal((await screening.decide(ben, study, 'include')).problem.outcome, 'EnoughReviewers');
  assert.doesNotMatch(
    JSON.stringify([await screening.read(ada, study), await body(ada.get(`${review.path}/studies`))]),
    /exclude|Conflict/i,
  );

  const conflict = await screening.read(admin, study);
  assert.equal((await screening.adjudicate(lead, conflict, 'exclude')).problem['reason'], 'reviewedTheStudy');
  await body(screening.adjudicate(admin, conflict, 'exclude'));
  assert.equal((await screening.adjudicate(admin, conflict, 'include')).problem['base'], 'decision');
  assert.equal((await screening.decide(ada, study, 'exclude')).problem['current'], first.decisionId);
  await body(screening.decide(ada, study, 'include', { baseDecision: first.decisionId, notes: 'See table 2' }));
  assert.equal((await screening.adjudicate(admin, conflict, 'exclude')).problem['base'], 'votes');
  const { items }: Schemas['OutcomePage'] = await body(admin.get(history));
  assert.deepEqual(
    items.map((item) => [item.outcome.finalResult, item.cause?.authorId]),
    [
      ['Pending', ada.id],
      ['Conflict', lead.id],
      ['Excluded', admin.id],
      ['Conflict', ada.id],
    ],
  );
  await verified(review);
});

test('a profile is validated, keeps its draft private and governs exclusion reasons', async () => {
  const { review, ada, admin, study } = await team();
  const reason = { id: 'design', label: 'Design', subReasons: [{ id: 'review', label: 'A review' }] };
  const invalid = { agreement: { mode: 'majority' }, exclusionReasons: [reason, reason] };
  assert.deepEqual(codes((await admin.post(`${review.path}/profiles`, { name: 'P', definition: invalid })).problem), [
    'reviewerCount',
    'duplicateId',
  ]);
  const screening = await Screening.add(review, { ...single, exclusionReasons: [reason], reasonRequired: true });
  const path = `${review.path}/profiles/${screening.profile}`;
  await admin.refused('StaleBase', 'POST', `${path}/draft`, { body: { baseVersion: 1, definition: dual } });
  await body(admin.post(`${path}/draft`, { baseVersion: 2, definition: dual }));
  assert.equal((await body(admin.get(path))).draft.agreement.mode, 'dual');
  const [listed] = (await body(ada.get(`${review.path}/profiles`))).items;
  assert.equal(listed.draft, undefined);
  assert.deepEqual((await body(ada.get(`${path}/versions/${listed.publishedVersionId}`))).definition.exclusionReasons, [
    reason,
  ]);
  for (const [decision, more, code] of [
    ['exclude', {}, 'reasonRequired'],
    ['include', { reason: 'design' }, 'reasonNotAllowed'],
    ['exclude', { reason: 'x' }, 'unknownReason'],
    ['exclude', { reason: 'design', subReasons: ['x'] }, 'unknownReason'],
    ['include', { profileVersion: 2 }, 'unknownProfileVersion'],
    ['include', { dependentStage: newKey() }, 'noDependentForm'],
  ] as const)
    assert.deepEqual(codes((await screening.decide(ada, study, decision, more)).problem), [code]);
  await body(screening.decide(ada, study, 'exclude', { reason: 'design', subReasons: ['review'] }));
  assert.deepEqual((await screening.read(ada, study)).own?.subReasons, ['review']);
});

test('complete-and-decide commits both or neither, and the vote survives a full form', async () => {
  const { review, ada, ben, admin, study } = await team();
  const screening = await combinedStage(review, dual),
    path = `${review.session()}/complete-and-decide`;
  const request = { complete: review.body({ randomised: false }), decide: { profileVersion: 1, decision: 'include' } };
  await ada.refused('ValidationFailed', 'POST', path, { body: { ...request, complete: review.body({}) } });
  await ada.refused('StaleBase', 'POST', path, {
    body: { ...request, decide: { ...request.decide, baseDecision: newKey() } },
  });
  assert.equal((await body(ada.post(path, request))).session.state, 'completed');
  const late = await body(ben.post(path, request));
  assert.equal(late.dependentClaim, 'EnoughReviewers');
  assert.equal(
    (await body(ben.get(`${review.session()}/draft/conflicts/${late.copyId}`))).content.answers[0].value,
    false,
  );
  assert.equal((await screening.read(admin, study)).outcome?.finalResult, 'Included');
  await verified(review);
});

test('correcting Include to Exclude releases the claim on the form, unless a draft is active', async () => {
  for (const drafted of [false, true]) {
    const { review, ada, study } = await team();
    const screening = await combinedStage(review, single);
    const { decisionId, claim } = await body(screening.decide(ada, study, 'include'));
    assert.equal(claim.kind, 'formSlot');
    if (drafted) await new Tab(review, ada).put({ participants: 1 });
    await body(screening.decide(ada, study, 'exclude', { baseDecision: decisionId }));
    assert.equal((await screening.next(ada)).study, drafted ? study : null);
    await verified(review);
  }
});

test('a claimed study that is no longer included does not count as unfinished', async () => {
  const { review, ada, ben } = await team(2);
  const abstracts = await Screening.add(review, single);
  const fullText = await Screening.add(review, single, { requiresInclude: abstracts.profile, maxUnfinishedStudies: 1 });
  for (const study of review.studies) await body(abstracts.decide(ben, study, 'include'));
  const claimed = (await fullText.next(ada)).study!;
  await body(abstracts.decide(ben, claimed, 'exclude', { baseDecision: (await abstracts.read(ben, claimed)).own!.id }));
  assert.equal(
    (await fullText.next(ada)).study,
    review.studies.find((study) => study !== claimed),
  );
});

test('racing tabs share one claim, which ends with the last tab', async () => {
  const { review, ada, ben, admin, stage } = await team(8);
  const tabs = [newKey(), newKey(), newKey()];
  const offers = await Promise.all(tabs.map((pageId) => body(ada.post(`${stage}/next`, { pageId }))));
  assert.equal(new Set(offers.map((offer) => offer.study)).size, 1);
  const { study } = offers[0],
    claim = `${stage}/studies/${study}/claim`;
  assert.deepEqual((await body(ben.get(`${review.path}/studies/${study}`))).presence, { others: 1, own: [] });
  assert.equal((await body(admin.get(`${stage}/claims`))).items[0].claims[0].reviewerId, ada.id);
  assert.equal((await body(ada.ask('POST', `${claim}/heartbeat`, { body: {}, key: null }))).claim.pages, 3);
  for (const pageId of tabs) {
    await ben.refused('AtCapacity', 'POST', claim, { body: {} });
    await body(ada.post(`${claim}/leave`, { pageId }));
  }
  await body(ben.post(claim, {}));
});

test('a skip, an administrator and the removal of the member each release a claim', async () => {
  const { review, ada, ben, admin, study, stage } = await team();
  await body(ada.post(`${stage}/next`, {}));
  await body(ada.ask('POST', `${stage}/studies/${study}/skip`));
  assert.equal((await body(ada.post(`${stage}/next`, {}))).reason, 'onlySkipped');
  assert.equal((await body(ada.post(`${stage}/next`, { includeSkipped: true }))).study, study);
  await body(admin.post(`${stage}/studies/${study}/claim/release`, { reviewerId: ada.id }));
  const [event] = (await body(admin.get(`${stage}/pool-ledger`))).items;
  assert.deepEqual([event.kind, event.reviewerId, event.actorId], ['claimReleased', ada.id, admin.id]);
  assert.equal((await body(ben.post(`${stage}/next`, {}))).study, study);
  await body(admin.post(`${review.path}/members`, { investigatorId: ben.id, roles: [] }));
  assert.deepEqual((await body(admin.get(`${stage}/claims`))).items, []);
  await verified(review);
});

test('batches and grants decide who is offered what', async () => {
  const { review, ada, ben, admin } = await team(4);
  const screening = await Screening.add(review, single),
    batches = `${screening.path}/batches`;
  const [opened] = (await body(admin.post(batches, { planVersion: 0, count: 1 }))).studies;
  await admin.refused('StaleBase', 'POST', batches, { body: { planVersion: 0, count: 1 } });
  const granted = review.studies.find((study) => study !== opened)!;
  await body(admin.post(batches, { planVersion: 1, studies: [granted, granted], reviewerId: ben.id }));
  assert.equal((await screening.decide(ada, granted, 'include')).problem['reason'], 'notAssigned');
  assert.equal((await screening.next(ada)).study, opened);
  assert.equal((await screening.next(ben)).study, granted);
  const rest = await body(admin.post(batches, { planVersion: 2, count: 10 }));
  assert.deepEqual([rest.studies.length, rest.more], [3, false]);
  await verified(review);
});

test('the work list shows claims, drafts and unfinished sessions, whose number a stage can limit', async () => {
  const { review, ada, study } = await team(3);
  const screening = await combinedStage(review, single, { maxUnfinishedStudies: 2 });
  await new Tab(review, ada).put({ participants: 1 });
  assert.equal(
    (await body(ada.get(`${review.path}/studies?stage=${review.stage}&state=inProgress`))).items[0].id,
    study,
  );
  await body(ada.post(`${review.session(review.studies[1])}/save`, review.body({})));
  await body(ada.post(`${screening.path}/studies/${review.studies[2]}/claim`, {}));
  assert.equal((await ada.post(`${screening.path}/studies/${study}/claim`, {})).problem['reason'], 'admission');
  const first = await body(ada.get(`${review.path}/work?limit=1`)),
    second = await body(ada.get(`${review.path}/work?cursor=${first.next}`));
  assert.deepEqual(
    [first.claims[0].title, first.items[0].title, second.items[0].title, second.items[0].hasDraft],
    ['Study 2', 'Study 1', 'Study 0', true],
  );
  await body(ada.post(`${review.session(review.studies[2])}/save`, review.body({})));
  await body(screening.decide(ada, review.studies[2]!, 'include'));
  assert.equal((await screening.next(ada)).reason, 'limitReached');
});

test('a Save that gets no slot is kept as a copy, and the first autosave still works', async () => {
  const { review, ada, ben } = await team();
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  const { copyId } = await ben.refused('EnoughReviewers', 'POST', `${review.session()}/save`, {
    body: review.body({ participants: 7 }),
  });
  const copy = await body(ben.get(`${review.session()}/draft/conflicts/${copyId as string}`));
  assert.deepEqual([copy.reason, copy.content.answers[0].value], ['notAdmitted', 7]);
  await verified(review);
  await new Tab(review, ben).put({ participants: 8 });
});

test('an administrator who completes after a colleague is independent, unless she has asked to see the work', async () => {
  const { review, ada } = await team(1, 3);
  const asked = await review.askToSeeAll(await review.member('admin', 'reviewer'));
  const classes = [];
  for (const person of [ada, await review.member('admin', 'reviewer'), asked]) {
    await body(person.post(`${review.session()}/complete`, review.body({ randomised: false }, { exposures: [] })));
    classes.push((await body(person.get(review.session()))).exposureClass);
  }
  assert.deepEqual(classes, ['independent', 'independent', 'informed']);
});

test('spaces do not answer a required question', async () => {
  const { review, ada } = await team();
  Object.assign(
    review,
    await review.addForm({ target: 1 }, [{ id: 'aim', label: 'Aim', kind: 'text', required: true }]),
  );
  for (const aim of ['   ', '\u3000\t\u00a0\n'])
    assert.deepEqual(codes((await ada.post(`${review.session()}/complete`, review.body({ aim }))).problem), [
      'required',
    ]);
  await body(ada.post(`${review.session()}/complete`, review.body({ aim: '\u00a0x ' })));
});

test('a duplicated unit gets new ids, remapped references and provenance', async () => {
  const { review, ada } = await team();
  Object.assign(
    review,
    await review.addForm({ target: 1 }, [
      { id: 'arm', label: 'Arm', kind: 'unit' },
      { id: 'drug', label: 'Drug', kind: 'unit', unit: 'arm' },
      { id: 'main', label: 'Main drug', kind: 'reference', unit: 'arm', target: 'drug' },
    ]),
  );
  const arm = { question: 'arm', element: newKey() },
    drug = { question: 'drug', element: newKey() };
  const answers = [
    { question: 'arm', path: [arm], value: 'Low' },
    { question: 'drug', path: [arm, drug], value: 'Aspirin' },
    { question: 'main', path: [arm], value: [drug.element] },
  ].map((answer) => ({ ...answer, baseRevision: null }));
  const saved = await body(ada.post(`${review.session()}/save`, review.body({}, { answers })));
  const request = {
    stage: review.stage,
    baseVersion: saved.versionId,
    draft: null,
    source: { question: 'arm', path: [arm] },
    instanceId: newKey(),
    name: 'High',
  };
  const duplicate = (changes = {}) => ada.post(`${review.session()}/duplicate-unit`, { ...request, ...changes });
  assert.deepEqual(codes((await duplicate({ instanceId: arm.element })).problem), ['repeatedElement']);
  assert.deepEqual(codes((await duplicate({ source: { question: 'arm' } })).problem), ['unknownElement']);
  assert.equal((await body(duplicate())).answerCount, 6);
  const session: Schemas['SessionView'] = await body(ada.get(review.session()));
  const copies = answers.map(({ question }) =>
    session.answers.find((answer) => answer.question === question && answer.path![0]!.element === request.instanceId)!,
  );
  assert.deepEqual(
    copies.map((copy) => copy.copiedFrom),
    saved.answers.map((answer: Schemas['AnswerReceipt']) => answer.revision),
  );
  assert.deepEqual(
    copies.map((copy) => copy.value),
    ['High', 'Aspirin', [copies[1]!.path![1]!.element]],
  );
  await verified(review);
});

test('evidencectl manages profiles, batches, claims and conflicts', async () => {
  const { review, ada, ben, admin } = await team(2);
  const screening = await Screening.add(review, dual),
    { stage } = screening,
    tokenFile = `${daemon.control}.token`;
  writeFileSync(tokenFile, admin.token, { mode: 0o600 });
  const ctl = (words: string, input = '') =>
    execFileSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      [...words.split(' '), '--server', daemon.api, '--token-file', tokenFile, '--project', review.project],
      { encoding: 'utf8', input },
    ).trim();
  const profile = ctl('profile create examples/profile.json');
  ctl(`profile edit - --profile ${profile}`, JSON.stringify({ baseVersion: 1, definition: dual }));
  assert.throws(
    () => ctl(`profile edit ${profile} -`, JSON.stringify({ baseVersion: 1, definition: single })),
    /StaleBase/,
  );
  assert.throws(() => ctl(`profile edit ${profile} examples/profile.json --base-version 1`), /StaleBase/);
  const asCreated = JSON.stringify({ name: 'As for profile create', definition: single });
  assert.throws(() => ctl(`profile edit ${profile} -`, asCreated), /Nothing was changed/);
  ctl(`profile edit ${profile} - --base 2`, asCreated);
  assert.match(ctl(`profile show ${profile}`), /single/);
  assert.match(ctl('profile list'), /Title and abstract/);
  ctl('highlights set -', JSON.stringify({ baseVersion: 0, include: ['random*'] }));
  assert.match(ctl('highlights show'), /random\*/);
  assert.equal(ctl(`batch open ${stage} ${review.studies[0]} --reviewer ${ada.id}`), '1 opened');
  assert.match(ctl(`batch open ${stage} --count 5000`), /batchOpening succeeded\s+changed:? +2\n/);
  assert.equal(ctl(`batch open ${stage} --all`), 'all opened');
  const study = (await screening.next(ada)).study!;
  assert.ok(ctl(`claim list ${stage}`).includes(ada.id));
  ctl(`claim release ${stage} --study ${study} --reviewer ${ada.id}`);
  assert.match(ctl(`batch list ${stage}`), /claimReleased.*batchOpened.*granted/s);
  await Promise.all([body(screening.decide(ada, study, 'include')), body(screening.decide(ben, study, 'exclude'))]);
  const votes = ctl(`conflict list ${screening.profile}`)
    .match(/[0-9a-f-]{36}/g)!
    .slice(1);
  ctl(`conflict resolve ${stage} ${votes.join(' ')} --study ${study} --decision exclude`);
  assert.equal((await screening.read(admin, study)).outcome?.finalResult, 'Excluded');
  ctl(`conflict reopen ${stage} ${(await screening.read(admin, study)).adjudication!.id} --study ${study}`);
  assert.equal((await screening.read(admin, study)).outcome?.finalResult, 'Conflict');
  ctl(`conflict overrule ${stage} --study ${study} --decision include --reason Misread`);
  const { outcome, adjudication } = await screening.read(admin, study);
  assert.deepEqual([outcome?.finalResult, adjudication?.overruleReason], ['Included', 'Misread']);
});
