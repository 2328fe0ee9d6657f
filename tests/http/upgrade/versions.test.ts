import assert from 'node:assert/strict';
import { pooled } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { expectFlow } from '../support/flow.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';
import { labels, Published, stepsOf } from '../support/versions.js';

testUpgrade(
  'a frozen report keeps its bytes, and serves as the previous version',
  { from: since('0.5.0'), timeout: 120_000 },
  async ({ daemon }) => {
    const published = await Published.of(daemon, [43, 37, 36], { model: 'inverseVariance' });
    const { review, get, post, text } = published;
    const { id } = await post('prisma/reports', { name: 'Published' });
    const files = () => Promise.all(['', '.svg', '.csv'].map((format) => text(`prisma${format}?report=${id}`)));
    const frozen = await files();
    const then = (await pooled(review, published.analysis)).pooled!;
    await published.exclude(review.studies[0]!);
    await upgrade(daemon);

    await post('update', { versionId: id });
    await published.add(33);
    assert.deepEqual(await files(), frozen);
    await expectFlow(review, { previous_studies: 3, dropped_studies: 1, new_studies: 1, total_studies_ma: 3 });
    const content: Schemas['VersionContent'] = await get(`versions/${id}/content`);
    assert.deepEqual([content.recomputed, content.analyses[0]!.pooled!.interval], [true, then.interval]);
    const changes = await published.changes(id);
    assert.deepEqual(labels(changes.dropped), ['Author0 2000: Not randomised']);
    assert.deepEqual(
      stepsOf(changes.analyses[0]!).map(([kind]) => kind),
      ['dropped', 'added'],
    );
    assert.equal(changes.analyses[0]!.shift, 'noLongerHoldsNoEffect');
    assert.match(changes.notes.join(' '), /results were recomputed/);
    await published.save('Update');
    await verified(review);
  },
);
