// A manuscript names the times, arms and authors that a result really has.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { confirm, proposed } from './support/analyses.js';
import { Daemon } from './support/daemon.js';
import { deaths, judgement, seen, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { choice, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { estimated, means } from './support/pooling.js';
import type { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** The trial, with its only result at each of these times. */
const at =
  (trial: () => any, ...times: string[]) =>
  () => {
    const answers = trial(),
      { time } = answers.outcome.instances[0];
    time.instances = times.map((name) => ({ ...time.instances[0], time: name }));
    return answers;
  };

async function tabled(review: Review): Promise<string> {
  const { definition } = (await summaryOf(review)).proposals[0]!;
  return (await body(review.admin.post(`${review.path}/grade-tables`, { definition }))).id;
}
const rowNames = async (review: Review) =>
  (await summaryOf(review)).tables[0]!.rows.map(({ cells }) => cells[0]!.lines[0]);
const section = async (review: Review, id: string) => textOf(await manuscriptOf(review), id);

test('a finding follows the times of its analysis, and pooling a further time amends a version', async () => {
  const late = at(deaths(20, 30), '2 years');
  const review = await reviewOf(daemon, [late, late, at(deaths(2, 3), '36 weeks')]);
  const { definition } = (await proposed(review)).proposals[0]!;
  const id = await confirm(review);
  await tabled(review);
  const pool = (baseVersion: number, ...times: string[]) =>
    body(review.admin.post(`${review.path}/analyses/${id}`, { baseVersion, definition: { ...definition, times } }));
  assert.deepEqual(await rowNames(review), ['Death at 2 years']);

  await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
  await pool(1, '2 years', '36 weeks');
  assert.deepEqual(await rowNames(review), ['Death at 36 weeks to 2 years']);
  assert.match(
    (await summaryOf(review)).tables[0]!.rows[0]!.suggestions![0]!.statement,
    /^Death at 36 weeks to 2 years \(Drug versus Placebo\): the risk ratio is about 0\.67, which favours the intervention\.$/,
  );
  assert.match(await section(review, 'amendments'), /was changed in its time points/);

  await pool(2, '36 weeks');
  assert.deepEqual(await rowNames(review), ['Death at 36 weeks']);
});

test('each time is a finding under its own name, but the baseline is none', async () => {
  const times = ['12 weeks', 'Baseline', '1 year'];
  const review = await reviewOf(daemon, [at(means({ Drug: 30, Placebo: 40 }, { listed: 'pain' }), ...times)]);
  await confirm(review, { name: 'Pain at 12 weeks', times, subgroupsWithin: 'time' });
  const table = await tabled(review);
  assert.deepEqual(await rowNames(review), ['Pain at 12 weeks', 'Pain at 1 year']);

  const row = (await summaryOf(review)).tables[0]!.rows[1]!;
  await body(review.admin.post(`${review.path}/grade-tables/${table}/rate`, { ...seen(row), judgement: judgement() }));
  assert.match(await section(review, 'analysis-'), /\nPain at 1 year\. .* \(high-certainty evidence\)\./);
  assert.match(await section(review, 'measures'), /Pain \(Baseline or 12 weeks to 1 year\)/);
});

test('the findings of one time read as an outcome at that time', async () => {
  const times = ['12 weeks', '1 year'];
  const review = await reviewOf(daemon, [at(means({ Drug: 30, Placebo: 40 }, { listed: 'pain' }), ...times)]);
  await confirm(review, { name: 'Pain in adults by time', times, subgroupsWithin: 'time' });
  await tabled(review);
  assert.deepEqual(await rowNames(review), ['Pain in adults at 12 weeks', 'Pain in adults at 1 year']);
});

test('the methods name the arms of a comparison, and say how a crossover trial was used', async () => {
  const paired = estimated({ estimateType: 'MD', listed: 'pain' }, ['-8', '-12', '-4'], ['Warfarin']);
  const review = await reviewOf(
    daemon,
    [means({ Drug: 30, Placebo: 40 }, { listed: 'pain' }), () => ({ ...paired(), design: 'crossover' })],
    [choice('design', undefined, 'parallel', 'crossover'), ...QUESTIONS.slice(1)] as typeof QUESTIONS,
  );
  const { proposals, sorting } = await proposed(review);
  const { definition } = proposals[0]!;
  sorting.interventions.find(({ id }) => id === definition.comparatorId)!.name = 'Control';
  for (const arm of sorting.arms)
    if (arm.interventionId !== definition.interventionId) arm.interventionId = definition.comparatorId;
  await body(review.admin.post(`${review.path}/analyses`, { definition, sorting }));
  assert.match(await section(review, 'measures'), / \| Drug versus Control \(Placebo; Warfarin\) \| /);
  assert.match(await section(review, 'synthesis'), /For a crossover trial, we used the effect that it reported/);
});

test('two judged results of one listed outcome keep their own names', async () => {
  const twice = () => {
    const answers: any = means({ Drug: 30, Placebo: 40 }, { listed: 'pain', biasOverall: 'Low' })();
    answers.outcome.instances.unshift({
      ...answers.outcome.instances[0],
      outcome: 'Pain (change)',
      biasOverall: 'High',
    });
    return answers;
  };
  const questions = [
    ...QUESTIONS.filter(({ id }) => id !== 'biasOverall'),
    choice('biasOverall', 'outcome', 'Low', 'High'),
  ];
  const text = await section(await reviewOf(daemon, [twice], questions as typeof QUESTIONS), 'judgements');
  assert.deepEqual(text.match(/Pain.*/g)!.sort(), ['Pain (change) | High', 'Pain | Low']);
});
