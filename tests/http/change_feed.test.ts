// The change feed. Races and clocks are in tests/command/test_change_feed.c, and failovers in cluster/.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { bulkUpdate, undoUpdate } from './support/bulk.js';
import { Follower, nameOf } from './support/change_feed.js';
import { ChangingReview } from './support/changing_review.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { importCsv } from './support/flow.js';
import { checked, ctl, dataOf, restore } from './support/integrity.js';
import { merge, split } from './support/merging.js';
import { settled } from './support/publishing.js';
import { generator } from './support/random.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { startTeam } from './support/sign_in.js';
import { stop } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function following(review: Review): Promise<Follower> {
  const follower = new Follower(review);
  await settled(review);
  await follower.catchUp();
  return follower;
}

const namesOf = async (follower: Follower) => (await follower.catchUp()).map(nameOf);

test('without a cursor it lists every record once, at any page size', async () => {
  const review = await Review.ready(daemon, 5);
  await settled(review);
  const whole = await new Follower(review).catchUp();
  const definitions = [`project ${review.project}`, `member ${review.admin.id}`];
  definitions.push(`form ${review.form}`, `stage ${review.stage}`);
  assert.deepEqual(whole.map(nameOf).sort(), [...definitions, ...review.studies.map((id) => `study ${id}`)].sort());
  for (const limit of [1, 2, whole.length]) assert.deepEqual(await new Follower(review).catchUp(limit), whole);
});

test("a Save is listed with its receipt's stamp and without its answers", async () => {
  const review = await Review.ready(daemon, 2);
  const ada = await review.member('reviewer');
  const follower = await following(review);
  const { cursor } = follower;
  assert.deepEqual(await body(follower.ask()), { items: [], cursor, hasMore: false });

  const { stamp } = await body(ada.post(`${review.session()}/save`, review.body({ remarks: 'secret' })));
  const { json, headers } = await follower.ask();
  assert.deepEqual(json.items, [{ kind: 'study', id: review.studies[0], stamp }]);
  assert.deepEqual([headers.get('read-consistency'), headers.get('as-of')], ['authoritative', null]);
  assert.deepEqual(await body(follower.ask()), json, 'a cursor can be used again');
});

test('each definition is listed when it changes or is deleted', async () => {
  const review = await Review.ready(daemon);
  const { admin, path, project } = review;
  const { profile, stage } = await Screening.add(review, { agreement: { mode: 'single' } });
  const follower = await following(review);
  const version = async (of: string) => (await body(admin.get(`${path}/${of}`))).version;
  const lists = async (name: string, route: string, request: object) => {
    await body(admin.post(`${path}/${route}`, request));
    assert.deepEqual(await namesOf(follower), [name], route);
  };

  await lists(`project ${project}`, 'name', { name: 'Stroke' });
  await lists(`stage ${stage}`, `stages/${stage}/name`, { name: 'Abstracts' });
  await lists(`form ${review.form}`, `forms/${review.form}/draft`, {
    baseVersion: await version(`forms/${review.form}`),
    questions: [{ id: 'n', label: 'How many?', kind: 'integer' }],
  });
  await lists(`profile ${profile}`, `profiles/${profile}/draft`, {
    baseVersion: await version(`profiles/${profile}`),
    definition: { agreement: { mode: 'dual' } },
  });
  await lists(`highlights ${project}`, 'highlights', { baseVersion: 0, include: ['random*'], exclude: [] });
  await lists(`protocol ${project}`, 'protocol', { baseVersion: 0, statements: { question: 'Does it help?' } });

  const ada = await review.member('observer');
  assert.deepEqual(await namesOf(follower), [`project ${project}`, `member ${ada.id}`]);

  await lists(`stage ${stage}`, `stages/${stage}/name`, { name: 'Unused' });
  await admin.ask('DELETE', `${path}/stages/${stage}`, { headers: { Prefer: 'wait=30' } });
  await settled(review);
  assert.deepEqual(await namesOf(follower), [`deletedDefinition ${stage}`]);
  assert.deepEqual(await namesOf(follower), []);
});

test("an import's source and an external step are listed as the protocol", async () => {
  const review = await Review.ready(daemon);
  const { admin, path, project } = review;
  const { id } = await importCsv(review, 'title\nImported\n');
  const follower = await following(review);
  const lists = async (route: string, request: object) => {
    const { stamp } = await body(admin.post(`${path}/${route}`, request));
    assert.deepEqual(await follower.catchUp(), [{ kind: 'protocol', id: project, stamp }], route);
  };

  await lists(`imports/${id}/source`, { baseVersion: 0, sourceType: 'register' });
  await lists('prisma/steps', { kind: 'duplicates', count: 3 });
  await lists(`imports/${id}/source`, { baseVersion: 1, sourceType: 'database' });
  assert.deepEqual(await namesOf(follower), []);
});

test("a colleague's private tag leaves no trace", async () => {
  const review = await Review.ready(daemon);
  const ada = await review.member('reviewer');
  const follower = await following(review);
  await body(ada.post(`${review.path}/studies/${review.studies[0]}/tags`, { name: 'Doubtful' }));
  assert.deepEqual(await namesOf(follower), []);
});

test('a study that is removed, merged or undone says so', async () => {
  const review = await Review.ready(daemon, 2);
  const { admin, path } = review;
  const [study = '', other = ''] = review.studies;
  const follower = await following(review);
  const stateOf = async (id: string) => {
    await follower.catchUp();
    const { removed, mergedInto } = follower.latest.get(`study ${id}`)!;
    return [removed, mergedInto];
  };

  await body(admin.post(`${path}/studies/${study}/remove`, { reason: 'Wrong paper' }));
  assert.deepEqual(await stateOf(study), [true, undefined]);
  await body(admin.post(`${path}/studies/${study}/restore`, { reason: 'No mistake' }));
  assert.deepEqual(await stateOf(study), [undefined, undefined]);
  await merge(review, study, other);
  assert.deepEqual(await stateOf(study), [true, other]);
  await split(review, study);
  assert.deepEqual(await stateOf(study), [undefined, undefined]);

  const { id } = await importCsv(review, 'title\nImported\n');
  await settled(review);
  const imported = (await follower.catchUp()).find((item) => item.kind === 'study')!.id;
  await body(admin.finish(`${path}/imports/${id}/undo`));
  assert.deepEqual(await stateOf(imported), [true, undefined]);
});

test('a bulk update and its undo list their studies', async () => {
  const review = await Review.ready(daemon, 4);
  const changed = review.studies.slice(1);
  const follower = await following(review);
  const listedStudies = async () => (await follower.catchUp(2)).filter(({ kind }) => kind === 'study');

  const { id } = await bulkUpdate(review, ['studyId,year', ...changed.map((study) => `${study},2020`)]);
  assert.deepEqual((await listedStudies()).map((item) => item.id).sort(), [...changed].sort());
  await undoUpdate(review, id);
  assert.deepEqual((await listedStudies()).map((item) => item.id).sort(), [...changed].sort());
  assert.deepEqual(await follower.missed(), []);
});

test('the work that leads to results is listed', async () => {
  const made = await ChangingReview.of(daemon, generator(1));
  const follower = await following(made.review);
  const kinds = {
    vote: 'study',
    correction: 'study',
    overruling: 'study',
    query: 'study',
    link: 'study',
    retraction: 'study',
    publication: 'form',
    analysis: 'analyses',
    rating: 'summaryOfFindings',
    synthesis: 'syntheses',
  };
  for (const [change, kind] of Object.entries(kinds)) {
    await made.changes[change]!(() => Promise.resolve());
    await settled(made.review);
    const listed: string[] = (await follower.catchUp(3)).map((item) => item.kind);
    assert.ok(listed.includes(kind), `${change}: ${listed.join()}`);
  }
  assert.deepEqual(await follower.missed(), []);
});

test('an administrator may read it only if she sees all work, and a reconciler may not', async () => {
  const review = await Review.readyBlinded(daemon);
  const { admin, path } = review;
  const follower = new Follower(review);
  const reconciler = await review.member('reconciler', 'reviewer');
  assert.equal((await reconciler.refused('Refused', 'GET', follower.path()))['reason'], 'permission');

  assert.equal((await follower.ask()).json.reason, 'blinded');
  await body(admin.post(`${path}/disclosures`, { stage: review.stage }));
  assert.equal((await follower.ask()).json.reason, 'blinded');
  await body(admin.post(`${path}/disclosures`, { wholeProject: true }));
  assert.ok((await namesOf(follower)).includes(`member ${reconciler.id}`));
});

test('a member whose only role is observer may read it, without asking', async () => {
  const review = await Review.readyBlinded(daemon);
  const follower = new Follower(Review.of(daemon, await review.member('observer'), review.project));
  assert.ok((await namesOf(follower)).includes(`study ${review.studies[0]}`));

  const reviewer = await review.member('observer', 'reviewer');
  assert.equal((await reviewer.refused('Refused', 'GET', follower.path()))['reason'], 'permission');
  const admin = await review.member('observer', 'admin');
  assert.equal((await admin.refused('Refused', 'GET', follower.path()))['reason'], 'blinded');
});

test('an empty cursor is the beginning', async () => {
  const review = await Review.ready(daemon);
  await following(review);
  const page = (query: string) => body(review.admin.get(`${review.path}/change-feed${query}`));
  assert.deepEqual(await page('?cursor='), await page(''));
});

test('a read-only personal token reads the feed of its own project', async (context) => {
  const { ada, project } = await startTeam(context);
  const other = await body(ada.ask('POST', '/v1/projects', { name: 'Stroke' }));
  await body(ada.ask('POST', `${project}/disclosures`, { wholeProject: true }));
  const request = { name: 'Sync', readOnly: true, expiresInDays: 1, projectId: project.split('/').at(-1) };
  const headers = { Authorization: `Bearer ${(await body(ada.ask('POST', '/v1/me/tokens', request))).token}` };
  assert.equal((await body(ada.ask('GET', `${project}/change-feed`, undefined, headers))).items.length, 2);
  const refused = await ada.ask('GET', `/v1/projects/${other.id}/change-feed`, undefined, headers);
  assert.equal(refused.json.reason, 'permission');
});

test("a damaged cursor, or another project's, is refused", async () => {
  const review = await Review.create(daemon);
  const cursor = (await following(review)).cursor!;
  const foreign = (await following(await Review.create(daemon))).cursor!;
  const refused = (outcome: string, given: string) =>
    review.admin.refused(outcome, 'GET', `${review.path}/change-feed?cursor=${given}`);
  await refused('Malformed', cursor.slice(0, -2));
  await refused('Malformed', 'yesterday');
  await refused('Malformed', foreign);
  for (const kind of ['00', '63', 'ff']) await refused('Malformed', cursor.slice(0, -16) + kind.repeat(8));
  for (let at = 0; at < cursor.length; at += 7)
    await refused('Malformed', cursor.slice(0, at) + (cursor[at] === '0' ? '1' : '0') + cursor.slice(at + 1));
});

test('a project that is loaded from a dump refuses earlier cursors', async () => {
  const review = await Review.ready(daemon);
  const follower = await following(review);
  const file = dump(review);
  deleteProject(review);
  assert.equal((await follower.ask()).status, 404);
  load(daemon, file, 0, '--keep-members');
  assert.equal((await follower.ask()).json.outcome, 'StaleCursor');
  assert.deepEqual(await (await following(review)).missed(), []);
});

test('a cursor survives a restart, but not a restore', async (context) => {
  const own = await Daemon.start({ store: 'embedded' });
  context.after(() => own.done());
  const review = await Review.ready(own);
  const follower = await following(review);
  await review.addStudies([{ title: 'Kept' }]);
  await own.kill();
  await own.restart();
  assert.deepEqual(await namesOf(follower), [`study ${review.studies[1]}`]);

  ctl(['backup', `${dataOf(own)}/backup`, '--control', own.control]);
  await stop(own);
  restore(own, 'backup');
  await own.restart();
  await checked(review);
  assert.equal((await follower.ask()).json.outcome, 'StaleCursor');
  assert.deepEqual(await namesOf(await following(review)), []);
});

test('evidencectl feed lists all pages, and prints the cursor for its next run', async () => {
  const review = await Review.ready(daemon, 500);
  await settled(review);
  const feed = (words: string[], status = 0) =>
    ctl(['feed', ...words, '--control', daemon.control, '--project', review.project], status);
  const table = feed([]);
  assert.equal(table.match(/ study /g)!.length, 500);
  const cursor = /^Cursor: (\w+)\n$/m.exec(table)![1]!;
  assert.equal(feed([cursor]), `Cursor: ${cursor}\n`);

  const { stamp } = await review.addStudies([{ title: 'New' }]);
  const { items } = JSON.parse(feed([cursor, '--json']));
  assert.deepEqual(items, [{ kind: 'study', id: review.studies.at(-1), stamp }]);
  const foreign = (await following(await Review.create(daemon))).cursor!;
  assert.match(feed([foreign], 3), /another project's feed/);
});
