// Three levels without a correlation, their t interval and a moderator's logarithm, against rma.mv on the same file.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { changed, confirm, pooled } from '../http/support/analyses.js';
import type { Schemas } from '../http/support/caller.js';
import { Daemon } from '../http/support/daemon.js';
import { describedImport } from '../http/support/descriptions.js';
import { body } from '../http/support/screening.js';
import { animalReview, cohorts, TWO_DOSES } from '../http/support/shams.js';
import { R, skip } from './r.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Six invented studies with 15 effects. One dose is 0, which has no logarithm. */
const EFFECTS = [3, 4, 1, 2, 3, 2].flatMap((count, study) =>
  Array.from({ length: count }, (_, at) => {
    const mean = 10 + ((study * 5) % 7) + ((at * 7 + study) % 5) * 1.3;
    const dose = study === 4 && at === 0 ? 0 : 3 ** ((at + study) % 4) / 2;
    const sex = (study + at) % 3 ? 'male' : 'female';
    return `${['Lund', 'Berg', 'Moe', 'Vik', 'Aas', 'Eide'][study]} 2020,${dose},${sex},${mean.toFixed(1)},3,${10 + at},${10 + at / 2},2.5,12`;
  }),
);
const FILE = `Study,Dose,Sex,m1i,sd1i,n1i,m2i,sd2i,n2i\n${EFFECTS.join('\n')}\n`;
const ANSWERS = { repeats: 'effects', direction: 'higher', scales: 'SMD', outcome: 'Memory' };

const metafor = (options: string, expression: string, rows = 'TRUE') =>
  R(
    `d <- escalc("SMD", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i, data = read.csv("stdin"))
     d <- subset(transform(d, row = seq_along(yi)), ${rows})
     m <- rma.mv(yi, vi, random = ~ 1 | Study / row, data = d${options})
     cat(sprintf("%.3f", ${expression}))`,
    FILE,
  );
const byScript = (script: string, expression: string) =>
  R(`invisible(capture.output(source(file("stdin")))); cat(sprintf("%.3f", ${expression}))`, script);
const fixed = (...numbers: unknown[]) => numbers.map((each) => Number(each).toFixed(3)).join(' ');
type Estimate = Pick<Schemas['PooledEffect'], 'estimate' | 'interval' | 'p'>;
const numbersOf = ({ estimate, interval, p }: Estimate) => fixed(estimate, interval.lower, interval.upper, p);
const numbersIn = (fit: string, at = 1) => `with(${fit}, c(b[${at}], ci.lb[${at}], ci.ub[${at}], pval[${at}]))`;

test('without its correlation, an analysis keeps every effect, and equals rma.mv', { skip }, async () => {
  const { admin, path, get, first, question } = await describedImport(daemon, FILE, ANSWERS);
  const own = `/analyses/${first.analysis.id}`;
  async function update(members: object): Promise<Schemas['AnalysisResult']> {
    const { version, definition } = (await get(`${own}/result`)).analysis;
    await body(admin.post(path + own, { baseVersion: version, ...changed(definition, members) }));
    return get(`${own}/result`);
  }

  const wald = await update({ rowCorrelation: undefined });
  assert.equal(wald.rows.length, 15);
  assert.equal(numbersOf(wald.pooled!), metafor('', numbersIn('m')));

  const dose = [question('Dose').id];
  const result = await update({
    hartungKnapp: true,
    moderators: dose,
    logModerators: dose,
    subgroupQuestionId: question('Sex').id,
  });
  const total = metafor(', test = "t"', numbersIn('m'));
  const slope = metafor(', test = "t", mods = ~ log(Dose)', numbersIn('m', 2), 'Dose > 0');
  assert.equal(numbersOf(result.pooled!), total);
  assert.equal(numbersOf(result.regression!.coefficients[1]!), slope);
  const males = result.subgroups.find(({ name }) => name === 'male')!;
  assert.equal(numbersOf(males.pooled!), metafor(', test = "t"', numbersIn('m'), 'Sex == "male"'));
  assert.equal(fixed(result.subgroupTest!.p), metafor(', mods = ~ Sex', 'm$QMp'));

  const script = (await admin.get(`${path + own}/exports/metafor.R`)).text;
  assert.equal(byScript(script, `c(${numbersIn('fit')}, ${numbersIn('regression', 2)})`), `${total} ${slope}`);

  const manuscript = (await admin.get(`${path}/exports/manuscript.md`)).text;
  assert.match(manuscript, /taken to be from different /);
  assert.match(manuscript, /the t distribution/);
  assert.match(manuscript, /ln\(Dose\)/);
  assert.doesNotMatch(manuscript, /Hartung|cluster-robust/);
});

test('the script calculates the normalised mean differences again', { skip }, async () => {
  const other = cohorts({ Drug: [70, 5, 9], Vehicle: [50, 4, 9], Sham: [90, 2, 5] });
  const review = await animalReview(daemon, [TWO_DOSES, other]);
  const id = await confirm(review, { measure: 'NMD', threeLevel: true, experimentsApart: true, resultsApart: true });
  const script = (await review.admin.get(`${review.path}/analyses/${id}/exports/metafor.R`)).text;
  const { estimate } = (await pooled(review, id)).pooled!;
  assert.equal(
    byScript(script, 'c(rows$yi, sqrt(rows$vi), fit$b)'),
    `41.667 66.667 50.000 16.197 14.434 16.008 ${fixed(estimate)}`,
  );
});
