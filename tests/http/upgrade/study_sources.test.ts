// The sources of studies that an earlier release imported, and of an import that it undid.
import assert from 'node:assert/strict';
import { until } from '../locks/cluster.js';
import { read } from '../support/merging.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { expectSources, search, undoAsPreviewed } from '../support/sources.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('an undone import whose studies stayed is a source again', { from: since('0.2.0') }, async ({ daemon }) => {
  const review = await Review.create(daemon);
  const embase = await search(review, 'Embase', [1, 2, 3]);
  const scopus = await search(review, 'Scopus', [1, 2]);
  await search(review, 'MEDLINE', [2]);
  for (const id of [embase, scopus]) await body(review.admin.finish(`${review.path}/imports/${id}/undo`));

  await upgrade(daemon);

  await expectSources(review, { Embase: 1, MEDLINE: 1 });
  await until('the index', async () => (await read(review, 'studies?query=&source=Embase')).total === 1);
  assert.deepEqual(await undoAsPreviewed(review, embase), { removed: 1, alreadyRemoved: 1, matchedSince: 1 });
  await expectSources(review, { MEDLINE: 1 });
  await verified(review);
});
