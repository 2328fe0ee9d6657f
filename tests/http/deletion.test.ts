// Deleting unused definitions and archived projects, and settling the work of a member who left.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { asOperator, newKey } from './support/caller.js';
import { archive } from './support/archive.js';
import { Daemon } from './support/daemon.js';
import { Extraction } from './support/extraction.js';
import { ctl } from './support/locks.js';
import { operate, read } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { stop, verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const single = { agreement: { mode: 'single' } } as const;

/** `succeeded`, or the outcome with which the operation was refused. */
async function remove(review: Review, path: string): Promise<string> {
  const { status, json, text } = await review.admin.ask('DELETE', `${review.path}/${path}`, {
    headers: { Prefer: 'wait=30' },
  });
  assert.equal(status, json.operation ? 409 : 200, text);
  return json.operation?.refusal ?? json.status;
}

function asAdmin(review: Review, line: string): string {
  const token = `${daemon.control}.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const words = [...line.split(' '), '--project', review.project, '--token-file', token, '--server', daemon.api];
  return execFileSync(`${process.env['EVIDENCED_BIN']}/evidencectl`, words, { encoding: 'utf8', stdio: 'pipe' });
}

test('an unused stage, profile and form are deleted, and the work beside them stays', async () => {
  const review = await Review.ready(daemon, 2),
    { admin, path } = review,
    ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: true })));
  const spare = await review.addForm(),
    screening = await Screening.add(review, single);
  const twin = await body(admin.post(`${path}/stages`, { name: 'Twin', formId: review.form }));
  assert.match(
    String((await admin.refused('InUse', 'DELETE', `${path}/profiles/${screening.profile}`))['detail']),
    /"Screening" uses it/,
  );
  await admin.refused('InUse', 'DELETE', `${path}/forms/${spare.form}`);
  await admin.refused('NotFound', 'DELETE', `${path}/forms/${screening.profile}`);
  for (const target of [
    `stages/${twin.id}`,
    `stages/${screening.stage}`,
    `profiles/${screening.profile}`,
    `stages/${spare.stage}`,
    `forms/${spare.form}`,
  ]) {
    assert.equal(await remove(review, target), 'succeeded', target);
    await admin.refused('NotFound', 'GET', `${path}/${target}`);
  }
  const other = await review.addForm(),
    criteria = await Screening.add(review, single);
  for (const line of [
    `stage delete ${other.stage}`,
    `form delete ${other.form}`,
    `stage delete ${criteria.stage}`,
    `profile delete ${criteria.profile}`,
  ])
    assert.match(asAdmin(review, line), /succeeded/);
  const ids = async (list: string) => (await read(review, list)).items.map(({ id }: { id: string }) => id);
  assert.deepEqual(
    [await ids('stages'), await ids('forms'), await ids('profiles')],
    [[review.stage], [review.form], []],
  );
  assert.equal((await body(ada.get(review.session()))).state, 'completed');
  await verified(review);
});

test('a notice about a deleted stage is not damage', async () => {
  const review = await Review.ready(daemon, 1),
    ada = await review.member('reviewer'),
    { stage } = await Screening.add(review, single);
  await operate(review, `stages/${stage}/settings`, { baseVersion: 1, clear: ['profileId'] });
  await until('the notice', async () =>
    (await body(ada.get(`${review.path}/inbox`))).items.some((item: any) => item.subjectId === stage),
  );
  assert.equal(await remove(review, `stages/${stage}`), 'succeeded');
  await verified(review);
});

test('a vote, a draft or a claim keeps its stage, profile and form, which stay usable', async () => {
  const review = await Review.ready(daemon, 2),
    { admin, path } = review,
    ada = await review.member('reviewer');
  const screening = await Screening.add(review, single),
    tab = new Tab(review, ada);
  await body(screening.decide(ada, review.studies[0]!, 'include'));
  await tab.put({ participants: 7 });
  assert.deepEqual(
    [await remove(review, `stages/${screening.stage}`), await remove(review, `stages/${review.stage}`)],
    ['InUse', 'InUse'],
  );
  assert.throws(() => asAdmin(review, `stage delete ${screening.stage}`), /InUse\. It has votes, sessions or drafts/);
  assert.equal((await screening.next(ada)).study, review.studies[1]);
  assert.match(String((await admin.refused('InUse', 'DELETE', screening.path))['detail']), /claim/);
  await operate(review, `stages/${screening.stage}/settings`, { baseVersion: 1, clear: ['profileId'] });
  await operate(review, `stages/${review.stage}/settings`, { baseVersion: 1, clear: ['formId'] });
  assert.deepEqual(
    [await remove(review, `profiles/${screening.profile}`), await remove(review, `forms/${review.form}`)],
    ['InUse', 'InUse'],
  );
  assert.deepEqual((await body(admin.get(`${path}/fences`))).items, []);
  await verified(review);
});

test('the last stage of a required profile cannot be deleted, or drop that profile', async () => {
  const review = await Review.ready(daemon, 1),
    { admin, path } = review,
    fullText = await Screening.add(review, single);
  const twin = await body(admin.post(`${path}/stages`, { name: 'Twin', profileId: fullText.profile }));
  const later = await body(
    admin.post(`${path}/stages`, { name: 'Later', formId: review.form, requiresInclude: fullText.profile }),
  );
  assert.equal(await remove(review, `stages/${twin.id}`), 'succeeded');
  assert.match(
    String((await admin.refused('InUse', 'DELETE', fullText.path))['detail']),
    /"Later" requires an inclusion/,
  );
  const other = await Screening.add(review, single),
    settings = `${fullText.path}/settings`;
  for (const change of [{ clear: ['profileId'] }, { profileId: other.profile }])
    assert.match(
      String((await admin.refused('InUse', 'POST', settings, { body: { baseVersion: 1, ...change } }))['detail']),
      /"Later" requires/,
    );
  await admin.refused('InUse', 'POST', `${other.path}/settings`, {
    body: { baseVersion: 1, clear: ['profileId'], requiresInclude: other.profile },
  });
  await operate(review, `stages/${fullText.stage}/settings`, { baseVersion: 1, maxUnfinishedStudies: 2 });
  assert.deepEqual(
    [await remove(review, `stages/${later.id}`), await remove(review, `stages/${fullText.stage}`)],
    ['succeeded', 'succeeded'],
  );
});

test('deleting a stage, profile or form leaves earlier exports as they were', async () => {
  const made = await Extraction.done(daemon, 2),
    { review } = made,
    { admin, path } = review;
  await made.vote(1, 'exclude');
  const unchained = await body(
    admin.post(`${path}/stages`, { name: 'Unchained', formId: review.form, clear: ['requiresInclude'] }),
  );
  const spare = await review.addForm(),
    screening = await Screening.add(review, single);
  const before = await archive(review),
    asOf = ['--as-of', before.manifest.cut.asOf];
  for (const target of [
    `stages/${unchained.id}`,
    `stages/${screening.stage}`,
    `profiles/${screening.profile}`,
    `stages/${spare.stage}`,
    `forms/${spare.form}`,
  ])
    assert.equal(await remove(review, target), 'succeeded');
  assert.deepEqual((await archive(review, ...asOf)).versioned, before.versioned);
  const now = await archive(review),
    { manifest } = now;
  assert.deepEqual(
    [before.cells('answers.csv', 'study/id').length, now.cells('answers.csv', 'study/id').length],
    [4, 2],
  );
  assert.deepEqual(
    [before.manifest.forms.length, before.manifest.profiles.length, manifest.forms.length, manifest.profiles.length],
    [2, 3, 1, 2],
  );
  await admin.refused('NotFound', 'GET', `${path}/forms/${spare.form}/exports/answers.csv`);
});

test('an archived project is listed as such, and its deletion survives SIGKILL', async () => {
  const review = await Review.ready(daemon, 300),
    { admin, path } = review,
    ada = await review.member('reviewer'),
    ben = await review.member('admin');
  await review.worked(ada);
  const listed = async () =>
    (await body(ada.get('/v1/projects'))).items.map(({ archived }: { archived?: boolean }) => archived ?? false);
  assert.deepEqual(await listed(), [false]);
  await admin.refused('InUse', 'DELETE', path);
  await body(admin.post(`${path}/enrolment`, { enrolled: false }));
  assert.deepEqual(await listed(), [true]);
  await ada.refused('Refused', 'DELETE', path);
  await admin.refused('NotFound', 'GET', `${path}/deletion`);

  await stop(daemon);
  await daemon.restart({ EVIDENCED_CRASH_AT: 'commit-known:1' });
  await assert.rejects(admin.ask('DELETE', path));
  assert.equal(await daemon.ended(), 'SIGKILL');
  await daemon.restart();
  for (const person of [admin, ada]) await person.refused('NotFound', 'GET', `${path}/studies`);
  assert.deepEqual(await listed(), []);
  assert.equal((await ctl(daemon, 'project', 'delete', review.project)).status, 0);
  const deletion = await body(admin.get(`${path}/deletion`));
  assert.ok(
    deletion.status === 'succeeded' && deletion.requestedBy === admin.id && deletion.erased > 600,
    JSON.stringify(deletion),
  );
  assert.deepEqual(await body(admin.ask('DELETE', path)), deletion);
  await ben.refused('NotFound', 'GET', `${path}/deletion`);
  assert.ok(!(await asOperator(daemon, 'GET', '/v1/projects')).text.includes(review.project));
});

test('the key that created a deleted project does not create it again', async () => {
  const { admin } = await Review.create(daemon),
    raw = { body: { name: 'Short-lived' }, key: newKey() };
  const { id } = await body(admin.ask('POST', '/v1/projects', raw));
  for (const words of [
    ['archive', '--project', id],
    ['delete', id],
  ])
    assert.equal((await ctl(daemon, 'project', ...words)).status, 0);
  await admin.refused('Refused', 'POST', '/v1/projects', raw);
});

test('a stage is completed without force after the work of a removed member is settled', async () => {
  const review = await Review.ready(daemon, 3),
    { admin, path, form } = review,
    ada = await review.member('reviewer');
  const [drafted, alsoDrafted, saved] = review.studies as [string, string, string];
  for (const study of [drafted, alsoDrafted]) await new Tab(review, ada, study).put({ participants: 7 });
  const { versionId, draftEtag } = await body(
    ada.post(`${review.session(saved)}/save`, review.body({ participants: 1 })),
  );
  await Object.assign(new Tab(review, ada, saved), { base: versionId, etag: draftEtag }).put({ participants: 2 });
  const draft = (study: string) => `${path}/studies/${study}/forms/${form}/reviewers/${ada.id}/draft`;
  await admin.refused('Refused', 'DELETE', draft(drafted));
  await body(admin.post(`${path}/members`, { investigatorId: ada.id, roles: [] }));
  assert.equal((await read(review, `stages/${review.stage}/readiness`)).blockerCount, 4);

  for (const study of [drafted, saved]) await body(admin.ask('DELETE', draft(study)));
  await admin.refused('NotFound', 'DELETE', draft(drafted));
  asAdmin(review, `draft discard --study ${alsoDrafted} --form ${form} --reviewer ${ada.id}`);
  asAdmin(review, `session withdraw ${versionId} --study ${saved} --form ${form} --reviewer ${ada.id}`);
  await operate(review, `stages/${review.stage}/complete`);
  assert.match((await admin.get(`${path}/studies/${drafted}/history`)).text, /iscarded/);
  await verified(review);
});
