import assert from 'node:assert/strict';
import { assertKeepsCells } from '../support/added_columns.js';
import { confirm, pooled } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { approve } from '../support/gold.js';
import { reviewOf } from '../support/outcome-form.js';
import { CASES } from '../support/pooling.js';
import { complete, exported, questions } from '../support/results.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { TRIAL_QUESTIONS, trialWith } from '../support/trials.js';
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
    assertKeepsCells(await exported(review, 'characteristics.csv'), characteristics);
    const result = await pooled(review, await confirm(review));
    assert.deepEqual(
      [result.intervention, result.comparator, Number(result.pooled!.estimate).toFixed(4)],
      ['BCG', 'None', '0.4109'],
    );
    await verified(review);
  },
);

const numbersOf = ({ rows, pooled, subgroups, studies }: Schemas['AnalysisResult']) => ({
  rows: rows.map((row) => [row.label, row.subgroup, row.intervention, row.comparator, row.interval, row.weight]),
  pooled,
  subgroups,
  reasons: studies.map(({ reason }) => reason),
});

testUpgrade(
  'stored analyses keep their numbers, unless those were wrong',
  { from: since('0.5.0'), timeout: 180_000 },
  async ({ daemon, release }) => {
    const stay = (scale: string, means: number[], children: boolean) =>
      trialWith({ '8 weeks': means }, { outcome: { scale }, study: { children } });
    const stays = [stay('days', [14, 21], true), stay('days', [15, 18], false), stay('weeks', [2, 4], true)];
    const inDays = { measure: 'MD', scales: [{ unit: 'weeks', factor: '7' }], subgroupQuestionId: 'children' };
    const scores = (score: string, means: number[]) => trialWith({ '8 weeks': means }, { outcome: { score } });
    const stored = async (studies: (typeof stays)[number][], changes = {}) => {
      const review = await reviewOf(daemon, studies, TRIAL_QUESTIONS),
        id = await confirm(review, changes);
      return { review, id, before: await pooled(review, id) };
    };
    const kept = [await stored(stays, inDays)];
    for (const { studies } of CASES) kept.push(await stored(studies));
    const mixed = await stored([scores('final', [30, 38]), scores('change', [20, 12])], { better: 'lower' });
    if (release === '0.5.0') assert.equal(Number(mixed.before.pooled!.estimate), 0);

    await upgrade(daemon);
    for (const { review, id, before } of kept) assert.deepEqual(numbersOf(await pooled(review, id)), numbersOf(before));
    assert.equal((await pooled(mixed.review, mixed.id)).studies[1]!.reason, 'unknownChange');
    const definition = { ...mixed.before.analysis.definition, changes: [{ better: 'higher' }] };
    await body(mixed.review.admin.post(`${mixed.review.path}/analyses/${mixed.id}`, { baseVersion: 1, definition }));
    assert.equal((await pooled(mixed.review, mixed.id)).pooled!.estimate, '-8');
    await verified(mixed.review);
  },
);
