// Uploads that finish at the same moment, and the project's limit on full texts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { Review } from './support/review.js';
import { verified } from './support/upgrade.js';

const UPLOADS = 24;

for (const [fitting, size] of [
  [4, 256 * 1024],
  [UPLOADS, 1000],
] as const)
  test(`of ${UPLOADS} simultaneous uploads, exactly the ${fitting} that fit are stored`, async (context) => {
    const daemon = await Daemon.start({ 'file-max-mib': '1', 'project-files-max-mib': '1' });
    context.after(() => daemon.done());
    for (let round = 0; round < 3; round++) {
      const review = await Review.ready(daemon, UPLOADS);
      const replies = await Promise.all(review.studies.map((study) => upload(review, review.admin, study, pdf(size))));
      const refusals = replies.filter(({ status }) => status !== 200).map(({ problem }) => problem.outcome);
      assert.deepEqual(refusals, Array(UPLOADS - fitting).fill('SizeLimitExceeded'));
      await verified(review);
    }
  });
