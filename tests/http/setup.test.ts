// A project with its roles, stages, profiles and forms from one request.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { operate, read } from './support/merging.js';
import { questions, Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const profile = { agreement: { mode: 'single' }, criteria: 'Trials' },
  form = { capacity: { target: 1 }, questions };
const setup = {
  stages: [
    { name: 'A', profile },
    { name: 'B', profile },
    { name: 'C', form },
  ],
};

test('a project begins with its roles and a chain of published stages', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project'),
    roles = ['admin', 'reviewer'];
  const { id } = await body(admin.post('/v1/projects', { name: 'P', roles, setup }));
  const get = (path: string) => body(admin.get(`/v1/projects/${id}${path}`));
  const [a, b, c] = (await get('/stages')).items;
  assert.deepEqual((await get('')).roles, roles);
  assert.deepEqual(
    [a, b, c].map((stage) => stage.requiresInclude),
    [undefined, a.profileId, b.profileId],
  );
  assert.equal((await get(`/profiles/${b.profileId}`)).definition.criteria, 'Trials');
  assert.equal((await get(`/forms/${c.formId}`)).publishedVersion, 1);
});

test('an invalid part is named, and nothing is created', async () => {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const last = (stage: object) => ({ setup: { stages: [...setup.stages, { name: 'D', ...stage }] } });
  for (const [pointer, request] of Object.entries({
    '/roles': { roles: ['reviewer'] },
    '/roles/1': { roles: ['admin', 'owner'] },
    '/setup/stages': { setup: { stages: [] } },
    '/setup/stages/3/name': last({ name: ' ' }),
    '/setup/stages/3/profile/exclusionReasons': last({ profile: { ...profile, reasonRequired: true } }),
    '/setup/stages/3/form/capacity/cap': last({ form: { ...form, capacity: { target: 2, cap: 1 } } }),
    '/setup/stages/3/form/questions/1/id': last({ form: { ...form, questions: [questions[0], questions[0]] } }),
  }))
    assert.equal((await admin.post('/v1/projects', { name: 'P', ...request })).json.errors[0].pointer, pointer);
  assert.deepEqual((await body(admin.get('/v1/projects'))).items, []);
});

test('an empty project is set up once, and its forms keep different questions of one id apart', async () => {
  const review = await Review.create(daemon),
    reviewer = await review.member('reviewer'),
    path = `${review.path}/setup`;
  const other = { ...form, questions: [{ id: 'participants', label: 'Who took part?', kind: 'text' }] };
  await review.addStudies([{ title: 'Zinc' }]);
  await review.admin.refused('ValidationFailed', 'POST', path, { body: { stages: [] } });
  await body(
    review.admin.post(path, {
      stages: [
        { name: 'A', form },
        { name: 'B', form: other },
      ],
    }),
  );
  await review.admin.refused('Refused', 'POST', path, { body: setup });
  const [a, b] = (await read(review, 'stages')).items;
  for (const [{ id, formId }, participants] of [
    [a, 40],
    [b, 'Adults'],
  ])
    await body(
      reviewer.post(`${review.session(undefined, formId)}/save`, review.body({ participants }, { stage: id })),
    );
  await verified(review);
});

test('a stage names the screening that its form bypasses, unless that branches', async () => {
  const review = await Review.create(daemon),
    [first, second, extraction] = setup.stages;
  await body(review.admin.post(`${review.path}/setup`, { stages: [extraction, first, { name: 'D', form }, second] }));
  const [a, b, c] = (await read(review, 'stages')).items;
  const bypassed = async () =>
    (await read(review, 'stages')).items.flatMap((stage: Schemas['StageView']) =>
      stage.bypassedProfileId ? [stage.name, stage.bypassedProfileId] : [],
    );
  assert.deepEqual(await bypassed(), ['C', b.profileId, 'D', b.profileId]);
  await operate(review, `stages/${c.id}/settings`, { baseVersion: 1, requiresInclude: b.profileId });
  assert.deepEqual(await bypassed(), ['D', b.profileId]);
  const { id } = await body(review.admin.post(`${review.path}/profiles`, { name: 'E', definition: profile }));
  await body(review.admin.post(`${review.path}/stages`, { name: 'E', profileId: id, requiresInclude: a.profileId }));
  assert.deepEqual(await bypassed(), []);
});

test('evidencectl creates a project from a file', () => {
  const file = `${dataOf(daemon)}/setup.json`,
    control = ['--control', daemon.control];
  writeFileSync(file, JSON.stringify(setup));
  const project = ctl(['project', 'create', 'P', '--setup', file, ...control]).trim();
  assert.equal(JSON.parse(ctl(['stage', 'list', '--json', '--project', project, ...control])).items.length, 3);
});

test('a later stage is created with its published profile, or neither is', async () => {
  const { admin, path } = await Review.create(daemon),
    request = { name: 'Second look', profile, order: 'priority' };
  await admin.refused('ValidationFailed', 'POST', `${path}/stages`, {
    body: { ...request, profile: { ...profile, reasonRequired: true } },
  });
  await admin.refused('ValidationFailed', 'POST', `${path}/stages`, {
    body: { ...request, requiresInclude: admin.id },
  });
  const { id } = await body(admin.post(`${path}/stages`, request)),
    { profileId } = await body(admin.get(`${path}/stages/${id}`));
  await admin.refused('Refused', 'POST', `${path}/stages`, { body: { ...request, profileId } });
  const [made, ...others] = (await body(admin.get(`${path}/profiles`))).items;
  assert.deepEqual([made.id, made.name, made.publishedVersion, others], [profileId, 'Second look', 1, []]);
});

test('a rename is refused if the name is no longer its base', async () => {
  const { admin, path, form: formId, stage } = await Review.ready(daemon, 1);
  for (const target of [path, `${path}/forms/${formId}`, `${path}/stages/${stage}`]) {
    const { name: baseName } = await body(admin.get(target));
    await body(admin.post(`${target}/name`, { name: 'First', baseName }));
    await admin.refused('StaleBase', 'POST', `${target}/name`, { body: { name: 'Second', baseName } });
    assert.equal((await body(admin.get(target))).name, 'First');
  }
});
