// A member leaves, and changed criteria have some decisions checked again.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { askForAdditions } from './support/additions.js';
import { idle } from './support/adoption.js';
import type { Caller, Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { approve, start, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { setRolesOnPurpose } from './support/members.js';
import { operate } from './support/merging.js';
import { Review } from './support/review.js';
import { importFile, revManFile } from './support/revman.js';
import { body, Screening } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function todo(review: Review, person: Caller): Promise<string[]> {
  const overview: Schemas['Overview'] = await body(person.get(`${review.path}/overview?complete=true`));
  return overview.todo.filter(({ kind }) => kind !== 'fullTexts').map(({ kind, count }) => `${kind} ${count}`);
}

/** For a review without screening, whose checks always report that. */
const adminWork = async (review: Review) =>
  (await todo(review, review.admin)).filter((item) => !item.startsWith('findings'));

function asAdmin(review: Review, ...words: string[]): string {
  const token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  return ctl([...words, '--project', review.project, '--server', daemon.api, '--token-file', token], 0);
}

test('a member who leaves keeps her finished work, and her successor gets the rest', async () => {
  const chain = await Chain.ready(daemon, 2);
  const { review, ada, ben } = chain;
  const [finished, begun] = review.studies as [string, string];
  const cleo = await review.member('reviewer');
  for (const study of review.studies) await chain.include(study);
  for (const study of review.studies) await chain.extract(ben, study, 'complete');
  await chain.extract(ada, finished, 'complete');
  await chain.extract(ada, begun, 'save');
  const tab = new Tab(review, ada, finished);
  tab.base = (await body(ada.get(review.session(finished)))).versionId;
  tab.etag = (await body(ada.get(tab.at))).etag;
  await tab.put({ participants: 2 });
  assert.deepEqual(await todo(review, ada), ['unfinished 2']);
  assert.deepEqual(await todo(review, cleo), []);

  const untouched = { votes: 0, adjudications: 0, outcomes: 0, gold: 0 };
  const { withdrawal } = await operate(review, `members/${ada.id}/release`, { dryRun: true });
  assert.deepEqual(withdrawal, { ...untouched, studies: 1, forms: 1, keptVotes: 4, keptForms: 1 });
  assert.deepEqual(await todo(review, cleo), []);

  asAdmin(review, 'member', 'release', ada.id);
  assert.equal((await ada.get(`${review.path}/overview`)).status >= 403, true);
  assert.deepEqual(await todo(review, cleo), ['forms 1']);
  await chain.extract(cleo, begun, 'complete');
  assert.deepEqual(await todo(review, review.admin), ['comparisons 2']);
  assert.deepEqual(
    (await chain.readiness()).blockers.filter(({ reviewerId }) => reviewerId === ada.id),
    [],
  );
  await verified(review);
});

test('the forms of a member who was only removed are a to-do, and a review that was asked of her ends', async () => {
  const chain = await Chain.ready(daemon, 2);
  const { review, ada, ben } = chain;
  const [compared, begun] = review.studies as [string, string];
  const cleo = await review.member('reviewer');
  for (const study of review.studies) await chain.include(study);
  for (const person of [ada, ben]) await chain.extract(person, compared, 'complete');
  await chain.extract(cleo, begun, 'save');
  const path = taskPath(review, compared);
  const { generation } = (await start(review.admin, path)).bases;
  await body(review.admin.post(`${path}/task/request-review`, { generation, reviewerId: cleo.id, message: 'Look' }));
  await body(review.admin.post(`${review.path}/members`, { investigatorId: cleo.id, roles: [] }));
  assert.deepEqual(await todo(review, review.admin), ['leftForms 1', 'comparisons 1']);

  await operate(review, `members/${cleo.id}/release`, {});
  assert.deepEqual(await todo(review, review.admin), ['comparisons 1']);
  await setRolesOnPurpose(review, cleo.id, ['reviewer']);
  assert.deepEqual((await body(cleo.get(`${review.path}/requested-reviews`))).items, []);
  const own = await review.admin.post(`${review.path}/members/${review.admin.id}/release`, {});
  assert.equal(own.json.outcome, 'Refused');
  await verified(review);
});

test('a member who leaves is no longer asked for what the form gained', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  await askForAdditions(review);
  assert.deepEqual(await todo(review, ada), ['additions 1']);

  await operate(review, `members/${ada.id}/release`, {});
  assert.deepEqual(await todo(review, review.admin), ['comparisons 1']);
  await verified(review);
});

test('additions wait for the second reviewer, also while somebody without work leaves', async () => {
  const review = await Review.ready(daemon, 1, { target: 2 });
  const [ada, ben, cleo] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('reviewer'),
  ];
  for (const person of [ada, ben])
    await body(person.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  await askForAdditions(review);
  const { versionId } = await body(ben.get(review.session()));
  const added = { ...review.body({ country: 'Norway' }), formVersion: 2, baseVersion: versionId };
  await body(ben.post(`${review.session()}/complete`, added));
  assert.deepEqual(await adminWork(review), []);

  await operate(review, `members/${cleo.id}/release`, {});
  await verified(review);
  assert.deepEqual(await todo(review, ada), ['additions 1']);
});

test('a former reviewer’s draft on a finalised form is a to-do of those who stay, until it is set aside', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  const tab = new Tab(review, ada, review.studies[0]);
  tab.base = (await body(ada.get(review.session()))).versionId;
  tab.etag = (await body(ada.get(tab.at))).etag;
  await tab.put({ randomised: true });
  assert.deepEqual(await adminWork(review), []);

  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  assert.deepEqual(await adminWork(review), ['corrections 1']);
  async function corrections() {
    const findings: Schemas['ReviewFinding'][] = (await body(review.admin.get(`${review.path}/checks`))).findings;
    return findings.filter(({ kind }) => kind === 'unfinishedCorrection').map(({ detail }) => detail);
  }
  assert.match((await corrections()).join(), /is no longer a reviewer/);

  await operate(review, `members/${ada.id}/release`, {});
  assert.deepEqual(await adminWork(review), []);
  await operate(review, `stages/${review.stage}/complete`, {});
  assert.deepEqual(await corrections(), []);
});

test('the comparison that a leaver had begun is free at once', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const [ada, ben] = [await review.member('reviewer'), await review.member('reconciler')];
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await body(review.admin.post(`${taskPath(review)}/task/assign`, { assigneeId: ben.id }));
  await start(ben, taskPath(review));
  assert.deepEqual(await todo(review, review.admin), []);

  await operate(review, `members/${ben.id}/release`, {});
  assert.deepEqual(await todo(review, review.admin), ['comparisons 1']);
  await start(review.admin, taskPath(review));
  await verified(review);
});

test('begun additions are one to-do, which passes to the administrator if their reviewer is removed', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await approve(review);
  await askForAdditions(review);
  const tab = new Tab(review, ada, review.studies[0]);
  tab.base = (await body(ada.get(review.session()))).versionId;
  tab.etag = (await body(ada.get(tab.at))).etag;
  await tab.put({ randomised: true });
  assert.deepEqual(await todo(review, ada), ['additions 1']);

  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  assert.deepEqual(await adminWork(review), ['leftForms 1', 'corrections 1']);
  await operate(review, `members/${ada.id}/release`, {});
  assert.deepEqual(await adminWork(review), ['comparisons 1']);
});

test('after a recheck, whoever imported a study screens it again', async () => {
  const { review, get } = await importFile(daemon, revManFile([{ drug: 'Aspirin', rows: { Aas: [10, 20] } }]));
  const { admin, path } = review;
  const stages: Schemas['StageView'][] = (await get('/stages')).items;
  const { requiresInclude } = stages.find(({ formId }) => formId)!;
  const stage = stages.find(({ profileId }) => profileId === requiresInclude)!;
  const profile = `/profiles/${stage.profileId}`;
  const { version, definition } = await get(profile);
  const changed = { ...definition, agreement: { mode: 'single' }, criteria: 'Adults only' };
  await body(admin.post(`${path}${profile}/draft`, { baseVersion: version, definition: changed }));
  const policy = { completed: 'keepCounted', recheck: { decision: 'include' } };
  await body(admin.post(`${path}${profile}/publications`, { baseVersion: (await get(profile)).version, policy }));
  await idle(review);
  assert.ok((await todo(review, admin)).includes('votes 1'));
  const problems: Schemas['ReviewFinding'][] = (await get('/checks')).findings;
  const kinds = problems.map(({ kind }) => kind);
  assert.deepEqual([kinds.includes('undecided'), kinds.includes('leftOut')], [true, false]);
  const leftOut = await admin.get(`${path}/forms/${review.form}/exports/left-out.csv`);
  assert.match(leftOut.text, /notIncluded,"The study has final answers, but awaits a screening decision\."/);

  const [{ id }] = (await get('/studies')).items;
  assert.equal((await body(admin.post(`${path}/stages/${stage.id}/next`, {}))).study, id);
  await body(
    admin.post(`${path}/stages/${stage.id}/studies/${id}/decision`, { profileVersion: 2, decision: 'include' }),
  );
  const [analysis] = (await get('/analyses')).items;
  assert.equal((await get(`/analyses/${analysis.id}/result`)).rows.length, 1);
  await verified(review);
});

test('a recheck reopens only the exclusions with its reason, until it is revised away', async () => {
  const review = await Review.create(daemon);
  const exclusionReasons = ['age', 'design'].map((id) => ({ id, label: id }));
  const definition = { agreement: { mode: 'single' as const }, exclusionReasons };
  const stage = await Screening.add(review, definition);
  await review.addStudies(['Included', 'Children', 'Cohort'].map((title) => ({ title })));
  const ada = await review.member('reviewer');
  const [included, children, cohort] = review.studies as [string, string, string];
  await body(stage.decide(ada, included, 'include'));
  const { decisionId } = await body(stage.decide(ada, children, 'exclude', { reason: 'age' }));
  await body(stage.decide(ada, cohort, 'exclude', { reason: 'design' }));
  const results = () =>
    Promise.all(review.studies.map(async (study) => (await stage.read(review.admin, study)).outcome!.finalResult));
  const profile = `${review.path}/profiles/${stage.profile}`;
  const head = () => body(review.admin.get(profile));
  const draft = { baseVersion: (await head()).version, definition: { ...definition, criteria: 'Any age' } };
  await body(review.admin.post(`${profile}/draft`, draft));

  const { rechecks } = (await body(review.admin.finish(`${profile}/previews`))).result;
  assert.deepEqual(rechecks, [
    { recheck: { decision: 'include' }, studies: 1 },
    { recheck: { decision: 'exclude' }, studies: 2 },
    { recheck: { decision: 'exclude', reason: 'age' }, studies: 1 },
    { recheck: { decision: 'exclude', reason: 'design' }, studies: 1 },
  ]);
  for (const [completed, recheck, code] of [
    ['needsUpdating', { decision: 'include' }, 'recheckNotAllowed'],
    ['keepCounted', { decision: 'include', reason: 'age' }, 'reasonNotAllowed'],
    ['keepCounted', { decision: 'exclude', reason: 'language' }, 'unknownReason'],
  ]) {
    const request = { baseVersion: (await head()).version, policy: { completed, recheck } };
    assert.equal((await review.admin.post(`${profile}/publications`, request)).json.errors[0].code, code);
  }

  const { version: seen } = await body(review.admin.get(profile));
  asAdmin(
    review,
    'profile',
    'publish',
    stage.profile,
    '--base',
    `${seen}`,
    '--recheck',
    'exclude',
    '--exclusion-reason',
    'age',
  );
  await idle(review);
  assert.deepEqual(await results(), ['Included', 'Pending', 'Excluded']);
  assert.deepEqual(await todo(review, ada), ['votes 1']);
  assert.equal((await stage.decide(ada, children, 'include', { baseDecision: decisionId })).json.outcome, 'StaleBase');
  await verified(review);

  const revision = (policy: object) => ({ publishedVersion: 2, baseGeneration: 1, policy });
  const other = revision({ completed: 'keepCounted', recheck: { decision: 'include' } });
  assert.equal((await review.admin.post(`${profile}/policy`, other)).json.errors[0].code, 'recheckNotAllowed');
  await body(review.admin.finish(`${profile}/policy`, { body: revision({ completed: 'keepCounted' }) }));
  assert.deepEqual(await results(), ['Included', 'Excluded', 'Excluded']);
  await verified(review);
});
