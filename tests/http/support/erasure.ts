// Text that can be found in compressed tables: it is random, so LZ4 stores its first copy in a block as it is.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import type { Daemon } from './daemon.js';
import { upload } from './full_texts.js';
import { ctl, dataOf } from './integrity.js';
import { Review } from './review.js';
import { body } from './screening.js';
import { stop } from './upgrade.js';

export const SECRETS = {
  name: 'qzvjxkwpfhgybmdq',
  project: 'xwqkzjvbgpfyhmcx',
  title: 'jqxzvkwgbyfpmhtj',
  kept: 'vkqjzxwhypgfbmrv',
};

/** The paths that hold the secret. Its ends may be part of a compressed match. */
export function filesWith(directory: string, secret: string): string {
  const { stdout, stderr, error } = spawnSync('grep', ['-rlaF', secret.slice(3, -3), directory], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
  });
  assert.ifError(error);
  // A compaction replaced a table that grep had listed, so it may have missed the new one.
  return /\.sst: No such file/.test(stderr) ? filesWith(directory, secret) : stdout;
}

/** Stores the secrets, and restarts the daemon so that they are in tables. */
export async function reviewWithSecrets(daemon: Daemon): Promise<Review> {
  await Review.create(daemon, SECRETS.kept);
  const review = await Review.create(daemon, SECRETS.project),
    { admin } = review;
  await body(admin.ask('PUT', '/v1/me', { body: { name: SECRETS.name } }));
  await review.addStudies([{ title: SECRETS.title }]);
  await body(upload(review, admin, review.studies[0]!, Buffer.from(`%PDF-1.7\n${SECRETS.title}`)));
  await stop(daemon);
  await daemon.restart();
  return review;
}

export const erasePerson = ({ admin }: Review) => body(admin.ask('DELETE', `/v1/people/${admin.id}`));

export function deleteProject({ daemon, project }: Review): void {
  for (const words of [
    ['archive', '--project', project],
    ['delete', project],
  ])
    ctl(['project', ...words, '--control', daemon.control]);
}

export function assertInTables(daemon: Daemon): void {
  for (const secret of Object.values(SECRETS)) assert.match(filesWith(dataOf(daemon), secret), /\.sst$/m);
}

export function assertPurged(daemon: Daemon, directory = dataOf(daemon)): void {
  const { kept, ...erased } = SECRETS;
  for (const secret of Object.values(erased)) assert.equal(filesWith(directory, secret), '');
  assert.match(filesWith(directory, kept), /\.sst$/m);
}
