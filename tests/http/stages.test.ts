// Stage settings, completion, change requests, and their evidencectl verbs.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl } from './support/locks.js';
import { posted, read, settled, summary } from './support/publishing.js';
import { Review } from './support/review.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function setUp(studies = 1) {
  const review = await Review.ready(daemon, studies),
    stage = `${review.path}/stages/${review.stage}`;
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  const done = await posted(ada, `${review.session()}/complete`, review.body({ randomised: false }));
  return { review, admin: review.admin, ada, ben, stage, done };
}

test('a lower target needs confirming and releases surplus claims; rebinding keeps saved work', async () => {
  const { review, admin, ben, stage } = await setUp();
  await posted(ben, `${stage}/next`, {});
  for (const [change, code] of [
    [{ capacity: { target: 1 } }, 'capacityLowered'],
    [{ clear: ['name'] }, 'notClearable'],
    [{ profileId: newKey() }, 'unknownProfile'],
  ] as const)
    assert.equal((await admin.post(`${stage}/settings`, { baseVersion: 1, ...change })).json.errors[0].code, code);
  await posted(admin, `${stage}/settings`, { baseVersion: 1, capacity: { target: 1 }, force: true });
  assert.deepEqual([(await summary(review)).ready, (await admin.get(`${stage}/claims`)).json.items], [true, []]);
  await admin.refused('StaleBase', 'POST', `${stage}/settings`, { body: { baseVersion: 1 } });
  await posted(admin, `${stage}/settings`, { baseVersion: 2, formId: (await review.addForm()).form });
  assert.equal((await posted(ben, `${stage}/next`, {})).study, review.studies[0]);
  const late = await posted(admin, `${review.path}/stages`, { name: 'Late', formId: review.form });
  await settled(review);
  assert.deepEqual((await read(review, `/forms/${review.form}`)).stages, [late.id]);
  assert.equal((await read(review, `/studies?stage=${late.id}&state=ready`)).items.length, 1);
  await verified(review);
});

test('a slot keeps the settings that admitted it, until it is withdrawn and taken again', async () => {
  const { review, admin, ada, stage, done } = await setUp();
  const admitted = async () => (await summary(review)).members![0]!.admittedUnder;
  const save = (baseVersion: string) => posted(ada, `${review.session()}/save`, { ...review.body({}), baseVersion });
  await posted(admin, `${stage}/settings`, { baseVersion: 1, sessionTimeoutMinutes: 7 });
  const saved = await save(done.versionId);
  assert.deepEqual(await admitted(), { stageId: review.stage, settingsVersion: 1 });
  await save(
    (
      await posted(ada, `${review.session()}/withdraw`, {
        stage: review.stage,
        baseVersion: saved.versionId,
        draft: null,
      })
    ).versionId,
  );
  assert.deepEqual(await admitted(), { stageId: review.stage, settingsVersion: 2 });
  await verified(review);
});

test('completion lists what blocks it, and can be forced', async () => {
  const { review, admin, ada, ben, stage } = await setUp(4);
  const [, claimed, incomplete, drafted] = review.studies;
  await posted(ben, `${stage}/studies/${claimed}/claim`, {});
  await posted(ada, `${review.session(incomplete)}/save`, review.body({}));
  await new Tab(review, ben, drafted).put({ participants: 1 });
  for (const dryRun of [true, false]) {
    const { refusal, result } = await posted(admin, `${stage}/complete`, { dryRun });
    assert.deepEqual(
      [refusal, result.blockerCount, result.belowTarget, (await admin.get(stage)).json.status],
      ['NotReady', 3, 4, 'Active'],
    );
    assert.deepEqual(Object.fromEntries(result.blockers.map((one: any) => [one.kind, one.studyId])), {
      claim: claimed,
      incomplete,
      draft: drafted,
    });
    assert.deepEqual((await admin.get(`${stage}/readiness`)).json, {
      status: 'Active',
      ready: false,
      belowTarget: 4,
      unopened: 0,
      arrivals: 0,
      blockerCount: 3,
      blockers: result.blockers,
    });
  }
  assert.equal((await posted(admin, `${stage}/complete`, { force: true })).status, 'succeeded');
  assert.deepEqual([(await admin.get(`${stage}/claims`)).json.items, (await read(review, '/fences')).items], [[], []]);
  await admin.refused('StageCompleted', 'POST', `${review.path}/forms/${review.form}/publications`, {
    body: { baseVersion: 3 },
  });
  await verified(review);
});

test("an approved change is the requester's, and approval checks bases and roles again", async () => {
  const { review, admin, ada, ben, stage, done } = await setUp();
  await posted(admin, `${stage}/complete`, {});
  const complete = review.body({ participants: 9 }, { baseVersion: done.versionId });
  await ada.refused('StageCompleted', 'POST', `${review.session()}/complete`, { body: complete });
  const asked = (change: object) => ({ studyId: review.studies[0], reason: 'Missed it', change });
  const file = async () =>
    `${review.path}/change-requests/${(await posted(ada, `${stage}/change-requests`, asked({ complete }))).id}`;
  await ada.refused('ValidationFailed', 'POST', `${stage}/change-requests`, {
    body: asked({ complete, save: complete }),
  });
  await ada.refused('Refused', 'POST', `${stage}/change-requests`, { body: asked({ settings: { baseVersion: 1 } }) });
  const first = await file(),
    second = await file();
  assert.equal((await admin.get(first)).json.change.complete.answers[0].value, 9);
  await ben.refused('NotFound', 'GET', first);
  for (const [who, count] of [
    [admin, 2],
    [ada, 2],
    [ben, 0],
  ] as const)
    assert.equal((await who.get(`${stage}/change-requests`)).json.items.length, count);
  await posted(admin, `${first}/approve`, {});
  const session = (await ada.get(review.session())).json;
  assert.deepEqual([session.versionSeq, session.state, session.answers.length], [2, 'completed', 2]);
  await admin.refused('AlreadyDecided', 'POST', `${first}/approve`, { body: {} });
  await admin.refused('StaleBase', 'POST', `${second}/approve`, { body: {} });
  await posted(admin, `${review.path}/members`, { investigatorId: ada.id, roles: ['observer'] });
  await admin.refused('Refused', 'POST', `${second}/approve`, { body: {} });
  await posted(admin, `${stage}/reopen`, { reason: 'More work' });
  assert.equal((await posted(admin, `${stage}/complete`, {})).result.blockers[0].kind, 'changeRequest');
  await posted(ada, `${second}/reject`, {});
  assert.equal((await posted(admin, `${stage}/complete`, {})).status, 'succeeded');
  await verified(review);
});

test('a conflict blocks a screening stage, and a vote can be corrected after completion', async () => {
  const { review, admin, ada, ben } = await setUp(),
    studyId = review.studies[0];
  const { id } = await posted(admin, `${review.path}/profiles`, {
    name: 'P',
    definition: { agreement: { mode: 'dual' } },
  });
  await posted(admin, `${review.path}/profiles/${id}/publications`, { baseVersion: 1 });
  const stage = `${review.path}/stages/${(await posted(admin, `${review.path}/stages`, { name: 'S', profileId: id })).id}`;
  await posted(ada, `${stage}/studies/${studyId}/decision`, { decision: 'include', profileVersion: 1 });
  const { decisionId } = await posted(ben, `${stage}/studies/${studyId}/decision`, {
    decision: 'exclude',
    profileVersion: 1,
  });
  assert.deepEqual((await posted(admin, `${stage}/complete`, { force: true })).result.blockers, [
    { kind: 'conflict', studyId },
  ]);
  const change = { decide: { decision: 'include', profileVersion: 1, baseDecision: decisionId } };
  const request = await posted(ben, `${stage}/change-requests`, { studyId, reason: 'Misread', change });
  await posted(admin, `${review.path}/change-requests/${request.id}/approve`, {});
  assert.equal((await read(review, `/studies/${studyId}/profiles/${id}`)).outcome.finalResult, 'Included');
  await verified(review);
});

test('a project, a form and a stage can be renamed', async () => {
  const { review, admin, ada, stage } = await setUp();
  for (const path of [review.path, `${review.path}/forms/${review.form}`, stage]) {
    await admin.refused('ValidationFailed', 'POST', `${path}/name`, { body: { name: ' ' } });
    await posted(admin, `${path}/name`, { name: 'New' });
    assert.equal((await ada.get(path)).json.name, 'New');
  }
  assert.equal((await ada.get('/v1/projects')).json.items[0].name, 'New');
});

test('evidencectl changes a form and completes its stage', async () => {
  const { review, admin, stage: path } = await setUp(),
    { form, stage } = review;
  const token = join(dirname(daemon.control), 'token'),
    file = join(dirname(daemon.control), 'form.json');
  writeFileSync(token, admin.token, { mode: 0o600 });
  writeFileSync(
    file,
    JSON.stringify({
      questions: [{ id: 'blinding', label: 'Blinded?', kind: 'choice', options: [{ id: 'yes', label: 'Yes' }] }],
    }),
  );
  const run = async (line: string, expected: RegExp, status = 0) => {
    const result = await ctl(
      daemon,
      ...line.split(' '),
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      token,
    );
    assert.equal(result.status, status, `${line}: ${result.error}`);
    assert.match(result.out + result.error, expected);
  };
  await run(`form edit ${file} --form ${form} --base 3`, new RegExp(form));
  await run(`form diff 1 --form ${form}`, /randomised +removed/);
  await run(`form preview ${form}`, /impact.completed +1/);
  await run(
    `form publish --form ${form} --base 5 --policy needsUpdating --map-option blinding/single=yes`,
    /formVersion {2}2\npublication succeeded/,
  );
  await run(`operation impact ${(await settled(review)).id}`, new RegExp(`${review.studies[0]} .* completed +1`));
  await run('stage fold of', /on or off/, 2);
  await run('stage fold off', /succeeded/);
  await run(`stage progress ${stage}`, /foldOff/);
  await run(`stage complete ${stage}`, /needsUpdating.*NotReady/s, 3);
  await run(`policy set 2 --form ${form} --policy keepCounted --no-additions --base 1`, /changed +1/);
  await run(`stage set ${stage} --set target=3 --set maxUnfinishedStudies=4 --set profileId=`, /succeeded/);
  await run(`stage rename ${stage} Renamed`, new RegExp(stage));
  await run(`stage complete ${stage}`, /belowTarget +1/);
  const { id } = await posted(admin, `${path}/change-requests`, {
    reason: 'Longer',
    change: { settings: { baseVersion: 2, sessionTimeoutMinutes: 7 } },
  });
  await run(`change approve ${id}`, new RegExp(id));
  await run(`change list ${stage}`, /approved +PublishStageSettings/);
  await run(`operation cancel ${(await settled(review)).id}`, /AlreadyDecided/, 3);
  await run(`stage show ${stage}`, /Renamed.*Completed.*sessionTimeoutMinutes +7.*maxUnfinishedStudies +4/s);
  await run(`stage reopen ${stage} --reason Update`, new RegExp(stage));
  await run('definition history', /reopened.*Update/);
  await run('fence list', /^$/);
  const profile = await posted(admin, `${review.path}/profiles`, {
    name: 'P',
    definition: { agreement: { mode: 'dual' } },
  });
  await run(`profile publish ${profile.id}`, /publishedVersion +1/);
});
