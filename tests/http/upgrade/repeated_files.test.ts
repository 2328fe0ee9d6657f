// A file that an earlier release counted twice.
import assert from 'node:assert/strict';
import { expectFlow, importCsv } from '../support/flow.js';
import { ctl } from '../support/integrity.js';
import { read } from '../support/merging.js';
import { recordedSync } from '../support/recording.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { expectSources, search } from '../support/sources.js';
import { paperIn, unsearchedFinding } from '../support/unsearched.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

type Count = { key: string };

testUpgrade(
  'a repeated file counts once from the activation on',
  { from: ['0.9.0'], timeout: 60_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await search(review, 'Embase', [1, 2, 3]);
    await search(review, 'Embase', [1, 2, 3]);
    await expectFlow(review, { database_results: 6 });
    const version = await body(review.admin.post(`${review.path}/versions`, { name: 'Submitted' }));
    const before = recordedSync('the time', () => new Date().toISOString());

    await upgrade(daemon);
    await expectFlow(review, { database_results: 6 });
    ctl(['upgrade', 'activate', '--control', daemon.control]);

    while ((await read(review, 'prisma')).flow.counts.find(({ key }: Count) => key === 'duplicates').n > 0);
    await expectSources(review, { Embase: 3 });
    await expectFlow(review, { database_results: 6 }, `?asOf=${before}`);
    const { notes } = await read(review, `versions/${version.id}/changes`);
    assert.match(notes.join(), /current software counts the file of “Embase” once.* 3 records fewer/);
    const later = await body(review.admin.post(`${review.path}/versions`, { name: 'Revised' }));
    assert.match((await read(review, `versions/${version.id}/changes?to=${later.id}`)).notes.join(), /3 records fewer/);
    assert.deepEqual((await read(review, `versions/${later.id}/changes`)).notes, []);
    await expectFlow(review, { database_results: 6 }, `?report=${version.id}`);
    await expectFlow(review, { database_results: 3 }, `?report=${later.id}`);
    await verified(review);
  },
);

testUpgrade('old duplicates are a finding, and are not merged unasked', { from: ['0.9.0'] }, async ({ daemon }) => {
  const review = await Review.create(daemon);
  await importCsv(review, paperIn('Gait Research') + paperIn('Gait Res').split('\n')[1]);

  await upgrade(daemon);

  assert.equal((await read(review, 'studies')).items.length, 2);
  assert.match((await unsearchedFinding(review))!.detail!, /^2 /);
});
