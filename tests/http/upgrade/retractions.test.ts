// Release 0.6.0 kept only the time of a study's retraction, and no history of its statuses.
import assert from 'node:assert/strict';
import { cells, exported } from '../support/results.js';
import { Published } from '../support/versions.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'a retraction counts from the time of its mark, also after the mark is cleared',
  { from: ['0.6.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const { review, get, post, text } = await Published.of(daemon, [30]);
    const study = `studies/${review.studies[0]}`;
    const correct = async (change: object) =>
      post(`${study}/correction`, { metadataVersion: (await get(study)).metadataVersion, ...change });
    const now = async (): Promise<string> => JSON.parse(await exported(review, 'manifest.json')).cut.asOf;
    const unmarked = await now();
    await correct({ set: { retraction: 'By the journal' } });
    const marked = await now();
    const markAt = async (asOf: string) => cells(await text(`exports/included-studies.csv?asOf=${asOf}`), 'Retraction');

    await upgrade(daemon);
    assert.deepEqual([await markAt(unmarked), await markAt(marked)], [[''], ['Retracted.']]);
    await correct({ set: {}, clear: ['retraction'] });
    assert.deepEqual(
      [await markAt(unmarked), await markAt(marked), await markAt(await now())],
      [[''], ['Retracted.'], ['']],
    );
    await verified(review);
  },
);
