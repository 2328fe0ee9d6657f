// A percentage that is printed beside a count is checked against its n, whenever that n was entered.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { ask, QUESTIONS, reviewOf } from './support/outcome-form.js';
import { flatten, outcomeTables, type Tree } from './support/results.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const FORM = [...QUESTIONS, ask('cases', 'integer', 'result')] as Schemas['QuestionInput'][];
const ADVICE = /The percentage that is printed beside the count does not fit this n\./;

/** The count 5 has the mark that the console writes for a pasted “5 (20)”. */
async function slipsIn(...rows: Tree[]): Promise<string[]> {
  const review = await reviewOf(daemon, [], FORM);
  await review.addStudies([{ customId: 'S' }]);
  const reviewer = await review.member('reviewer');
  const answers = flatten(outcomeTables([[{ outcome: 'Death' }, ...rows]])).map((answer) =>
    answer.value === 5 ? { ...answer, marks: { percent: '20' } } : answer,
  );
  await body(reviewer.post(`${review.session()}/complete`, review.body({}, { answers })));
  await approve(review);
  const { findings }: Schemas['ReviewChecks'] = await body(review.admin.get(`${review.path}/checks`));
  return findings.flatMap(({ kind, detail }) => (kind === 'likelySlip' ? detail! : []));
}

test('5 of 60 is a likely slip where the paper prints 20 %, and 5 of 25 is none', async () => {
  const treated = { events: 3, participants: 30 };
  const [slip, ...others] = await slipsIn(treated, { events: 5, participants: 60 });
  assert.match(slip!, /^Death, 1 year: Drug 3 of 30; Placebo 5 of 60\./);
  assert.match(slip!, ADVICE);
  assert.deepEqual(others, []);
  assert.deepEqual(await slipsIn(treated, { events: 5, participants: 25 }), []);
});

test('the proportion of a single group is checked too', async () => {
  assert.match((await slipsIn({ cases: 5, participants: 60 })).join(), ADVICE);
  assert.deepEqual(await slipsIn({ cases: 5, participants: 25 }), []);
});
