// Imports that start a duplicate search, and those that none has covered.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { find, read } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { paperIn, unsearchedFinding } from './support/unsearched.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

test('only an applied import starts its search, and evidencectl waits for it', async () => {
  const review = await Review.create(daemon),
    file = `${dataOf(daemon)}/embase.csv`,
    token = `${dataOf(daemon)}/token`;
  await importCsv(review, paperIn('Gait Research'));
  assert.equal(
    (await importCsv(review, paperIn('Gait Res'), '?findDuplicates=true&dryRun=true')).duplicateSearchId,
    undefined,
  );
  assert.deepEqual(await read(review, 'duplicates/count'), { queued: 0, unsearched: 1 });
  writeFileSync(file, paperIn('Gait Res'));
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  assert.match(
    ctl([
      'import',
      file,
      '--find-duplicates',
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      token,
    ]),
    /merged\W+1/,
  );
  assert.deepEqual(await read(review, 'duplicates/count'), { queued: 0 });
  await verified(review);
});

test('a second unsearched import is a finding, whose acceptance lasts until the next import', async () => {
  const review = await Review.create(daemon);
  await importCsv(review, paperIn('Gait Research'));
  assert.equal(await unsearchedFinding(review), undefined);
  await importCsv(review, paperIn('Gait Res'));
  await body(
    review.admin.post(`${review.path}/checks/accept`, {
      findingId: (await unsearchedFinding(review))!.id,
      reason: 'Done in EndNote',
    }),
  );
  const third = await importCsv(review, 'title\nZinc\n');
  assert.equal((await unsearchedFinding(review))!.accepted, undefined);
  await body(review.admin.finish(`${review.path}/imports/${third.id}/undo`));
  assert.equal((await unsearchedFinding(review))!.accepted!.reason, 'Done in EndNote');
  await find(review);
  assert.equal(await unsearchedFinding(review), undefined);
});

test('a batch of studies counts as an import in that finding', async () => {
  const review = await Review.create(daemon);
  await review.addStudies([{ title: 'Walking' }, { title: 'Sleep' }]);
  assert.equal(await unsearchedFinding(review), undefined);
  await review.addStudies([{ title: 'Salt' }]);
  assert.match((await unsearchedFinding(review))!.detail!, /^3 /);
  await find(review);
  assert.equal(await unsearchedFinding(review), undefined);
  await review.addStudies([{ title: 'Sugar' }]);
  assert.match((await unsearchedFinding(review))!.detail!, /^1 /);
});
