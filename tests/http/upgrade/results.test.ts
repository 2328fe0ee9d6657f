import assert from 'node:assert/strict';
import type { Schemas } from '../support/caller.js';
import { approve } from '../support/gold.js';
import { republish } from '../support/publishing.js';
import { cells, complete, exported } from '../support/results.js';
import { Review } from '../support/review.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const questions: Schemas['QuestionInput'][] = [
  { id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' },
  { id: 'control', label: 'Control?', kind: 'boolean', unit: 'arm', measures: 'control' },
  { id: 'n', label: 'Size', kind: 'integer', unit: 'arm', measures: 'participants' },
  { id: 'deaths', label: 'Deaths', kind: 'integer', unit: 'arm', measures: 'events' },
];

testUpgrade(
  'gold of a release gives an effect table once its form has measures',
  { from: since('0.2.0'), timeout: 120_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await review.addForm(
      { target: 1 },
      questions.map((question) => ({ ...question, measures: undefined })),
    );
    await review.addStudies([{ title: 'A trial', authors: 'Aronson JD', year: 1948 }]);
    await complete(review, await review.member('reviewer'), review.studies[0]!, {
      arm: {
        instances: [
          { arm: 'BCG', control: false, n: 123, deaths: 4 },
          { arm: 'None', control: true, n: 139, deaths: 11 },
        ],
      },
    });
    await approve(review);
    await upgrade(daemon);
    await republish(review, questions);
    assert.deepEqual(cells(await exported(review, 'effects.csv'), 'study', 'ai', 'n1i', 'ci', 'n2i'), [
      'Aronson 1948|4|123|11|139',
    ]);
    await verified(review);
  },
);
