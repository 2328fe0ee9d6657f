// Erased data leaves the data directory, and our files are private. Faults are in tests/store/test_faults_purge.c.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { chmodSync, copyFileSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { asOperator, Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import {
  assertInTables,
  assertPurged,
  deleteProject,
  erasePerson,
  filesWith,
  reviewWithSecrets,
  SECRETS,
} from './support/erasure.js';
import { ctl, dataOf, evidencectl } from './support/integrity.js';
import { startMailServer } from './support/mail_server.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { onMongoDB, stop } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  process.umask(0o022);
  daemon = await Daemon.start();
});
after(() => daemon.done());

const operate = (words: string[], status = 0) => ctl([...words, '--control', daemon.control], status);

test('an erased name and a deleted project leave every file, and MongoDB is not said to be purged', async () => {
  const review = await reviewWithSecrets(daemon),
    data = dataOf(daemon),
    index = `${data}/index/${review.project}.sqlite`;
  for (const method of ['GET', 'POST']) await review.admin.refused('NotFound', method, '/v1/operator/purge');
  await review.admin.get(`${review.path}/search?q=${SECRETS.title}`); // a dormant project is not indexed
  await until('the study index', async () => filesWith(data, SECRETS.title).includes('.sqlite'));
  if (!onMongoDB) assertInTables(daemon);
  await erasePerson(review);
  await until(
    'the purge',
    async () =>
      (await asOperator(daemon, 'GET', '/v1/operator/purge')).json.status === (onMongoDB ? 'unsupported' : 'done'),
  );
  assert.equal(filesWith(data, SECRETS.name), '');

  copyFileSync(filesWith(`${data}/index`, SECRETS.title).split('\n')[0]!, `${data}/left-over`);
  deleteProject(review);
  renameSync(`${data}/left-over`, `${index}-wal`);
  assert.equal((await asOperator(daemon, 'POST', '/v1/operator/purge')).status, 200);
  assert.match(operate(['store', 'purge'], onMongoDB ? 1 : 0), onMongoDB ? /Not purged: MongoDB/ : /are purged/);
  assert.equal(filesWith(data, SECRETS.title), '');
  if (!onMongoDB) assertPurged(daemon);
});

test('a backup right after an erasure lacks the name, and every file is private', { skip: onMongoDB }, async () => {
  const review = await reviewWithSecrets(daemon),
    data = dataOf(daemon);
  assertInTables(daemon);
  await erasePerson(review);
  operate(['backup', `${data}/backup`]);
  assert.equal(filesWith(data, SECRETS.name), '');
  assert.equal(execFileSync('find', [data, '-ignore_readdir_race', '-perm', '/077'], { encoding: 'utf8' }), '');
});

test('the address of a used or revoked invitation leaves every file', { skip: onMongoDB }, async (context) => {
  const server = await startMailServer();
  context.after(() => server.stop());
  const mailing = await Daemon.start({ ...server.options, 'console-url': 'https://example.org/' });
  context.after(() => mailing.done());
  const { admin, path } = await Review.create(mailing);
  async function invite(name: string) {
    const request = { secret: randomUUID(), roles: ['reviewer'], address: `${name}@example.org` };
    const { id } = await body(admin.post(`${path}/invitations`, request));
    await server.received();
    return { id, name, secret: request.secret };
  }
  function filesAfterPurge(name: string): string {
    ctl(['store', 'purge', '--control', mailing.control]);
    return filesWith(dataOf(mailing), name);
  }
  const used = await invite('zkqxvjwmhbgfypcd'),
    revoked = await invite('wjxqvzkfmgyhbpdl'),
    open = await invite('kxzwqvjpybmhgftn');
  await stop(mailing);
  await mailing.restart();
  for (const { name } of [used, revoked]) assert.match(filesAfterPurge(name), /\.sst$/m);

  const invitee = new Caller(mailing);
  await body(invitee.post(`${path}/join`, { secret: used.secret }));
  await body(invitee.ask('DELETE', `/v1/people/${invitee.id}`));
  assert.equal(filesAfterPurge(used.name), '');

  await body(admin.ask('POST', `${path}/invitations/${revoked.id}/revoke`)); // its addressee has no account to erase
  assert.equal(filesAfterPurge(revoked.name), '');
  assert.match(filesAfterPurge(open.name), /\.sst$/m);
});

test('a dump is private, also over a readable file', async () => {
  const { project } = await Review.create(daemon),
    path = `${dataOf(daemon)}/review.evdump`;
  for (const round of ['new', 'replaced']) {
    operate(['project', 'dump', '--project', project, '-o', path]);
    assert.equal(statSync(path).mode & 0o777, 0o600, round);
    chmodSync(path, 0o644);
  }
});

test('evidencectl copies standard input into TMPDIR, and leaves nothing there', async () => {
  const { project, admin } = await Review.create(daemon),
    TMPDIR = `${dataOf(daemon)}/scratch`,
    token = `${TMPDIR}.token`;
  writeFileSync(token, daemon.token(admin.id), { mode: 0o600 });
  const send = () =>
    spawnSync(evidencectl, ['import', '-', '--format', 'csv', '--project', project, '--server', daemon.api], {
      encoding: 'utf8',
      input: 'title\nA trial\n',
      env: { TMPDIR, EVIDENCED_TOKEN_FILE: token },
    });
  assert.match(send().stderr, /A temporary file in .*scratch: No such file or directory/);
  mkdirSync(TMPDIR);
  const { status, stderr } = send();
  assert.equal(status, 0, stderr);
  assert.deepEqual(readdirSync(TMPDIR), []);
});
