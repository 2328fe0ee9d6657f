// The audit log, the scheduled check, and restores of the embedded store.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { archive } from './support/archive.js';
import { asOperator, Caller, newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { checked, confirmAccess, ctl, dataOf, oneProjectIs, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { onMongoDB, stop, verified } from './support/upgrade.js';

const csv = { text: 'title\nImported\n', headers: { 'Content-Type': 'text/csv' } };

test('each administrative command is logged once, and projects are checked on schedule', async (context) => {
  const daemon = await Daemon.start({ 'verify-interval-seconds': '1' });
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 21),
    { admin, path } = review,
    ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/save`, review.body({ participants: 1 })));
  await ada.refused('Refused', 'POST', `${path}/members`, { body: { investigatorId: ada.id, roles: ['admin'] } });
  await admin.refused('ValidationFailed', 'POST', `${path}/integrity/reopen`, { body: { reason: ' ' } });
  const key = newKey();
  for (let i = 0; i < 2; i++) await body(admin.finish(`${path}/imports?source=%22A%22`, { ...csv, key }));
  const inbox = await body(admin.get(`${path}/inbox`));
  await body(admin.ask('POST', `${path}/inbox/read`, { body: { ids: [inbox.items[0].id] }, key: null }));
  await body(asOperator(daemon, 'POST', `${path}/members`, { investigatorId: ada.id, roles: [] }));

  const first = await body(admin.get(`${path}/audit-log?limit=3`)),
    rest = await body(admin.get(`${path}/audit-log?cursor=${first.next}`));
  const log: Schemas['AuditEntry'][] = [...first.items, ...rest.items];
  assert.deepEqual(
    log.map((entry) => entry.command),
    [
      'SetMember',
      'CreateImport',
      'SetMember',
      'AddStudies',
      'PublishForm',
      'CreateStage',
      'CreateForm',
      'RequestDisclosure',
      'CreateProject',
    ],
  );
  assert.deepEqual(
    log.slice(0, 4).map((entry) => JSON.parse(entry.request)),
    [
      { investigatorId: ada.id, roles: [] },
      { source: '"A"' },
      { investigatorId: ada.id, roles: ['reviewer'] },
      { omitted: ['studies'] },
    ],
  );
  assert.deepEqual(
    [log[0]!.byOperator, log[4]!.actorId, log[4]!.path],
    [true, admin.id, `${path}/forms/${review.form}/publications`],
  );
  assert.match(ctl(['audit', '--project', review.project, '--control', daemon.control]), /SetMember .*"reviewer"/);

  const secret = newKey();
  await body(admin.post(`${path}/invitations`, { secret, roles: ['observer'] }));
  await body(new Caller(daemon).post(`${path}/join`, { secret }));
  const { text } = await admin.get(`${path}/audit-log?limit=2`);
  assert.match(text, /AcceptInvitation.*CreateInvitation/);
  assert.ok(!text.includes(secret));
  await oneProjectIs(daemon, 'passed');
});

test('a restore records what was lost, and a lost Save can be sent again', { skip: onMongoDB }, async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 2),
    ada = await review.member('reviewer'),
    keys = [newKey(), newKey()];
  const save = (i: number) =>
    body(ada.post(`${review.session(review.studies[i])}/save`, review.body({ participants: 1 }), keys[i]));
  const kept = await save(0);
  ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
  const lost = await save(1);
  await stop(daemon);
  restore(daemon, 'backup');
  await daemon.restart();
  const {
    writable,
    discontinuities: [gap, ...others],
  } = await checked(review);
  assert.deepEqual([writable, gap!.reason, others], [true, 'backup', []]);
  assert.ok(kept.stamp <= gap!.lastStamp! && gap!.lastStamp! < lost.stamp && lost.stamp < gap!.lostUntilStamp);
  const { manifest } = await archive(review, '--as-of', lost.stamp);
  assert.deepEqual([manifest.restores, manifest.cutInLostPeriod], [[gap], true]);
  assert.deepEqual(await save(0), kept);
  assert.ok((await save(1)).stamp > gap!.lostUntilStamp);

  assert.match(ctl(['store', 'restored', '--data', dataOf(daemon)], 1), /in use/);
  await stop(daemon);
  ctl(['store', 'restored', '--data', dataOf(daemon)]);
  await daemon.restart();
  confirmAccess(daemon);
  await checked(review);
  assert.match(
    ctl(['integrity', 'show', '--project', review.project, '--control', daemon.control]),
    /declared .*\n.* backup /,
  );
});

test('an operation that was running in the backup finishes after the restore', { skip: onMongoDB }, async (context) => {
  const daemon = await Daemon.start({}, { EVIDENCED_CRASH_AT: 'step-chosen' });
  context.after(() => daemon.done());
  const review = await Review.create(daemon),
    request = { ...csv, key: newKey() };
  await assert.rejects(review.admin.finish(`${review.path}/imports`, request));
  await daemon.ended();
  restore(daemon, 'before');
  await daemon.restart();
  assert.equal((await body(review.admin.finish(`${review.path}/imports`, request))).status, 'succeeded');
  assert.equal((await verified(review))['studies'], 1);
});
