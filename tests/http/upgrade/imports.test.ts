// Matching, citations and undo work on studies that release 0.1.0 imported.
import assert from 'node:assert/strict';
import { Review } from '../support/review.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'importing an old file again recovers what was lost, and undo restores the old state',
  { from: ['0.1.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon, 'Old imports'),
      { admin, path } = review;
    const text = 'title,doi,pages\nWalking,10.5555/s,1\nSleep,10.5555/s,2\nEditorial,,3\n';
    const send = async (file: string) =>
      (await admin.finish(`${path}/imports?source=Embase`, { text: file, headers: { 'Content-Type': 'text/csv' } }))
        .json;
    const undo = async (id: string) => (await admin.finish(`${path}/imports/${id}/undo`)).json.counts;
    const first = await send(text),
      second = await send('doi\n10.5555/s\n');
    assert.equal(first.counts.added, 2);

    await upgrade(daemon);

    const [study] = (await admin.get(`${path}/studies`)).json.items;
    let citations;
    do citations = (await admin.get(`${path}/studies/${study.id}/citations`)).json.items;
    while (citations.length === 0); // backfill
    assert.deepEqual(
      [citations[0].source, citations[0].importId, citations[0].record.title],
      ['Embase', first.id, study.title],
    );
    const again = await send(`${text}Editorial,,90\n`);
    assert.deepEqual([again.counts.added, again.counts.matched, again.report.filled], [2, 2, 2]);
    await verified(review);
    assert.equal((await undo(again.id)).removed, 2);
    assert.equal((await undo(first.id)).stayed, 1);
    await undo(second.id);
    await undo(first.id);
    assert.equal((await verified(review))['studies'], 0);
  },
);
