// Files of references by the front end's client, against the real daemon.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { memoryStore, type OperationView } from '#client';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { clientOf, Line } from './support/work.js';

let daemon: Daemon;
before(async () => { daemon = await Daemon.start(); });
after(() => daemon.done());

const fileOf = (rows: number, name = 'studies.csv') =>
  Object.assign(new Blob([`title,doi\n${Array.from({ length: rows }, (_, i) => `Study ${i},10.1000/${i}\n`).join('')}`]), { name, lastModified: 1 });

async function setUp() {
  const review = await Review.create(daemon), line = new Line(daemon);
  return { review, line, client: clientOf(review.admin, line) };
}

async function studiesOf(review: Review): Promise<number> {
  let found = 0, next: string | null = null;
  do {
    const { json } = await review.admin.get(`${review.path}/studies?limit=500${next === null ? '' : `&cursor=${next}`}`);
    found += json.items.length;
    next = json.next;
  } while (next !== null);
  return found;
}

test('5,000 rows whose answer is lost three times, once with the page, are imported once', async () => {
  const { review, line } = await setUp();
  const own = memoryStore();
  let lost = 0;
  line.loses = (method, path) => method === 'POST' && path.endsWith('/imports') && lost++ < 3 ? 'unanswered' : undefined;
  const first = await clientOf(review.admin, line, { own }).operations.importFile(review.project, fileOf(5_000), { intent: 'import', patienceMs: -1 });
  assert.equal(first.outcome, 'Unanswered');
  const seen: number[] = [];
  const again = await clientOf(review.admin, line, { own }).operations.importFile(review.project, fileOf(5_000), { intent: 'import', onProgress: operation => seen.push(operation.progress.done) });
  assert.equal(again.outcome, 'Done', JSON.stringify(again));
  assert.ok(again.outcome === 'Done' && again.operation.status === 'succeeded');
  assert.equal(again.operation.counts.added, 5_000);
  assert.deepEqual([lost, seen.at(-1), await studiesOf(review)], [4, again.operation.progress.total, 5_000]);
  const listed = await review.admin.get(`${review.path}/operations`);
  assert.deepEqual(listed.json.items.map(({ id }: OperationView) => id), [again.operation.duplicateSearchId, again.operation.id]);
});

test('a dry run adds nothing, a file that cannot be read says where, an undone import is gone', async () => {
  const { review, client } = await setUp();
  const dry = await client.operations.importFile(review.project, fileOf(3), { dryRun: true });
  assert.deepEqual([dry.outcome === 'Done' && dry.operation.counts.added, await studiesOf(review)], [3, 0]);
  const broken = await client.operations.importFile(review.project, 'title,doi\n"never closed,10.1000/1\n');
  assert.equal(broken.outcome, 'ValidationFailed');
  const states: OperationView['status'][] = [];
  const done = await client.operations.importFile(review.project, fileOf(3, 'studies.CSV'), { onProgress: operation => states.push(operation.status) });
  assert.ok(done.outcome === 'Done');
  assert.equal(await studiesOf(review), 3);
  const undone = await client.operations.undoImport(review.project, done.operation.id);
  assert.deepEqual([undone.outcome === 'Done' && undone.operation.counts.removed, await studiesOf(review)], [3, 0]);
});

test('a bulk update and its undo are followed to their end', async () => {
  const { review, client } = await setUp();
  await review.addStudies([{ title: 'Old' }]);
  const done = await client.operations.bulkUpdate(review.project, `studyId,title\n${review.studies[0]},New\n`);
  assert.ok(done.outcome === 'Done');
  const undone = await client.operations.undoBulkUpdate(review.project, done.operation.id);
  assert.equal(undone.outcome === 'Done' && undone.operation.result?.changed, 1);
});

test('external answers are loaded and adopted', async () => {
  const { review, client } = await setUp();
  await review.addStudies([{ title: 'Old' }]);
  const { json } = await review.admin.post(`${review.path}/stages`, { name: 'E', source: 'external', formId: (await review.addForm()).form });
  await client.operations.loadExternalData(review.project, json.id, 'Heading,reviewer,RCT\nOld,Me,yes\n',
    { columns: { Heading: 'title' }, targets: { RCT: 'question:randomised' }, members: { Me: review.admin.id } });
  const done = await client.operations.adoptStage(review.project, json.id);
  assert.equal(done.outcome === 'Done' && done.operation.result?.adoption?.completedSessions, 1);
});

test('any operation can be run to its end, after which it cannot be cancelled', async () => {
  const { review, client } = await setUp();
  const { stage } = await review.addForm();
  const done = await client.operations.run('/v1/projects/{project}/stages/{stage}/complete', { path: { project: review.project, stage }, body: {} });
  assert.ok(done.outcome === 'Done' && done.operation.status === 'succeeded');
  assert.equal((await client.operations.cancel(review.project, done.operation.id)).outcome, 'AlreadyDecided');
});

test('a refused operation ends as its problem', async () => {
  const { review, client } = await setUp();
  const { stage } = await review.addForm();
  await review.addStudies([{ title: 'Unfinished' }]);
  await (await review.member('reviewer')).post(`${review.session()}/save`, review.body({ participants: 1 }));
  const request = { path: { project: review.project, stage }, body: {} };
  const refused = await client.operations.run('/v1/projects/{project}/stages/{stage}/complete', request);
  assert.ok(refused.outcome === 'NotReady', refused.outcome);
  assert.equal(refused.operation!.result!.blockerCount, 1);
  assert.equal((await client.operations.follow(review.project, refused.operation!.id)).outcome, 'Done');
});

test('a refused import or bulk update ends as its problem, which has the report', async () => {
  const { review, client } = await setUp();
  await review.addStudies([{ title: 'One', doi: '10.1000/1', pmid: '1' }, { title: 'Two', doi: '10.1000/2', pmid: '2' }]);
  const ofBoth = 'title,doi,pmid\n,10.1000/1,2\n';
  const imported = await client.operations.importFile(review.project, ofBoth);
  assert.ok(imported.outcome === 'ValidationFailed', imported.outcome);
  assert.equal(imported.operation!.counts.refused, 1);
  const unknown = `studyId,title\n${review.project},New\n`;
  const updated = await client.operations.bulkUpdate(review.project, unknown);
  assert.equal(updated.outcome === 'ValidationFailed' && updated.operation!.status, 'refused');
  const shown = await client.operations.bulkUpdate(review.project, unknown, { refusalAsProblem: false });
  assert.equal(shown.outcome === 'Done' && shown.operation.status, 'refused');
});
