import assert from 'node:assert/strict';
import { pooled } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { expectFlow } from '../support/flow.js';
import { Rated } from '../support/rated.js';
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

testUpgrade(
  "a release's version keeps its bytes, and its conclusions are compared",
  { from: since('0.6.0'), timeout: 120_000 },
  async ({ daemon, release }) => {
    const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance', better: 'lower' });
    const rated = await Rated.of(published, { importantDifference: '5' });
    const id = await published.save('Published');
    const files = () =>
      Promise.all(['content', 'manuscript.md'].map((file) => published.text(`versions/${id}/${file}`)));
    const saved = await files();
    await upgrade(daemon);

    const same = await published.changes(id);
    assert.deepEqual([same.conclusions, same.unchangedConclusions], [undefined, 1]);
    if (release === '0.6.0')
      assert.match(same.conclusionsNote!, /conclusions of “Published” were derived from its data/);
    else assert.equal(same.conclusionsNote, undefined);
    await published.redefine({ better: 'higher' });
    await rated.rate();
    const [change] = (await published.changes(id)).conclusions!;
    assert.deepEqual(change!.parts, ['direction']);
    const { statement, ...before } = change!.before!;
    assert.deepEqual(before, { direction: 'benefit', size: 'important', certainty: 'high' });
    assert.equal(
      statement,
      release === '0.6.0' ? undefined : 'The drug group shows better results for pain at 8 weeks.',
    );
    assert.equal(change!.beforeText, `${statement ?? 'An important favourable difference.'} High certainty.`);
    assert.deepEqual(await files(), saved);
    await verified(published.review);
  },
);
