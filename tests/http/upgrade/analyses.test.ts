import assert from 'node:assert/strict';
import { confirm, pooled } from '../support/analyses.js';
import { approve } from '../support/gold.js';
import { complete, exported, questions } from '../support/results.js';
import { Review } from '../support/review.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'gold of a release is pooled without extracting again',
  { from: since('0.3.0'), timeout: 120_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await review.addForm({ target: 1 }, questions);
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
    const characteristics = await exported(review, 'characteristics.csv');
    await upgrade(daemon);
    assert.equal(await exported(review, 'characteristics.csv', '?formatVersion=3'), characteristics);
    const result = await pooled(review, await confirm(review));
    assert.deepEqual(
      [result.intervention, result.comparator, Number(result.pooled!.estimate).toFixed(4)],
      ['BCG', 'None', '0.4109'],
    );
    await verified(review);
  },
);
