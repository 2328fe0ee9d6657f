import assert from 'node:assert/strict';
import { assertHolds, pdf, upload } from '../support/full_texts.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a study of an earlier release is matched by its path and takes a report', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon), report = pdf(200_000);
  await review.addStudies([{ title: 'Aspirin', pdfRelativePath: 'pdfs/aspirin.pdf' }]);
  await upgrade(daemon);
  const { items } = await body(review.admin.post(`${review.path}/file-matches`, { files: [{ path: 'aspirin.pdf' }] }));
  await body(upload(review, review.admin, items[0].studies[0].id, report));
  await assertHolds(review, review.studies[1]!, report);
  assert.deepEqual((await body(review.admin.get(`${review.path}/missing-full-texts`))).items.map((study: any) => study.title), ['Study 0']);
  await verified(review);
});
