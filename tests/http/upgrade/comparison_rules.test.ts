// The rules of comparison decide the ids of gold's instances, so gold is always read under the rules that published it.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { Schemas } from '../support/caller.js';
import { reconcile, start, taskPath } from '../support/gold.js';
import { complete, type Tree } from '../support/results.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { assertContains, before, since, testUpgrade, upgrade, verified, type Release } from '../support/upgrade.js';

type Case = {
  name: string;
  /** The first release whose forms can have these questions, and the first that finds no difference. */
  first: Release;
  agreesSince: Release;
  questions: Schemas['QuestionInput'][];
  /** The answers of the two reviewers. */
  answers: () => [Tree, Tree];
};

const outcome = { id: 'outcome', label: 'Outcome', kind: 'unit' } as const;
const mean = { id: 'mean', label: 'Mean', kind: 'decimal', unit: 'outcome' } as const;
const outcomes = (...instances: Tree[]): Tree => ({ outcome: { instances } });

/** Instances of one name. The order of their ids is that of `means`. */
const namesakes = (...means: string[]) =>
  outcomes(
    ...means
      .map(() => randomUUID())
      .sort()
      .map(($id, at) => ({ $id, outcome: 'Pain', mean: means[at]! })),
  );

/** Rows of one name for the arms, with these means. */
function rowsOfArms(means: Record<string, string>): Tree {
  const arms = Object.keys(means).map((arm) => ({ $id: randomUUID(), arm }));
  const rows = arms.map(({ $id, arm }) => ({ row: 'Result', ofArm: [$id], mean: means[arm]! }));
  return { arm: { instances: arms }, ...outcomes({ outcome: 'Pain', row: { instances: rows } }) };
}

const CASES: Case[] = [
  {
    name: 'namesakes in another order',
    first: '0.2.0',
    agreesSince: '0.3.0',
    questions: [outcome, mean],
    answers: () => [namesakes('3', '7'), namesakes('7', '3')],
  },
  {
    name: 'names that differ in a capital outside ASCII',
    first: '0.2.0',
    agreesSince: '0.8.0',
    questions: [outcome, mean],
    answers: () => [outcomes({ outcome: 'Übelkeit', mean: '3' }), outcomes({ outcome: 'übelkeit', mean: '3' })],
  },
  {
    name: 'two spellings of a decimal',
    first: '0.2.0',
    agreesSince: '0.4.0',
    questions: [outcome, mean],
    answers: () => [outcomes({ outcome: 'Pain', mean: '1.5' }), outcomes({ outcome: 'Pain', mean: '1.50' })],
  },
  {
    name: 'namesakes that are told apart by their arms',
    first: '0.3.0',
    agreesSince: '0.4.0',
    questions: [
      { id: 'arm', label: 'Arm', kind: 'unit', measures: 'arm' },
      outcome,
      { id: 'row', label: 'Result', kind: 'unit', unit: 'outcome' },
      { id: 'ofArm', label: 'Of which arm?', kind: 'reference', unit: 'row', target: 'arm', measures: 'arm' },
      { ...mean, unit: 'row' },
    ],
    answers: () => [rowsOfArms({ Drug: '3', Placebo: '7' }), rowsOfArms({ Placebo: '7.0', Drug: '3.0' })],
  },
  {
    name: 'one listed outcome under two names',
    first: '0.4.0',
    agreesSince: '0.8.0',
    questions: [
      { ...outcome, measures: 'outcome' },
      {
        id: 'listed',
        label: 'Which outcome?',
        kind: 'choice',
        unit: 'outcome',
        measures: 'listedOutcome',
        options: [{ id: 'pain', label: 'Pain', outcome: { type: 'meanSd' } }],
      },
      mean,
    ],
    answers: () => [
      outcomes({ outcome: 'Pain', listed: 'pain', mean: '3' }),
      outcomes({ outcome: 'Pain on a scale', listed: 'pain', mean: '3' }),
    ],
  },
];

for (const { name, first, agreesSince, questions, answers } of CASES)
  testUpgrade(
    `gold keeps the rules of its release for ${name}`,
    { from: [...since(first).filter((each) => before(agreesSince).includes(each)), agreesSince], fromEach: true },
    async ({ daemon, release }) => {
      const review = await Review.create(daemon);
      await review.addForm({ target: 2 }, questions);
      await review.addStudies([{ title: 'A trial' }]);
      for (const tree of answers()) await complete(review, await review.member('reviewer'), review.studies[0]!, tree);
      const task = taskPath(review);
      const differing = async () => (await start(review.admin, task)).view.rows.filter((row) => !row.agreed);
      const chosen = (await differing()).map(({ question, path, values }) => ({
        question,
        path,
        value: values.find(({ value }) => value !== undefined && value !== null)!.value,
        baseRevision: null,
      }));
      assert.equal(chosen.length === 0, release === agreesSince, JSON.stringify(chosen));
      const published = await reconcile(review.admin, task, { answers: chosen });

      await upgrade(daemon);
      await verified(review);
      const gold: Schemas['GoldView'] = await body(review.admin.get(`${task}/gold`));
      assertContains(gold.answers, published.answers, 'answers');
      assert.deepEqual(await differing(), []);
    },
  );
