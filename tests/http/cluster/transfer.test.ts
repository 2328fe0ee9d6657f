// Moving a store to MongoDB, and restoring MongoDB with its own tools.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { newKey } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { checked, confirmAccess, ctl, dataOf, evidencectl, oneProjectIs } from '../support/integrity.js';
import { leaseDatabase, runCommand } from '../support/mongodb.js';
import { assertHolds, pdf, upload } from '../support/full_texts.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { stop, verified } from '../support/upgrade.js';

const inDatabase = (uri: string, command: object) =>
  runCommand<{ n?: number }>(uri, command, /\/([^/?]+)(\?|$)/.exec(uri)![1]);

const failedStart = (daemon: Daemon, store: string) =>
  spawnSync(
    evidencectl.replace(/ctl$/, 'd'),
    ['--data', dataOf(daemon), '--store', store, '--listen', '127.0.0.1:0', '--admin-listen', '127.0.0.1:0'],
    { encoding: 'utf8', env: {}, timeout: 120_000 },
  ).stderr;

test('a killed move resumes and detects a changed copy; exports and receipts are the same afterwards', async (context) => {
  const source = await Daemon.start({ store: 'embedded' }),
    store = leaseDatabase();
  context.after(() => source.done());
  const review = await Review.ready(source, 500),
    ada = await review.member('reviewer'),
    key = newKey();
  await review.worked(ada);
  const report = pdf(3_000_000);
  await body(upload(review, ada, review.studies[0]!, report));
  const complete = () =>
    body(ada.post(`${review.session(review.studies[1])}/complete`, review.body({ randomised: false }), key));
  const exported = () =>
    Promise.all(
      [`forms/${review.form}/exports/answers.csv`, 'exports/references.ris', 'audit-log'].map(async (name) => {
        const { status, text } = await review.admin.get(`${review.path}/${name}`);
        assert.equal(status, 200, text);
        return text;
      }),
    );
  const receipt = await complete(),
    before = await exported(),
    counts = await verified(review);
  const move = ['store', 'move', store, '--data', dataOf(source)];
  assert.match(ctl(move, 1), /stop it first/);
  await stop(source);

  // Notices come after the first batch, so the move cannot finish before it is killed.
  await inDatabase(store, { drop: 'inboxItem' });
  await inDatabase(store, { create: 'inboxItem', validator: { never: 1 } });
  const moving = spawn(evidencectl, move, { env: {} }),
    ended = once(moving, 'exit');
  for await (const line of createInterface({ input: moving.stdout }))
    if (line.includes('Retrying')) moving.kill('SIGKILL');
  await ended;
  await inDatabase(store, { collMod: 'inboxItem', validator: {} });
  assert.match(failedStart(source, store), /move into this database is unfinished/);

  const rename = (name: string) =>
    inDatabase(store, { update: 'project', updates: [{ q: {}, u: { $set: { name } } }] });
  await rename('B review');
  assert.match(ctl(move, 1), /The copy of project .* differs/);
  await rename('A review');
  assert.match(ctl(move), /Verified (\d+) of \1 records/);
  assert.match(failedStart(source, 'embedded'), /was moved to MongoDB/);
  assert.equal((await inDatabase(store, { count: 'service', query: { floor: { $gt: 1 } } })).n, 1);

  const target = await source.beside({ store });
  context.after(() => target.done());
  for (const caller of [ada, review.admin]) caller.moveTo(target);
  assert.deepEqual([await complete(), await exported(), await verified(review)], [receipt, before, counts]);
  await assertHolds({ daemon: target, admin: review.admin, path: review.path } as Review, review.studies[0]!, report);
  assert.deepEqual((await body(ada.get(`${review.path}/integrity`))).discontinuities, []);
  await review.addStudies([{ title: 'After the move' }]);
  assert.match(ctl(move), /already moved/);
  assert.match(ctl(['store', 'move', leaseDatabase(), '--data', dataOf(source)], 1), /moved to another database/);

  const other = await Daemon.start({ store: 'embedded' });
  await stop(other);
  assert.match(ctl(['store', 'move', store, '--data', dataOf(other)], 1), /already in use/);
});

test("after a restore with MongoDB's tools only the damaged project stays read-only", async (context) => {
  const store = leaseDatabase(),
    daemon = await Daemon.start({ store });
  context.after(() => daemon.done());
  const damaged = await Review.ready(daemon),
    intact = await Review.create(daemon),
    report = pdf(3_000_000);
  await intact.addStudies([{ title: 'With a report' }]);
  await body(upload(intact, intact.admin, intact.studies[0]!, report));
  await stop(daemon);
  const hasTools = spawnSync('mongorestore', ['--version']).error === undefined;
  await context.test(
    'mongorestore is detected, and restores every byte of a file',
    { skip: !hasTools && 'mongorestore is not on the PATH' },
    async () => {
      const flags = ['--uri', store, '--quiet', `--archive=${dataOf(daemon)}/dump`];
      execFileSync('mongodump', flags);
      execFileSync('mongorestore', [...flags, '--drop']);
      await daemon.restart();
      assert.match((await intact.admin.get(intact.path)).text, /access confirm/);
      confirmAccess(daemon);
      assert.deepEqual(
        (await checked(intact)).discontinuities.map((gap) => gap.reason),
        ['detected'],
      );
      await assertHolds(intact, intact.studies[0]!, report);
      await stop(daemon);
    },
  );

  await inDatabase(store, { delete: 'formVersion', deletes: [{ q: {}, limit: 0 }] });
  ctl(['store', 'restored'], 0, { EVIDENCED_STORE: store });
  await daemon.restart();
  confirmAccess(daemon);
  assert.equal((await checked(intact)).discontinuities.length, hasTools ? 2 : 1);
  assert.equal((await checked(damaged)).writable, false);
  await oneProjectIs(daemon, 'read_only');
  await intact.addStudies([{ title: 'New' }]);
  await assert.rejects(damaged.addStudies([{ title: 'New' }]), /found damage/);
  ctl(['integrity', 'reopen', '--reason', 'Accepted', '--project', damaged.project, '--control', daemon.control]);
  await damaged.addStudies([{ title: 'New' }]);
});
