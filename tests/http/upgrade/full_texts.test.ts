import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { assertHolds, flipBit, pdf, upload } from '../support/full_texts.js';
import { confirmAccess, ctl, dataOf, restore } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, since, stop, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('a study of an earlier release is matched by its path and takes a report', {}, async ({ daemon }) => {
  const review = await Review.ready(daemon),
    report = pdf(200_000);
  await review.addStudies([{ title: 'Aspirin', pdfRelativePath: 'pdfs/aspirin.pdf' }]);
  await upgrade(daemon);
  const { items } = await body(review.admin.post(`${review.path}/file-matches`, { files: [{ path: 'aspirin.pdf' }] }));
  await body(upload(review, review.admin, items[0].studies[0].id, report));
  await assertHolds(review, review.studies[1]!, report);
  assert.deepEqual(
    (await body(review.admin.get(`${review.path}/missing-full-texts`))).items.map((study: any) => study.title),
    ['Study 0'],
  );
  await verified(review);
});

const withChunks = { from: ['0.3.0'], skip: onMongoDB } as const;

/** The table files and logs that hold a sample from the middle of the file. */
function copiesOf(store: string, bytes: Buffer) {
  return readdirSync(store)
    .filter((name) => /\.(sst|log)$/.test(name))
    .map((name) => ({
      path: `${store}/${name}`,
      offset: readFileSync(`${store}/${name}`).indexOf(bytes.subarray(150_000, 150_032)),
    }))
    .filter(({ offset }) => offset >= 0);
}

testUpgrade('files stay readable and counted', { from: since('0.3.0') }, async ({ daemon }) => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    [kept, added] = [pdf(300_000), pdf(500)];
  await body(upload(review, review.admin, study, kept));
  const { id } = await body(upload(review, review.admin, study, pdf()));
  await upgrade(daemon);
  await body(review.admin.ask('DELETE', `${review.path}/files/${id}`));
  for (const bytes of [kept, added]) await body(upload(review, review.admin, study, bytes));
  await assertHolds(review, study, kept, added);
  assert.equal((await body(review.admin.get(`${review.path}/file-storage`))).usedBytes, 300_500);
  await verified(review);
});

testUpgrade('chunks become files through kills, and from a backup', withChunks, async ({ daemon, isReplay }) => {
  const reviews = [await Review.ready(daemon), await Review.ready(daemon)],
    files = [pdf(400_000), pdf(131_072), pdf(10)],
    data = dataOf(daemon);
  const attach = (bytes: Buffer) =>
    Promise.all(reviews.map((review) => body(upload(review, review.admin, review.studies[0]!, bytes))));
  const assertMoved = async (...expected: Buffer[]) => {
    await daemon.restart();
    confirmAccess(daemon);
    for (const review of reviews) {
      await assertHolds(review, review.studies[0]!, ...expected);
      await verified(review);
    }
    await stop(daemon);
    assert.deepEqual(
      [readdirSync(`${data}/store/files`).length, copiesOf(`${data}/store`, files[0]!)],
      [2 * expected.length, []],
    );
  };
  for (const bytes of files) await attach(bytes);
  ctl(['backup', `${data}/backup`, '--control', daemon.control]);
  const onlyInLog = pdf(200_000),
    { released } = daemon;
  await attach(onlyInLog);
  await daemon.kill();
  daemon.released = null;
  for (const point of ['commit-before:2', 'commit-after:2', 'commit-after:5']) {
    // the last one follows the eighth file
    await assert.rejects(daemon.restart({ EVIDENCED_CRASH_AT: point }));
    assert.equal(await daemon.ended(), 'SIGKILL');
  }
  await assertMoved(...files, onlyInLog);
  assert.match(restore(daemon, 'backup'), /no INVENTORY/);
  await assertMoved(...files);
  if (isReplay) return;
  daemon.released = released;
  await assert.rejects(daemon.restart(), /newer version/);
});

testUpgrade(
  'a chunk with a flipped bit costs only its file, until that is uploaded again',
  withChunks,
  async ({ daemon }) => {
    const review = await Review.ready(daemon, 2),
      [first, second] = review.studies as [string, string],
      [damaged, sound] = [pdf(400_000), pdf(400_000)];
    await body(upload(review, review.admin, first, damaged));
    await body(upload(review, review.admin, second, sound));
    await stop(daemon);
    for (const { path, offset } of copiesOf(`${dataOf(daemon)}/store`, damaged)) flipBit(path, offset);
    daemon.released = null;
    await daemon.restart();
    await assertHolds(review, second, sound);
    assert.match((await review.admin.get(`${review.path}/verification`)).text, new RegExp(`to study ${first} again`));
    await body(upload(review, review.admin, first, damaged));
    await assertHolds(review, first, damaged);
    await verified(review);
  },
);
