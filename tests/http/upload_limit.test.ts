// Uploads that finish at the same moment, and the project's limit on full texts.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import type { Reply } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { onMongoDB, verified } from './support/upgrade.js';

const UPLOADS = 24;
const MIB = 1024 * 1024;

/** A slow machine gives some of them Busy or RetryableConflict. */
async function uploadPatiently(review: Review, study: string, bytes: Uint8Array): Promise<Reply> {
  const reply = await upload(review, review.admin, study, bytes);
  return reply.problem.retryable ? uploadPatiently(review, study, bytes) : reply;
}

for (const [fitting, size] of [
  [4, 256 * 1024],
  [UPLOADS, 1000],
] as const)
  test(`of ${UPLOADS} simultaneous uploads, exactly the ${fitting} that fit are stored`, async (context) => {
    const daemon = await Daemon.start({ 'file-max-mib': '1', 'project-files-max-mib': '1' });
    context.after(() => daemon.done());
    for (let round = 0; round < 3; round++) {
      const review = await Review.ready(daemon, UPLOADS);
      const replies = await Promise.all(review.studies.map((study) => uploadPatiently(review, study, pdf(size))));
      const refusals = replies.filter(({ status }) => status !== 200).map(({ problem }) => problem.outcome);
      assert.deepEqual(refusals, Array(UPLOADS - fitting).fill('SizeLimitExceeded'));
      await verified(review);
    }
  });

test('the bytes of refused uploads are erased', async (context) => {
  const daemon = await Daemon.start({ 'file-max-mib': '3', 'project-files-max-mib': '3' });
  context.after(() => daemon.done());
  const bytes = async (name: 'stored' | 'freed') => {
    const metrics = await (await fetch(`${daemon.admin}/metrics`)).text();
    return Number(new RegExp(`^evidenced_file_bytes_${name}_total (\\d+)`, 'm').exec(metrics)![1]);
  };
  // One upload fits in each project. Repeat until another was refused after it had stored bytes.
  const reviews: Review[] = [];
  const attachedBytes = () => reviews.length * 3 * MIB;
  while ((await bytes('stored')) === attachedBytes()) {
    assert.ok(reviews.length < 20, 'the uploads never overlapped');
    const review = await Review.ready(daemon, 8);
    const files = review.studies.map(() => pdf(3 * MIB));
    await Promise.all(review.studies.map((study, at) => upload(review, review.admin, study, files[at]!)));
    reviews.push(review);
  }

  const surplus = async () => [
    (await bytes('stored')) - (await bytes('freed')) - attachedBytes(),
    onMongoDB ? 0 : readdirSync(`${dataOf(daemon)}/store/files`).length - reviews.length,
  ];
  for (let polls = 0; polls < 300 && (await surplus()).some((count) => count > 0); polls++) await setTimeout(100);
  assert.deepEqual(await surplus(), [0, 0]);
  await verified(reviews.at(-1)!);
});
