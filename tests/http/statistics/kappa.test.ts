// Compares kappa with statsmodels on seeded random tables, one per question.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import type { Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';

const random = (...seed: number[]) => createHash('sha256').update(seed.join()).digest().readUInt32BE() / 2 ** 32;
const range = (length: number) => [...Array(length).keys()];

/** Tables have 1 to 6 categories and differ in noise. Each rater has another bias. */
function rating(table: number, item: number, rater: number): number {
  const draw =
    random(table, item, rater) < random(table) ? random(table, item) : random(table, item, rater, 0) ** (rater + 1);
  return Math.floor(draw * (1 + (table % 6)));
}

for (const [raters, items] of [
  [2, 110],
  [3, 4],
  [5, 20],
] as const)
  test(`${raters} raters, ${items} items`, async (context) => {
    const daemon = await Daemon.start();
    context.after(() => daemon.done());
    const tables = range(24).map((table) =>
      range(items).map((item) => range(raters).map((rater) => rating(table, item, rater))),
    );
    const review = await Review.create(daemon),
      options = range(6).map((n) => ({ id: `o${n}`, label: `${n}` }));
    await review.addForm(
      { target: raters },
      tables.map((_, i) => ({ id: `q${i}`, label: `${i}`, kind: 'choice', options })),
    );
    await review.addStudies(range(items).map((i) => ({ customId: `${i}` })));
    const reviewers = (await Promise.all(range(raters).map(() => review.member('reviewer')))).sort((a, b) =>
      a.id < b.id ? -1 : 1,
    );
    for (const [item, study] of review.studies.entries())
      for (const [rater, reviewer] of reviewers.entries())
        await body(
          reviewer.post(
            `${review.session(study)}/complete`,
            review.body(Object.fromEntries(tables.map((table, i) => [`q${i}`, `o${table[item]![rater]}`]))),
          ),
        );

    const { questions }: Schemas['FormAgreement'] = await body(
      review.admin.get(`${review.path}/forms/${review.form}/agreement`),
    );
    const expected: (number | null)[][] = JSON.parse(
      execFileSync('/usr/bin/python3', ['tests/http/statistics/kappa.py'], {
        input: JSON.stringify(tables),
        encoding: 'utf8',
      }),
    );
    for (const [i, table] of tables.entries()) {
      const { fleissKappa, pairs } = questions[i]!,
        found = [fleissKappa, ...pairs.map((pair) => pair.cohenKappa)];
      for (const [at, kappa] of expected[i]!.entries())
        assert.ok(
          kappa === null ? found[at] === null : Math.abs(parseFloat(found[at]!) - kappa) < 1e-6,
          `table ${i}: ${found[at]} is not ${kappa}`,
        );
      assert.deepEqual(
        pairs[0]!.cells.flatMap(({ first, second, n }) => range(n).map(() => first + second)),
        table.map(([a, b]) => `o${a}o${b}`).sort(),
      );
    }
  });
