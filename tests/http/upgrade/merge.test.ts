import assert from 'node:assert/strict';
import { importCsv } from '../support/flow.js';
import { answers, find, merge, paper, read, split } from '../support/merging.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('studies of a release can be deduplicated, merged and split', { timeout: 120_000 }, async ({ daemon }) => {
  const review = await Review.ready(daemon, 2),
    [a, b] = review.studies as [string, string];
  await review.addStudies([paper(1), paper(1)]);
  for (const study of [a, b])
    await body(
      (await review.member('reviewer')).post(`${review.session(study)}/complete`, review.body({ randomised: false })),
    );
  await upgrade(daemon);
  const original = await answers(review);
  assert.deepEqual(await find(review), { merged: 1, queued: 0 });
  await merge(review, b, a);
  assert.equal((await read(review, `studies/${a}`)).forms[0].completed, 2);
  await split(review, b);
  assert.equal(await answers(review), original);
  await verified(review);
});

const WRONGLY_MERGED = `title,authors,year,journal,volume,issue,pages,doi
Acupuncture for shoulder pain after stroke,Wang XM; Li H,2015,Needle Research,,,,
Acupuncture for shoulder pain after stroke,Wang DW; Zhao M; Sun L,2015,Needle Research,,,,
Melatonin 1.5 mg for sleep after surgery,Lund A,2020,Sleep Notes,7,Suppl 1,S4,10.5555/s1
Melatonin 15 mg for sleep after surgery,Lund A,2020,Sleep Notes,7,Suppl 1,S5,10.5555/s1
Naps on night shifts,"Müller, Bo; Berg, C",2020,Sleep Notes,7,Suppl 1,S9,10.5555/s1
`;

testUpgrade(
  'the wrong merges of a release are listed, and can be undone',
  { from: ['0.3.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await review.addStudies([paper(1), paper(1)]);
    assert.equal((await importCsv(review, WRONGLY_MERGED, '')).counts.matched, 1);
    assert.equal((await find(review))!.merged, 2);
    await upgrade(daemon);
    const findings = async () =>
      (await read(review, 'checks')).findings.filter(({ kind }: { kind: string }) => kind === 'doubtfulMerge').length;
    const {
      items: [merged, matched],
      total,
    } = await read(review, 'doubtful-merges');
    assert.deepEqual([total, await findings(), matched.hidden.pages, matched.aliasId], [2, 2, 'S5', undefined]);
    await split(review, merged.aliasId);
    assert.equal(await findings(), 1);
    await review.addStudies([matched.hidden]);
    await body(review.admin.post(`${review.path}/doubtful-merges/approval`, { mergeId: matched.id }));
    assert.equal((await importCsv(review, WRONGLY_MERGED, '')).counts.matched, 5);
    assert.deepEqual(
      [(await find(review))!.merged, (await read(review, 'studies')).items.length, await findings()],
      [0, 6, 0],
    );
    await verified(review);
  },
);
