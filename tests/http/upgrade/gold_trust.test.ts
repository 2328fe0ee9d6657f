import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { assertKeepsCells } from '../support/added_columns.js';
import { Extraction } from '../support/extraction.js';
import { approve, choose, reconcile, start, taskPath } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

const tables = ['answers.csv', 'answers-long.csv', 'series.csv'];

testUpgrade(
  'gold of a release is exported corrected, and keeps its cells as of an earlier time',
  { from: ['0.2.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const made = await Extraction.done(daemon, 6, { 5: 'quasi' }),
      { review } = made;
    const exported = (query: string) => Promise.all(tables.map((name) => made.file(name, query)));
    const now = async () => `&asOf=${(await made.manifest()).cut!.asOf}`;
    await approve(review);
    const cited = await now();
    await made.vote(1, 'exclude');
    await made.change(2, { n: 10 });
    await made.query(3, true);
    await made.change(4);
    await made.mapOption();
    const released = await exported(cited);
    assert.deepEqual(await made.states(), ['0', '1', '2', '3', '4', '5']);

    await upgrade(daemon);
    for (const [at, table] of (await exported(cited)).entries()) assertKeepsCells(table, released[at]!);
    assert.deepEqual(await made.states(), ['0 current', '2 outdated', '3 queried', '5 outdated']);
    const { excluded, withdrawn } = (await made.manifest()).gold!.leftOut;
    assert.deepEqual([excluded, withdrawn], [1, 1]);
    assert.deepEqual(
      await made.states(cited),
      review.studies.map((_, at) => `${at} current`),
    );
    assert.equal((await reconcile(review.admin, made.task(5), choose({}))).state, 'current');
    await verified(review);
  },
);

testUpgrade(
  'gold that a release paired by id still verifies, and its task is paired again',
  { from: ['0.2.0'], timeout: 120_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await review.addForm({ target: 2 }, [
      { id: 'outcome', label: 'Outcome', kind: 'unit' },
      { id: 'mean', label: 'Mean', kind: 'integer', unit: 'outcome' },
    ]);
    await review.addStudies([{ title: 'A trial' }]);
    for (const means of [
      [3, 7],
      [7, 3],
    ]) {
      const answers = [randomUUID(), randomUUID()].sort().flatMap((element, at) =>
        Object.entries({ outcome: 'Pain', mean: means[at]! }).map(([question, value]) => ({
          question,
          path: [{ question: 'outcome', element }],
          value,
          baseRevision: null,
        })),
      );
      await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({}, { answers })));
    }
    const differing = async () => (await start(review.admin, taskPath(review))).view.rows.filter((row) => !row.agreed);
    const answers = (await differing()).map(({ question, path, values }) => ({
      question,
      path,
      value: values[0]!.value,
      baseRevision: null,
    }));
    assert.equal(answers.length, 2);
    await reconcile(review.admin, taskPath(review), { answers });
    await upgrade(daemon);
    await verified(review);
    assert.deepEqual(await differing(), []);
    await reconcile(review.admin, taskPath(review), choose({}));
    await verified(review);
  },
);
