// Getting a study to a result: ties, consensus, withdrawals, overrules and exclusion reasons.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { expectFlow } from './support/flow.js';
import { merge, split } from './support/merging.js';
import { posted, read, republishProfile } from './support/publishing.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function team(definition: Schemas['ProfileDefinitionInput'], studies = 1) {
  const review = await Review.ready(daemon, studies),
    screening = await Screening.add(review, definition),
    study = review.studies[0]!;
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer', 'admin')];
  const state = (id = study) => screening.read(review.admin, id);
  const result = async (id = study) => (await state(id)).outcome?.finalResult;
  const agreement = async () => (await read(review, `/profiles/${screening.profile}/agreement`)).percentAgreement;
  const complete = () => posted(review.admin, `${screening.path}/complete`, {});
  return { review, screening, study, admin: review.admin, ada, ben, state, result, agreement, complete };
}

test('an adjudication outlives tieBreak, and a tie is listed, blocks completion and is settled either way', async () => {
  const { review, screening, admin, ada, ben, state, result, complete } = await team(
    { agreement: { mode: 'dual' } },
    3,
  );
  const [settledEarly, adjudicated, voted] = review.studies as [string, string, string],
    cy = await review.member('reviewer');
  for (const study of review.studies)
    await Promise.all([body(screening.decide(ada, study, 'include')), body(screening.decide(ben, study, 'exclude'))]);
  await body(screening.adjudicate(admin, await state(settledEarly), 'include'));
  await republishProfile(review, screening.profile, { agreement: { mode: 'tieBreak' } });
  assert.equal(await result(settledEarly), 'Included');
  assert.deepEqual(
    (await screening.conflicts()).map((conflict) => conflict.studyId).sort(),
    [adjudicated, voted].sort(),
  );
  assert.deepEqual(
    (await complete()).result.blockers.map((blocker: { kind: string }) => blocker.kind),
    ['conflict', 'conflict'],
  );

  await body(screening.adjudicate(admin, await state(adjudicated), 'exclude'));
  assert.equal((await screening.decide(cy, adjudicated, 'include')).problem.outcome, 'EnoughReviewers');
  assert.equal((await screening.next(cy)).study, voted);
  await body(screening.decide(cy, voted, 'include'));
  assert.deepEqual(
    [await result(adjudicated), await result(voted), (await complete()).status],
    ['Excluded', 'Included', 'succeeded'],
  );
  await verified(review);
});

test('two people settle a conflict by consensus, and agreement still sees it', async () => {
  const { review, screening, study, ada, ben, state, agreement } = await team({ agreement: { mode: 'dual' } });
  await body(screening.decide(ada, study, 'include'));
  const vote = await body(screening.decide(ben, study, 'exclude'));
  for (const more of [{}, { overruleReason: 'I know better' }])
    assert.equal(
      (await screening.adjudicate(ben, await state(), 'exclude', more)).problem['reason'],
      'reviewedTheStudy',
    );
  await republishProfile(review, screening.profile, { agreement: { mode: 'dual', consensus: true } });
  await body(screening.adjudicate(ben, await state(), 'include'));
  const { outcome, adjudication } = await state();
  assert.deepEqual([outcome?.finalResult, adjudication?.origin, await agreement()], ['Included', 'consensus', '0.00']);
  assert.deepEqual((await archive(review)).cells('adjudications.csv', 'origin', 'overruleReason'), ['consensus|']);

  await body(screening.withdraw(ben, study, vote.decisionId));
  assert.equal((await screening.adjudicate(ben, await state(), 'include')).problem.outcome, 'ValidationFailed');
  await body(screening.decide(ben, study, 'include'));
  await verified(review);
});

test('a withdrawn vote frees its slot and stays in the history, and voting again does not raise agreement', async () => {
  const { review, screening, study, ada, ben, result, agreement, complete } = await team({
    agreement: { mode: 'dual' },
  });
  const first = await body(screening.decide(ada, study, 'exclude'));
  await body(screening.decide(ben, study, 'include'));
  assert.equal((await screening.withdraw(ben, study, first.decisionId)).problem.outcome, 'StaleBase');
  await body(screening.withdraw(ada, study, first.decisionId));
  assert.deepEqual(
    [await result(), await screening.conflicts(), (await screening.read(ada, study)).own],
    ['Pending', [], null],
  );
  await verified(review);
  assert.equal((await screening.next(ada)).study, study);
  const second = await body(screening.decide(ada, study, 'include'));
  const { items }: Schemas['OutcomePage'] = await read(
    review,
    `/studies/${study}/profiles/${screening.profile}/history`,
  );
  assert.deepEqual(
    items.map((item) => [item.outcome.finalResult, item.cause?.withdrawn]),
    [
      ['Pending', undefined],
      ['Conflict', undefined],
      ['Pending', true],
      ['Included', undefined],
    ],
  );
  assert.equal(await agreement(), '0.00');

  await complete();
  assert.equal((await screening.withdraw(ada, study, second.decisionId)).problem.outcome, 'StageCompleted');
  const change = { withdrawVote: { baseDecision: second.decisionId } };
  const { id } = await posted(ada, `${screening.path}/change-requests`, {
    studyId: study,
    reason: 'I am an author',
    change,
  });
  await posted(review.admin, `${review.path}/change-requests/${id}/approve`, {});
  assert.equal(await result(), 'Pending');
  await verified(review);
});

test('an administrator overrules voters who have left, and a changed vote cannot undo that silently', async () => {
  const { review, screening, study, admin, ada, ben, state, result } = await team({ agreement: { mode: 'dual' } });
  const overrule = { overruleReason: 'Not randomised' },
    reconciler = await review.member('reconciler');
  const vote = await body(screening.decide(ada, study, 'include'));
  assert.match(
    (await screening.adjudicate(admin, await state(), 'exclude', overrule)).problem.detail,
    /still needs votes/,
  );
  await body(screening.decide(ben, study, 'include'));
  await posted(admin, `${review.path}/members`, { investigatorId: ben.id, roles: [] });
  for (const more of [{}, { overruleReason: ' ' }])
    assert.equal(
      (await screening.adjudicate(admin, await state(), 'exclude', more)).problem.outcome,
      'ValidationFailed',
    );
  assert.equal(
    (await screening.adjudicate(reconciler, await state(), 'exclude', overrule)).problem['reason'],
    'permission',
  );
  const { decisionId } = await body(screening.adjudicate(admin, await state(), 'exclude', overrule));
  const { outcome, adjudication } = await state();
  assert.deepEqual(
    [outcome?.candidateResult, outcome?.finalResult, adjudication?.origin],
    ['Included', 'Excluded', 'overrule'],
  );
  assert.deepEqual((await archive(review)).cells('adjudications.csv', 'adjudicationId', 'origin', 'overruleReason'), [
    `${decisionId}|overrule|Not randomised`,
  ]);
  await expectFlow(review, { records_excluded: 1, new_studies: 0 });
  assert.equal(
    (await screening.adjudicate(reconciler, await state(), 'include', { baseDecision: decisionId })).problem.outcome,
    'ValidationFailed',
  );

  await body(screening.decide(ada, study, 'include', { baseDecision: vote.decisionId }));
  await body(screening.adjudicate(reconciler, (await screening.conflicts())[0]!, 'exclude'));
  assert.equal(await result(), 'Excluded');
  await verified(review);
});

test('a later list of reasons moves no study, and differing reasons can be a conflict', async () => {
  const design = { id: 'design', label: 'Design' },
    people = { id: 'people', label: 'People' };
  const { review, screening, study, admin, ada, ben } = await team({
    agreement: { mode: 'dual' },
    exclusionReasons: [design, people],
  });
  const counts = async () =>
    (await expectFlow(review, {}, `?eligibility=${screening.profile}`)).counts.find(
      ({ key }) => key === 'dbr_excluded',
    )!.parts;
  await body(screening.decide(ada, study, 'exclude', { reason: 'people' }));
  await body(screening.decide(ben, study, 'exclude', { reason: 'design' }));
  const exclusionReasons = [people, { ...design, label: 'Wrong design' }];
  await republishProfile(review, screening.profile, { agreement: { mode: 'dual' }, exclusionReasons });
  assert.deepEqual(await counts(), [{ label: 'Wrong design', n: 1 }]);
  await republishProfile(review, screening.profile, {
    agreement: { mode: 'dual', reasonsMustMatch: true },
    exclusionReasons,
  });
  await body(screening.adjudicate(admin, (await screening.conflicts())[0]!, 'exclude', { reason: 'people' }));
  assert.deepEqual(await counts(), [{ label: 'People', n: 1 }]);
  await verified(review);
});

test('a refusal speaks of a draft or of answers only where there are some', async () => {
  const { review, screening, study, admin, ada, ben } = await team({ agreement: { mode: 'single' } });
  await body(screening.decide(ada, study, 'include'));
  const refusals = [
    await screening.decide(ada, study, 'include', { baseDecision: newKey() }),
    await screening.decide(ben, study, 'include'),
    await admin.post(`${review.path}/profiles`, { name: ' ', definition: { agreement: { mode: 'dual' } } }),
  ];
  assert.deepEqual(
    refusals.map(({ problem }) => problem.outcome),
    ['StaleBase', 'EnoughReviewers', 'ValidationFailed'],
  );
  for (const { problem } of refusals) assert.doesNotMatch(problem.title + problem.detail, /draft|answers/);

  for (const reviewer of [ada, ben])
    await body(reviewer.post(`${review.session()}/complete`, review.body({ randomised: false })));
  const late = await (
    await review.member('reviewer')
  ).post(`${review.session()}/save`, review.body({ participants: 2 }));
  assert.match(late.problem.detail, /enough reviewers\. Your draft is kept\.$/);
});

test('a merge does not drop an overrule, and a vote can be withdrawn between a merge and its split', async () => {
  const { review, screening, admin, ada, ben, state, result } = await team({ agreement: { mode: 'single' } }, 2);
  const [primary, duplicate] = review.studies as [string, string];
  await body(screening.decide(ada, primary, 'include'));
  await body(screening.adjudicate(admin, await state(), 'exclude', { overruleReason: 'Not randomised' }));
  const { decisionId } = await body(screening.decide(ben, duplicate, 'include'));
  await merge(review, duplicate, primary);
  assert.equal(await result(), 'Conflict');
  await body(screening.withdraw(ben, primary, decisionId));
  await verified(review);
  await split(review, duplicate);
  assert.deepEqual([await result(), await result(duplicate)], ['Excluded', 'Included']);
  await verified(review);
});
