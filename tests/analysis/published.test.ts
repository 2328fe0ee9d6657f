// Published data sets, entered by two reviewers and analysed through the API, against the real metafor.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OUTCOMES } from '../console/templates.js';
import { confirm, pooled as resultOf } from '../http/support/analyses.js';
import { trial } from '../http/support/pooling.js';
import { questions, type Tree } from '../http/support/results.js';
import type { Review } from '../http/support/review.js';
import { dataSet, R, skip } from './r.js';
import { extract } from './reviews.js';

const fixed = (...numbers: (string | undefined)[]) => numbers.map((number) => Number(number).toFixed(4)).join(' ');

/** The numbers of an R expression, after the analysis's exported script has run. */
async function byScript(review: Review, id: string, expression: string): Promise<string> {
  const script = await review.admin.get(`${review.path}/analyses/${id}/exports/metafor.R`);
  return R(`invisible(capture.output(source(file("stdin")))); cat(sprintf("%.4f", ${expression}))`, script.text);
}

test('dat.bcg regressed on latitude and allocation equals metafor', { skip }, async () => {
  const options = ['alternate', 'random', 'systematic'].map((id) => ({ id, label: id }));
  const review = await extract(
    dataSet('dat.bcg').map(({ tpos, tneg, cpos, cneg, ablat, alloc }) => () => ({
      ...trial(
        { outcome: 'Tuberculosis', format: 'events' },
        {
          BCG: { events: +tpos!, participants: +tpos! + +tneg! },
          Unvaccinated: { events: +cpos!, participants: +cpos! + +cneg! },
        },
      )(),
      latitude: +ablat!,
      allocation: alloc!,
    })),
    [
      { id: 'latitude', label: 'Latitude', kind: 'integer' },
      { id: 'allocation', label: 'Allocation', kind: 'choice', options },
      ...OUTCOMES.definition.questions,
    ],
  );
  const id = await confirm(review, { moderators: ['latitude', 'allocation'] });
  const { coefficients, test: joint, heterogeneity, tau2 } = (await resultOf(review, id)).regression!;
  const numbers = 'with(regression, c(b, se, pval, QM, QE, tau2))';
  const expected = R(
    'd <- escalc("RR", ai = tpos, bi = tneg, ci = cpos, di = cneg, data = dat.bcg); ' +
      'regression <- rma(yi, vi, mods = ~ ablat + alloc, data = d, control = list(threshold = 1e-10)); ' +
      `cat(sprintf("%.4f", ${numbers}))`,
  );
  const columns = (['estimate', 'se', 'p'] as const).flatMap((column) => coefficients.map((each) => each[column]));
  assert.equal(fixed(...columns, joint?.statistic, heterogeneity?.statistic, tau2), expected);
  assert.equal(await byScript(review, id, numbers), expected);
});

test('dat.curtis1998 is 102 experiments of 29 studies, which can be pooled in three levels', { skip }, async () => {
  const rows = dataSet('dat.curtis1998');
  const experiment = (row: Record<string, string>): Tree => ({
    experiment: row['id']!,
    arm: {
      instances: [1, 2].map((arm) => ({
        arm: arm === 1 ? 'Elevated' : 'Ambient',
        control: arm === 2,
        n: +row[`n${arm}i`]!,
        mean: row[`m${arm}i`]!,
        sd: row[`sd${arm}i`]!,
      })),
    },
  });
  const review = await extract(
    [...new Set(rows.map(({ paper }) => paper))].map((paper) => () => ({
      experiment: { instances: rows.filter((row) => row['paper'] === paper).map(experiment) },
    })),
    [
      { id: 'experiment', label: 'Experiments', kind: 'unit' },
      { ...questions[2]!, unit: 'experiment' },
      ...questions.slice(3, 5),
      ...(['mean', 'sd'] as const).map(
        (id) => ({ id, label: id, kind: 'decimal', unit: 'arm', measures: id }) as const,
      ),
    ],
  );
  const aggregated = R(
    'd <- escalc("SMD", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i, data = dat.curtis1998); ' +
      'cat(sprintf("%.4f", rma(yi, vi, data = aggregate(d, cluster = paper, struct = "ID"))$b))',
  );
  const id = await confirm(review, { measure: 'SMD' }),
    stored = await resultOf(review, id),
    path = `${review.path}/analyses/${id}`;
  assert.deepEqual([stored.rows.length, Number(stored.pooled!.estimate).toFixed(4)], [29, aggregated]);
  await review.admin.post(path, {
    baseVersion: 1,
    definition: { ...stored.analysis.definition, experimentsApart: true },
  });
  const apart = await resultOf(review, id),
    script = (await review.admin.get(`${path}/exports/metafor.R`)).text;
  assert.match(apart.forestSvg, /102 comparisons from 29 studies/);
  assert.ok(
    R('setwd(tempdir()); source(file("stdin"), print.eval = TRUE)', script).includes(
      Number(apart.pooled!.estimate).toFixed(4),
    ),
  );

  await review.admin.post(path, {
    baseVersion: 2,
    definition: { ...apart.analysis.definition, ratioOfMeans: true, threeLevel: true },
  });
  const nested = (await resultOf(review, id)).pooled!;
  const expected = R(
    'd <- escalc("ROM", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i, data = dat.curtis1998); ' +
      'm <- rma.mv(yi, vi, random = ~ 1 | paper / id, data = d); ' +
      'cat(sprintf("%.4f", c(exp(c(m$b, m$ci.lb, m$ci.ub)), m$sigma2)))',
  );
  assert.equal(
    fixed(nested.estimate, nested.interval.lower, nested.interval.upper, nested.tau2Between, nested.tau2Within),
    expected,
  );
  assert.equal(await byScript(review, id, 'c(shown(fit), fit$sigma2)'), expected);
});
