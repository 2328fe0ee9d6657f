// Two people who both review and reconcile.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, start, taskPath } from './support/gold.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => void (daemon = await Daemon.start()));
after(() => daemon.done());

async function pair({ consensus = true, studies = 1 } = {}) {
  const review = await Review.ready(daemon, studies),
    study = review.studies[0]!;
  const screening = await Screening.add(review, { agreement: { mode: 'dual', consensus } });
  const ada = await review.member('reviewer', 'admin'),
    ben = await review.member('reviewer', 'reconciler');
  const vote = async (first: string, second: string, on = study) => [
    await body(screening.decide(ada, on, first)),
    await body(screening.decide(ben, on, second)),
  ];
  const settle = async (person: Caller, decision: string, more = {}): Promise<string> =>
    (await body(screening.adjudicate(person, await screening.read(person, study), decision, more))).decisionId;
  const undo = (person: Caller, baseDecision: string) =>
    person.post(`${screening.path}/studies/${study}/adjudication/withdraw`, { baseDecision });
  const refusal = async (person: Caller, base: string) =>
    undo(person, base).then(({ json }) => [json.outcome, json.reason].join(' ').trim());
  return { review, study, screening, ada, ben, vote, settle, undo, refusal };
}

test('a partner who reconciles gets no vote, conflict or comparison before finishing', async () => {
  const { review, study, screening, ada, ben } = await pair();
  await body(ada.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await body(screening.decide(ada, study, 'exclude', { notes: 'Hidden note' }));
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: true, remarks: 'Hidden answer' })));
  const profile = `profiles/${screening.profile}`;
  for (const path of [
    `studies/${study}?details=true`,
    `studies/${study}/${profile}`,
    `studies/${study}/history`,
    `${profile}/conflicts`,
    `${profile}/agreement`,
    'exports/decisions.csv?omitHidden=true',
  ]) {
    const { status, text } = await ben.get(`${review.path}/${path}`);
    assert.equal(status, 200, path);
    assert.doesNotMatch(text, /Hidden|exclude/, path);
  }
  await ben.refused('Refused', 'GET', `${review.path}/exports/decisions.csv`);
  await ben.refused('Refused', 'GET', `${review.path}/studies/${study}/${profile}/history`);
  await ben.refused('Refused', 'POST', `${taskPath(review)}/task/start`, { body: {} });
  await body(screening.decide(ben, study, 'include'));
  const { own, votes } = await screening.read(ben, study);
  assert.deepEqual([own!.unblinded, votes!.length], [undefined, 2]);
});

test('either partner undoes a consensus, once, and the votes and the history stay', async () => {
  const { review, study, screening, ada, ben, vote, settle, undo, refusal } = await pair();
  await vote('include', 'exclude');
  const conflicts = await screening.conflicts(),
    first = await settle(ada, 'exclude');
  const outcomes = `${review.path}/exports/outcomes.csv`,
    cited = await ada.get(outcomes);
  assert.deepEqual(
    (await Promise.all([undo(ben, first), undo(ada, first)])).map(({ status }) => status).sort(),
    [200, 409],
  );
  assert.deepEqual(await screening.conflicts(), conflicts);
  assert.equal((await ada.get(`${outcomes}?asOf=${cited.headers.get('as-of')}`)).text, cited.text);
  const second = await settle(ben, 'include');
  assert.equal(await refusal(ada, first), 'StaleBase');
  const { items }: Schemas['OutcomePage'] = await body(
    ben.get(`${review.path}/studies/${study}/profiles/${screening.profile}/history`),
  );
  assert.deepEqual(
    items.slice(2).map(({ outcome, cause }) => [outcome.finalResult, cause!.withdrawn]),
    [
      ['Excluded', undefined],
      ['Conflict', true],
      ['Included', undefined],
    ],
  );
  await body(ada.finish(`${screening.path}/complete`, { body: {} }));
  assert.equal(await refusal(ben, second), 'StageCompleted');
});

async function consensusNotices(review: Review, person: Caller) {
  const { items }: Schemas['InboxPage'] = await body(person.get(`${review.path}/inbox`));
  return items.filter(({ consensus }) => consensus);
}

test('a consensus on votes is reported to the partner, until she reopens it', async () => {
  const { review, study, screening, ada, ben, vote, settle, undo } = await pair();
  await vote('include', 'exclude');
  const decisionId = await settle(ada, 'exclude');
  const [notice, ...more] = await consensusNotices(review, ben);
  assert.deepEqual(more, []);
  assert.deepEqual(notice!.consensus, { decisionId });
  assert.deepEqual([notice!.subjectId, notice!.studyId, notice!.resolved], [screening.stage, study, false]);
  assert.deepEqual(await consensusNotices(review, ada), []);
  await body(undo(ben, decisionId));
  assert.equal((await consensusNotices(review, ben))[0]!.resolved, true);
  const [reopening] = await consensusNotices(review, ada);
  assert.deepEqual([reopening!.consensus, reopening!.resolved], [{ decisionId, reopened: true }, false]);
  await settle(ada, 'include');
  assert.equal((await consensusNotices(review, ada))[0]!.resolved, true);
});

test('no notice tells a plain reviewer of a conflict, and a third person records no consensus', async () => {
  const { review, study, screening, ada, ben, vote, settle } = await pair({ studies: 2 });
  await vote('include', 'exclude');
  await settle(review.admin, 'exclude');
  assert.deepEqual(await consensusNotices(review, ben), []);

  const cleo = await review.member('reviewer');
  const other = review.studies.find((id) => id !== study)!;
  await body(screening.decide(ada, other, 'include'));
  await body(screening.decide(cleo, other, 'exclude'));
  await body(screening.adjudicate(ada, await screening.read(ada, other), 'include'));
  assert.deepEqual(await consensusNotices(review, cleo), []);
});

test('a consensus on final answers is reported to the partner, who reopens it with its choices', async () => {
  const { review, ada, ben } = await pair();
  const task = taskPath(review);
  await body(ada.post(`${review.path}/forms/${review.form}/consensus`, { consensus: true }));
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false, remarks: 'Ada’s' })));
  await body(ben.post(`${review.session()}/complete`, review.body({ randomised: false, remarks: 'Ben’s' })));
  await reconcile(ada, task, choose({ remarks: 'Ours' }));
  const { consensus, subjectId, resolved } = (await consensusNotices(review, ben))[0]!;
  assert.deepEqual([subjectId, consensus!.formId, resolved], [review.stage, review.form, false]);

  await body(ben.post(`${task}/gold/retract`, { baseGold: consensus!.goldId, reason: 'No', keepResolution: true }));
  assert.equal((await consensusNotices(review, ben))[0]!.resolved, true);
  const [reopening] = await consensusNotices(review, ada);
  assert.deepEqual([reopening!.consensus, reopening!.resolved], [{ ...consensus, reopened: true }, false]);
  const { view, bases } = await start(ben, task);
  assert.equal(view.task.goldId, null);
  assert.equal(view.saved!.answers[0]!.value, 'Ours');
  await body(ben.post(`${task}/task/complete`, { ...bases, resolution: view.saved }));
  assert.deepEqual(
    (await consensusNotices(review, ada)).map((notice) => notice.resolved),
    [false, true],
  );
});

test('only those who may settle a conflict reopen it', async () => {
  const { review, ben, vote, settle, refusal } = await pair({ consensus: false });
  await vote('include', 'exclude');
  const decision = await settle(review.admin, 'include');
  assert.equal(await refusal(ben, decision), 'Refused reviewedTheStudy');
  assert.equal(await refusal(await review.member('reviewer'), decision), 'Refused permission');
});

test('undo removes no overrule, and never changes a result to the opposite', async () => {
  const { study, screening, ada, ben, vote, settle, refusal } = await pair();
  const [own] = await vote('include', 'include');
  assert.equal(await refusal(ben, await settle(ada, 'exclude', { overruleReason: 'Misread' })), 'Refused admission');
  await body(screening.decide(ada, study, 'include', { baseDecision: own.decisionId }));
  assert.equal(await refusal(ben, await settle(ben, 'include')), 'Refused admission');
});

test('the methods round a kappa of 0.625 as the console does', async () => {
  const { review, screening, ada, vote } = await pair({ studies: 12 });
  for (const [index, study] of review.studies.entries())
    await vote(index < 2 ? 'include' : 'exclude', index < 1 ? 'include' : 'exclude', study);
  assert.equal(
    (await body(ada.get(`${review.path}/profiles/${screening.profile}/agreement`))).pairs[0].cohenKappa,
    '0.625000',
  );
  assert.match((await ada.get(`${review.path}/exports/methods.txt`)).text, /Cohen's kappa = 0\.63\)/);
});

test('an invitation names the review and the inviter only while it is open', async () => {
  const { admin, path } = await Review.create(daemon, 'Aspirin'),
    secret = randomUUID(),
    guest = new Caller(daemon);
  await body(admin.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  const { id } = await body(admin.post(`${path}/invitations`, { secret, roles: ['reviewer'] }));
  const preview = () => body(guest.post(`${path}/join/preview`, { secret }));
  assert.deepEqual(await preview(), {
    state: 'pending',
    projectName: 'Aspirin',
    inviterName: 'Ada',
    roles: ['reviewer'],
  });
  await guest.refused('NotFound', 'POST', `${path}/join/preview`, { body: { secret: randomUUID() } });
  await body(admin.ask('POST', `${path}/invitations/${id}/revoke`));
  assert.deepEqual(await preview(), { state: 'revoked' });
});
