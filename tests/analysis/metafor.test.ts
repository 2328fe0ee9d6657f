// Published data sets go through the console's templates, two reviewers and reconciliation into the real metafor.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TEMPLATES } from '../console/templates.js';
import { Daemon } from '../http/support/daemon.js';
import { approve, reconcile, start, taskPath } from '../http/support/gold.js';
import { CONTINUOUS, DICHOTOMOUS } from '../http/support/released-templates.js';
import { cells, complete, exported, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';
import { verified } from '../http/support/upgrade.js';
import { dataSet, pooled, R, skip } from './r.js';

type Row = Record<string, string>;
type Study = { authors: string; year?: number; tree: (misread: (value: number) => number) => Tree };

/** The second reviewer misreads one number of every third study, and the first of every fourth other one. */
async function extract(t: TestContext, template: string, studies: Study[]): Promise<Review> {
  const daemon = await Daemon.start();
  t.after(() => daemon.done());
  const review = await Review.create(daemon),
    pair = [await review.member('reviewer'), await review.member('reviewer')];
  await review.addForm(
    { target: 2 },
    [...TEMPLATES, DICHOTOMOUS, CONTINUOUS].find(({ name }) => name === template)!.definition.questions,
  );
  await review.addStudies(studies.map(({ authors, year }, at) => ({ customId: `${at}`, authors, year })));
  const truths = new Map<string, number>();
  for (const [at, { tree }] of studies.entries())
    for (const [who, person] of pair.entries()) {
      const errs = who === 1 ? at % 3 === 0 : at % 3 !== 0 && at % 4 === 0;
      await complete(
        review,
        person,
        review.studies[at]!,
        tree((value) => {
          if (errs) truths.set(review.studies[at]!, value);
          return errs ? value + 9 : value;
        }),
      );
    }
  assert.deepEqual(await approve(review), {
    approved: studies.length - truths.size,
    differing: truths.size,
    skipped: 0,
  });
  assert.deepEqual(
    cells(await exported(review, 'left-out.csv'), 'study_id', 'reason').sort(),
    [...truths.keys()].map((id) => `${id}|noGold`).sort(),
  );
  for (const [study, truth] of truths) {
    const path = taskPath(review, study),
      differing = (await start(review.admin, path)).view.rows.filter((row) => !row.agreed);
    assert.equal(differing.length, 1);
    await reconcile(review.admin, path, {
      answers: differing.map(({ question, path }) => ({ question, path, value: truth, baseRevision: null })),
    });
  }
  assert.deepEqual(cells(await exported(review, 'left-out.csv'), 'reason'), []);
  await verified(review);
  return review;
}

test('the 13 BCG trials give the published log risk ratio', { skip }, async (t) => {
  const arm = (name: string, control: boolean, events: number, analysed: number): Tree => ({
    arm: name,
    control,
    outcome: { instances: [{ outcome: 'Tuberculosis', events, analysed }] },
  });
  const review = await extract(
    t,
    'Dichotomous outcomes',
    dataSet('dat.bcg').map(({ author, year, tpos, tneg, cpos, cneg }) => ({
      authors: author!,
      year: +year!,
      tree: (misread) => ({
        arm: {
          instances: [
            arm('BCG', false, misread(+tpos!), +tpos! + +tneg!),
            arm('Unvaccinated', true, +cpos!, +cpos! + +cneg!),
          ],
        },
      }),
    })),
  );
  const effects = await exported(review, 'effects.csv');
  assert.equal(
    pooled('rma(measure = "RR", ai = ai, n1i = n1i, ci = ci, n2i = n2i, slab = study, data = d)', effects),
    '13 -0.7145 -1.0669 -0.3622',
  );
  assert.equal(cells(effects, 'study', 'ai', 'n1i', 'ci', 'n2i')[0], 'Aronson 1948|4|123|11|139');
  assert.equal(
    R(
      'd <- read.csv("stdin", check.names = FALSE); cat(identical(names(d), make.names(names(d), unique = TRUE)), nrow(d), sum(d$events[d$control == "true"]))',
      await exported(review, 'results.csv'),
    ),
    'TRUE 26 1510',
  );
});

// Every other trial reports standard errors. The pooled values are those of metafor on the data set itself.
const standardError = (row: Row, arm: number) => (+row[`sd${arm}i`]! / Math.sqrt(+row[`n${arm}i`]!)).toFixed(10);
const MODEL = 'rma(measure = "MD", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i, data = d)';
const STROKE = '9 -15.1060 -32.6409 2.4289';

test('the 9 stroke trials of Normand (1999) give the same mean difference as the data set', { skip }, async (t) => {
  const review = await extract(
    t,
    'Continuous outcomes',
    dataSet('dat.normand1999').map((row, at) => {
      const group = (arm: number, measured: number): Tree => ({
        group: arm === 1 ? 'Stroke unit' : 'Routine care',
        groupIsControl: arm === 2,
        measure: {
          instances: [
            {
              measure: 'Days in hospital',
              mean: row[`m${arm}i`]!,
              measured,
              ...(at % 2 ? { spread: 'se', se: standardError(row, arm) } : { spread: 'sd', sd: row[`sd${arm}i`]! }),
            },
          ],
        },
      });
      return {
        authors: row['source']!,
        tree: (misread) => ({ group: { instances: [group(1, +row['n1i']!), group(2, misread(+row['n2i']!))] } }),
      };
    }),
  );
  const effects = await exported(review, 'effects.csv');
  assert.deepEqual([pooled(MODEL, effects), pooled(MODEL, R('write.csv(metadat::dat.normand1999)'))], [STROKE, STROKE]);
  assert.equal(cells(effects, 'sd_from_se').filter((which) => which === 'both').length, 4);
});

test('so do they as series in the template for animal studies', { skip }, async (t) => {
  const review = await extract(
    t,
    'Animal studies',
    dataSet('dat.normand1999').map((row) => {
      const cohort = (arm: number, animals: number): Tree => ({
        cohort: `Cohort ${arm}`,
        cohortIsControl: arm === 2,
        assessment: {
          instances: [
            {
              assessment: 'Days',
              animals,
              errorType: 'se',
              seResults: [{ time: '1', average: row[`m${arm}i`]!, error: standardError(row, arm) }],
            },
          ],
        },
      });
      return {
        authors: row['source']!,
        tree: (misread) => ({
          species: 'Human',
          cohort: { instances: [cohort(1, misread(+row['n1i']!)), cohort(2, +row['n2i']!)] },
        }),
      };
    }),
  );
  assert.equal(pooled(MODEL, await exported(review, 'effects.csv')), STROKE);
});
