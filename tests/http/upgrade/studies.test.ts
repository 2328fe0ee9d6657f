import assert from 'node:assert/strict';
import { until } from '../locks/cluster.js';
import { Chain } from '../support/chain.js';
import { read } from '../support/merging.js';
import { runCommand } from '../support/mongodb.js';
import { body } from '../support/screening.js';
import { onMongoDB, since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'older studies are filtered, tagged and found by their abstracts',
  { from: since('0.2.0') },
  async ({ daemon, database, release }) => {
    const chain = await Chain.ready(daemon, 1),
      { review, fullText } = chain;
    const study = (await review.addStudies([{ title: 'Zinc', abstract: 'A trial in toddlers.' }])).rows[0]!.studyId!;
    await chain.include(study);
    await until('the index of titles', async () => !(await read(review, 'search?q=zinc')).indexing);
    const stored = async (count: string) =>
      (await runCommand<{ n: number }>(daemon.store, { count, query: { _id: { $exists: true } } }, database)).n;
    if (onMongoDB && !since('0.4.0').includes(release))
      await until('the old index records', async () => (await stored('searchEntry')) > 0);
    await upgrade(daemon);
    if (onMongoDB)
      await until('their deletion', async () => (await stored('searchEntry')) + (await stored('studyListing')) === 0);
    await until('the index of abstracts', async () => !(await read(review, 'search?q=zinc')).indexing);
    await body(review.admin.post(`${review.path}/studies/${study}/tags`, { name: 'old' }));
    for (const query of [`stage=${fullText.stage}&outcome=Included`, 'tag=old', 'query=toddlers'])
      assert.deepEqual(
        (await read(review, `studies?${query}`)).items.map((item: { id: string }) => item.id),
        [study],
        query,
      );
    await verified(review);
  },
);
