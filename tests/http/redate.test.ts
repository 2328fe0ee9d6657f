// Work that was saved while the clock was ahead can be changed again after `restore --redate`, and none of it is lost.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { assertHolds, pdf, upload } from './support/full_texts.js';
import { checked, ctl, dataOf } from './support/integrity.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { onMongoDB, stop, verified } from './support/upgrade.js';

const AHEAD = { EVIDENCED_CLOCK_OFFSET_MS: `${30 * 60_000}` }; // the tokens last an hour

test('a store that was written under a clock that was ahead is redated whole', { skip: onMongoDB }, async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 2);
  const { admin, path } = review;
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const [data, report] = [dataOf(daemon), pdf(1_500_000)];
  const save = (person = ada, study = review.studies[0]) =>
    person.post(`${review.session(study)}/save`, review.body({ participants: 7 }));
  const titles = async () =>
    (await body(admin.get(`${path}/studies`))).items.map(({ title }: { title: string }) => title);
  await body(save(ada, review.studies[1]));
  await stop(daemon);

  await daemon.restart(AHEAD);
  await body(save());
  await body(ada.post(`${path}/stages/${review.stage}/next`, {}));
  await Screening.add(review, { agreement: { mode: 'dual' } });
  for (const title of ['C', 'A', 'B']) await review.addStudies([{ title }]);
  await body(upload(review, admin, review.studies[0]!, report));
  await body(admin.post(`${path}/prisma/reports`, { name: 'Frozen' }));
  const [counts, order] = [await verified(review), await titles()];
  await stop(daemon);
  await daemon.restart();
  assert.equal((await save(ben)).problem.outcome, 'ClockDrift');
  const found = ctl(['verify', '--control', daemon.control, '--project', review.project], 6);
  assert.match(found, new RegExp(`${review.studies[0]}[^]*consistent, but some are dated in the future`));
  for (const record of ['reviewerQueue', 'stagePool']) assert.ok(found.includes(record), found);
  await stop(daemon);

  renameSync(`${data}/store`, `${data}/ahead`);
  assert.match(ctl(['restore', `${data}/ahead`, '--data', data, '--redate']), /Redated \d+ records/);
  await daemon.restart();
  assert.equal((await checked(review)).findings, 0);
  assert.deepEqual([await verified(review), await titles()], [counts, order]);
  await assertHolds(review, review.studies[0]!, report);
  assert.match((await ada.get(review.session())).text, /"value":7/);
  const exported = await admin.get(`${path}/exports/studies.csv?asOf=${new Date().toISOString()}`);
  assert.equal(exported.status, 200, exported.text);
  for (const study of review.studies) assert.ok(exported.text.includes(study));
  await body(save(ben));
  await body(save(ben, review.studies[4]));
});
