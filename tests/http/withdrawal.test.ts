// Removing a member and withdrawing their work.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { External } from './support/adoption.js';
import type { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { approve, choose, reconcile } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, operate, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const dual = { agreement: { mode: 'dual' } } as const,
  reason = 'Second account';
const none = { studies: 0, votes: 0, adjudications: 0, forms: 0, outcomes: 0, gold: 0 };
const pathOf = (person: Caller) => `members/${person.id}/withdraw-work`;
const withdraw = async (review: Review, person: Caller, dryRun = false) =>
  (await operate(review, pathOf(person), { reason, dryRun })).withdrawal!;
const resultOf = async (stage: Screening, study: string) =>
  (await stage.read(stage.review.admin, study)).outcome!.finalResult;

async function exported(review: Review, name: string): Promise<string> {
  const { status, text } = await review.admin.get(`${review.path}/exports/${name}`);
  assert.equal(status, 200, text);
  return text;
}

test('studies that one person decided from two accounts are screened again, and the numbers follow', async () => {
  const review = await Review.create(daemon),
    stage = await Screening.add(review, dual);
  await review.addStudies([0, 1, 2, 3].map((at) => ({ title: `${at}` })));
  const [ada, twin, ben] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('reviewer'),
  ];
  for (const [at, study] of review.studies.entries())
    for (const person of [ada, twin]) await body(stage.decide(person, study, at < 2 ? 'include' : 'exclude'));
  assert.match(await exported(review, 'methods.txt'), /kappa = 1\.00/);
  await review.addForm();
  const { asOf } = (await read(review, `forms/${review.form}/exports/manifest.json`)).cut;
  const past = async () => {
    const files = [];
    for (const name of ['methods.txt', 'decisions.csv', 'outcomes.csv', 'screening.csv'])
      files.push(await exported(review, `${name}?asOf=${asOf}`));
    return files;
  };
  const earlier = await past(),
    counts = { ...none, studies: 4, votes: 4, outcomes: 4 };

  assert.deepEqual(await withdraw(review, twin, true), counts);
  await body(twin.get(review.path));
  assert.deepEqual(await withdraw(review, twin), counts);
  await twin.refused('NotFound', 'GET', review.path);
  const [entry] = (await read(review, 'audit-log')).items;
  assert.deepEqual([entry.command, JSON.parse(entry.request).reason], ['WithdrawMemberWork', reason]);
  assert.match(
    JSON.stringify(await read(review, `studies/${review.studies[0]}/profiles/${stage.profile}/history`)),
    new RegExp(`"withdrawn":true,"actorId":"${review.admin.id}"`),
  );
  assert.match(await exported(review, 'methods.txt'), /no decision is final yet.*still await a decision \(n = 4\)/s);
  assert.equal((await read(review, `profiles/${stage.profile}/agreement`)).items, 0);
  assert.equal((await stage.next(ada)).study, null);

  for (let left = 4; left > 0; left--) {
    const id = (await stage.next(ben)).study!;
    await body(stage.decide(ben, id, id === review.studies[0] ? 'include' : 'exclude'));
  }
  assert.match(await exported(review, 'methods.txt'), /by two reviewers.*75\.0% \(Cohen's kappa = 0\.50\)/);
  assert.deepEqual(await past(), earlier);
  assert.deepEqual(await withdraw(review, twin), none);
  await verified(review);
});

test('an adjudication ends with its author, or with a vote that it settled', async () => {
  const review = await Review.ready(daemon, 2),
    stage = await Screening.add(review, dual),
    [own, settled] = review.studies as [string, string];
  const [ada, ben, twin] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('reviewer', 'reconciler'),
  ];
  for (const [study, second, judge] of [
    [own, ben, twin],
    [settled, twin, review.admin],
  ] as const) {
    await body(stage.decide(ada, study, 'include'));
    await body(stage.decide(second, study, 'exclude'));
    await body(stage.adjudicate(judge, await stage.read(judge, study), 'include'));
  }
  assert.deepEqual(await withdraw(review, twin), { ...none, studies: 2, votes: 1, adjudications: 1, outcomes: 2 });
  assert.deepEqual([await resultOf(stage, own), await resultOf(stage, settled)], ['Conflict', 'Pending']);
  await body(stage.adjudicate(review.admin, (await stage.conflicts())[0]!, 'exclude'));
  await verified(review);
});

test('gold is retracted with its reconciler and outdated with a candidate, but not in a completed stage', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    twin = made.pair[1],
    judge = await review.member('reconciler');
  await reconcile(judge, made.task(0), choose({ n: 99 }));
  await approve(review);
  await operate(review, `stages/${review.stage}/complete`);
  const asOf = `&asOf=${(await made.manifest()).cut!.asOf}`,
    bytes = await made.file('answers.csv', asOf);
  for (const person of [...made.pair, judge]) {
    assert.deepEqual((await withdraw(review, person, true)).completedStages, [review.stage]);
    assert.equal(
      (await body(review.admin.finish(`${review.path}/${pathOf(person)}`, { body: { reason } }))).refusal,
      'StageCompleted',
    );
    await body(person.get(review.path));
  }
  assert.deepEqual(await made.states(), ['0 current', '1 current']);
  await body(review.admin.finish(`${review.path}/stages/${review.stage}/reopen`, { body: { reason } }));
  assert.deepEqual(await withdraw(review, judge), { ...none, studies: 1, gold: 1 });
  assert.deepEqual(await withdraw(review, twin), { ...none, studies: 2, forms: 2, gold: 1 });
  assert.deepEqual(await made.states(), ['1 outdated']);
  assert.equal(await made.file('answers.csv', asOf), bytes);
  await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({ n: 1 })));
  await verified(review);
});

test('a split or a restoration does not bring the work back, and no draft blocks the stage', async () => {
  const review = await Review.ready(daemon, 6),
    stage = await Screening.add(review, { agreement: { mode: 'single' } }),
    twin = await review.member('reviewer');
  const [primary, superseded, linked, removed, untouched, drafted] = review.studies as [
    string,
    string,
    string,
    string,
    string,
    string,
  ];
  for (const study of [primary, superseded, linked, removed]) {
    await body(stage.decide(twin, study, 'include'));
    await body(twin.post(`${review.session(study)}/complete`, review.body({ randomised: false })));
  }
  await new Tab(review, twin, drafted).put({ participants: 1 });
  await merge(review, superseded, primary);
  await merge(review, linked, untouched);
  await body(review.admin.post(`${review.path}/studies/${removed}/remove`, { reason }));
  assert.deepEqual(await withdraw(review, twin), { ...none, studies: 2, votes: 2, outcomes: 2, forms: 2 });
  await verified(review);
  for (const study of [superseded, linked]) await split(review, study);
  await body(review.admin.post(`${review.path}/studies/${removed}/restore`, {}));
  assert.deepEqual(await withdraw(review, twin, true), none);
  assert.equal((await read(review, `stages/${review.stage}/readiness`)).blockerCount, 0);
  await verified(review);
});

test('the counts do not show a blinded vote through the form that goes with it', async () => {
  const review = await Review.ready(daemon),
    stage = await Screening.add(review, dual, { formId: review.form }),
    twin = await review.member('reviewer');
  await body(stage.decide(twin, review.studies[0]!, 'include'));
  await body(twin.post(`${review.session()}/complete`, review.body({ randomised: false })));
  assert.deepEqual(await operate(review, pathOf(twin), { reason }), {
    changed: 0,
    deferred: 0,
    withdrawal: { ...none, studies: 1, votes: 1 },
  });
  assert.equal((await read(review, `studies/${review.studies[0]}`)).forms[0].places, 0);
});

test('work that is still being moved in must be adopted first, so that it cannot return later', async () => {
  const review = await Review.ready(daemon),
    twin = await review.member('reviewer'),
    external = await External.ofForm(review);
  await external.load(['studyId,randomised', `${review.studies[0]},no`], `reviewer=${twin.id}`);
  assert.deepEqual(await withdraw(review, twin, true), { ...none, external: 1 });
  const refused = await body(review.admin.finish(`${review.path}/${pathOf(twin)}`, { body: { reason } }));
  assert.deepEqual([refused.refusal, (await twin.get(review.path)).status], ['InUse', 200]);
  await external.adopt();
  assert.deepEqual(await withdraw(review, twin), { ...none, studies: 1, forms: 1 });
  await verified(review);
});

test('bad requests are refused, and two withdrawals at once withdraw each vote once', async () => {
  const review = await Review.ready(daemon, 60),
    { admin } = review,
    stage = await Screening.add(review, dual),
    twin = await review.member('reviewer');
  for (const study of review.studies) await body(stage.decide(twin, study, 'include'));
  const path = `${review.path}/${pathOf(twin)}`,
    token = `${dataOf(daemon)}/admin.token`;
  await admin.refused('ValidationFailed', 'POST', path, { body: {} });
  await admin.refused('StaleBase', 'POST', path, { body: { reason, base: { version: 9 } } });
  await admin.refused('Refused', 'POST', `${review.path}/${pathOf(admin)}`, { body: { reason } });
  await admin.refused('NotFound', 'POST', `${review.path}/members/${review.form}/withdraw-work`, { body: { reason } });
  writeFileSync(token, admin.token, { mode: 0o600 });
  assert.match(
    ctl(
      [
        'member',
        'withdraw',
        twin.id,
        '--dry-run',
        '--project',
        review.project,
        '--server',
        daemon.api,
        '--token-file',
        token,
      ],
      0,
    ),
    /votes\W+60/,
  );
  await Promise.all([withdraw(review, twin), withdraw(review, twin)]);
  for (const study of review.studies)
    assert.equal((await read(review, `studies/${study}/profiles/${stage.profile}/history`)).items.length, 2);
  await verified(review);
});
