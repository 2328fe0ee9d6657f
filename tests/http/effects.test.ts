// Progress, the inbox and the event stream, as a team uses them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Stream } from './support/events.js';
import { ctl } from './support/locks.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { stop } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start({ 'event-interval-ms': '100' });
});
after(() => daemon.done());

async function team(at = daemon) {
  const review = await Review.ready(at, 4, { target: 2 });
  const inbox = (person: Caller, query = ''): Promise<Schemas['InboxPage']> =>
    body(person.get(`${review.path}/inbox${query}`));
  return {
    review,
    inbox,
    admin: review.admin,
    ada: await review.member('reviewer'),
    ben: await review.member('reviewer'),
    stage: `${review.path}/stages/${review.stage}`,
    events: `${review.path}/events`,
    answers: review.body({ randomised: false }),
    notice: (person: Caller, kind: string) =>
      until(kind, async () => (await inbox(person)).items.find((item) => item.kind === kind)),
  };
}

/** Not by SIGKILL: a later revocation would wait until the peer's registration expires. */
async function stopPeer(peer: Daemon) {
  await stop(peer);
  await peer.done();
}

test('progress follows votes into a dependent stage, and reviewers see only their own row', async () => {
  const { review, admin, ada, ben } = await team();
  const first = await Screening.add(review, { agreement: { mode: 'dual' } });
  const second = await Screening.add(review, { agreement: { mode: 'single' } }, { requiresInclude: first.profile });
  const progress = (stage: Screening, person = admin) => body(person.get(`${stage.path}/progress`));
  for (const [person, study, vote] of [
    [ada, 0, 'include'],
    [ben, 0, 'include'],
    [ada, 1, 'include'],
    [ben, 1, 'exclude'],
    [ada, 2, 'exclude'],
  ] as const)
    await body(first.decide(person, review.studies[study]!, vote));
  assert.deepEqual((await progress(first)).screening, {
    untouched: 1,
    pending: 1,
    conflict: 1,
    included: 1,
    excluded: 0,
  });
  assert.deepEqual(await progress(first, ada), {
    complete: true,
    studies: 4,
    screening: null,
    blindedScreening: { untouched: 1, started: 3 },
    extraction: null,
    ownScreening: { screened: 3, left: 1 },
    reviewers: [
      { reviewerId: ada.id, screened: 3, included: 2, excluded: 1, incomplete: 0, completed: 0, needsUpdating: 0 },
    ],
  });
  assert.equal((await progress(second)).studies, 1);
  await body(first.adjudicate(admin, (await first.conflicts())[0]!, 'include'));
  assert.equal((await progress(second)).studies, 2);

  const tokenFile = `${daemon.control}.token`;
  writeFileSync(tokenFile, admin.token, { mode: 0o600 });
  const run = (...words: string[]) =>
    ctl(
      daemon,
      'stage',
      ...words,
      first.stage,
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      tokenFile,
    );
  const counted = await progress(first);
  assert.equal((await run('recount')).status, 0);
  assert.deepEqual(JSON.parse((await run('progress', '--json')).out), counted);
  assert.match((await run('progress')).out, new RegExp(`included +2[^]*${ben.id} +1 +1`));
});

test('the progress a reviewer sees is the same whichever way a colleague voted', async () => {
  const { review, ada, ben } = await team();
  for (const mode of ['dual', 'tieBreak'] as const) {
    const seen = [];
    for (const vote of ['include', 'exclude'] as const) {
      const stage = await Screening.add(review, { agreement: { mode } }, { formId: review.form });
      await body(stage.decide(ben, review.studies[0]!, vote));
      await body(stage.decide(ada, review.studies[0]!, 'include'));
      seen.push(await body(ada.get(`${stage.path}/progress`)));
    }
    assert.deepEqual(seen[0], seen[1], mode);
  }
});

test('progress follows a bulk update of external decisions, and its undo', async () => {
  const { review, admin, ada } = await team();
  const external = await Screening.add(review, { agreement: { mode: 'dual' } }, { source: 'external' });
  await review.addStudies(Array.from({ length: 500 }, (_, n) => ({ title: `Filler ${n}` })));
  const progress = () => body(admin.get(`${external.path}/progress`));
  await until('stored totals', async () => (await progress()).complete);
  const csv = [
    'studyId,stageId,reviewerId,decision',
    ...review.studies.slice(0, 4).map((study) => `${study},${external.stage},${ada.id},include`),
  ].join('\n');
  const { id } = await body(
    admin.finish(`${review.path}/bulk-updates`, { text: csv, headers: { 'Content-Type': 'text/csv' } }),
  );
  assert.equal((await progress()).reviewers[0].included, 4);
  await body(admin.finish(`${review.path}/bulk-updates/${id}/undo`));
  assert.deepEqual((await progress()).reviewers, []);
});

test('a released claim notifies its holder alone, who marks the notice as read', async () => {
  const { review, admin, ada, ben, stage, inbox } = await team(),
    claim = `${stage}/studies/${review.studies[0]}/claim`;
  for (const round of [0, 1]) {
    await body(ada.post(claim, {}));
    assert.equal((await inbox(ada)).unread, round);
    await body(admin.post(`${claim}/release`, { reviewerId: ada.id }));
  }
  const page = await inbox(ada, '?limit=1'),
    { id, kind, studyId } = page.items[0]!;
  assert.deepEqual([kind, studyId, (await inbox(ben)).items], ['claimReleased', review.studies[0], []]);
  const mark = async (person: Caller) =>
    (await body(person.post(`${review.path}/inbox/read`, { ids: [id, id] }))).marked;
  assert.deepEqual([await mark(ben), await mark(ada), await mark(ada)], [0, 1, 0]);
  assert.deepEqual(await inbox(ada, '?unread=true'), await inbox(ada, `?cursor=${page.next}`));
  assert.equal((await inbox(ada)).unread, 1);
});

test('completion and a change request reach the people concerned, and a decision resolves the other notices', async () => {
  const { review, admin, ada, stage, notice, answers } = await team(),
    other = await review.member('admin');
  await body(admin.finish(`${stage}/complete`, { body: { force: true } }));
  const { id } = await body(
    ada.post(`${stage}/change-requests`, { reason: 'Late', studyId: review.studies[0], change: { save: answers } }),
  );
  await notice(admin, 'operationFinished');
  assert.equal((await notice(ada, 'stageCompleted')).subjectId, review.stage);
  assert.equal((await notice(other, 'changeRequested')).resolved, false);
  await body(admin.post(`${review.path}/change-requests/${id}/reject`, {}));
  assert.equal((await notice(other, 'changeRequested')).resolved, true);
  assert.equal((await notice(ada, 'changeDecided')).subjectId, id);
});

test('a notice is delivered when the daemon dies right after its commit', async (context) => {
  const own = await Daemon.start();
  context.after(() => own.done());
  const { admin, ada, stage, notice, inbox } = await team(own);
  await body(admin.post(`${stage}/batches`, { planVersion: 0, count: 1 }));
  await own.kill();
  await own.restart();
  await notice(ada, 'workloadChanged');
  assert.equal((await inbox(ada)).items.length, 1);
});

test('a stream hints at what its caller may see, and ends with the membership', async (context) => {
  const { review, admin, ada, ben, stage, events, answers } = await team();
  const reader = process.env['EVIDENCED_TEST_STORE'] === 'mongodb' ? await daemon.beside() : daemon;
  if (reader !== daemon) context.after(() => stopPeer(reader));
  const url = `${reader.api}${events}?study=${review.studies[0]}`;
  const hers = await Stream.open(url, ada.token),
    admins = await Stream.open(url, admin.token);
  await body(ben.post(`${stage}/studies/${review.studies[0]}/claim`, {}));
  await body(ada.post(`${review.session()}/save`, answers));
  const { id } = await body(
    admin.finish(`${review.path}/imports`, { text: 'title\nNew\n', headers: { 'Content-Type': 'text/csv' } }),
  );
  await body(admin.post(`${stage}/batches`, { planVersion: 0, count: 1, reviewerId: ada.id }));
  await Promise.all([
    admins.sees(id),
    ...['event: refetch', '{"others":1}', 'event: session', 'event: inbox', '\n:\n'].map((hint) => hers.sees(hint)),
  ]);
  assert.doesNotMatch(hers.text, /operation/);
  assert.doesNotMatch(admins.text, /session/);
  await body(admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  await hers.ended;
});

test('a ticket opens only its own stream, on any daemon, and is not logged', async (context) => {
  const { review, admin, ada, ben, events } = await team(),
    other = await Review.create(daemon);
  const reader = process.env['EVIDENCED_TEST_STORE'] === 'mongodb' ? await daemon.beside() : daemon;
  if (reader !== daemon) context.after(() => stopPeer(reader));
  const issue = async (person: Caller): Promise<string> =>
    (await body(person.post(`${events}/tickets`, undefined))).ticket;
  const ticket = await issue(ada);
  assert.notEqual(await issue(ada), ticket);
  await issue(ben);
  for (const [path, given] of [
    [events, ''],
    [events, `${ticket}0`],
    [events, ticket.replace(ada.id, ben.id)],
    [`${other.path}/events`, ticket],
    [review.path, ticket],
  ])
    await ada.refused('Unauthenticated', 'GET', `${path}?ticket=${given}`, { token: null });
  const stream = await Stream.open(`${reader.api}${events}?ticket=${ticket}`);
  await stream.sees('\n:\n');
  const lines: string[] = [];
  for (let i = 0; i < 100; i++)
    reader.logged('request-ended').then(
      (line) => lines.push(JSON.stringify(line)),
      () => undefined,
    );
  await body(admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  await stream.ended;
  await until('its log line', () => lines.some((line) => line.includes('StreamEvents') && line.includes(ada.id)));
  assert.ok(!lines.join().includes(ticket.slice(-32)));
});

test('streams are limited, hold no worker, refuse HTTP/1.0 and end cleanly at shutdown', async (context) => {
  const own = await Daemon.start({
    workers: '1',
    connections: '40',
    'subject-in-flight': '1',
    'event-interval-ms': '100',
  });
  context.after(() => own.done());
  const { review, ada, ben, events, answers } = await team(own),
    streams: Stream[] = [];
  const socket = connect(Number(new URL(own.api).port), '127.0.0.1');
  socket.write(`GET ${events} HTTP/1.0\r\nAuthorization: Bearer ${ada.token}\r\n\r\n`);
  assert.match(await text(socket), / 400 [^]*needs HTTP\/1.1/);
  while (streams.length < 20)
    streams.push(await Stream.open(own.api + events, (streams.length < 16 ? ada : ben).token));
  assert.match((await ada.refused('Busy', 'GET', events)).detail, /16 event streams/);
  assert.match((await ben.refused('Busy', 'GET', events)).detail, /too many/);
  await body(ada.post(`${review.session()}/save`, answers));
  streams.shift()!.response.destroy();
  await until('a free stream', async () => (await ada.get(events)).status === 200);
  own.signal('SIGTERM');
  await Promise.all(streams.map((stream) => stream.ended));
  assert.deepEqual([await own.ended(), streams.every((stream) => stream.response.complete)], [0, true]);
});
