// Each starter runs as it is downloaded, and the daemon accepts its output as up to date. script_runs.test.ts has the diagnostic one.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import type { Schemas } from '../http/support/caller.js';
import { Daemon } from '../http/support/daemon.js';
import type { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { correct, OwnScript, uploaded } from '../http/support/scripts.js';
import { metaRscript, needsMeta, R, skip } from './r.js';
import { Folder } from './script_folder.js';
import { smokingReview } from './smoking.js';

const META = metaRscript();

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

type Script = Schemas['ScriptDefinition'];

async function create(review: Review, starter: Script['starter'], input: Omit<Schemas['ScriptInput'], 'name'>) {
  const script = await OwnScript.create(review, { starter, inputs: [{ name: 'ours', ...input }] });
  async function run(program?: string, name?: string) {
    const folder = new Folder(await script.folder());
    await folder.run(program, name);
    await body(script.edit({ run: { files: await uploaded(review, Object.fromEntries(folder.output())) } }));
    const state = await script.state();
    assert.equal(state.outdated, false);
    return state;
  }
  return { state: script.state, run };
}

function numbersOf({ values }: Schemas['ScriptResult'], wanted: string): string {
  const { estimate, lower, upper } = values.find(({ term }) => term === wanted)!;
  return [estimate, lower, upper].map((number) => Number(number).toFixed(4)).join(' ');
}

/** `printed` is R code of `d`, the effects of individual counselling against no contact from metadat's own numbers. */
const expected = (printed: string) =>
  R(`h <- metadat::dat.hasselblad1998
     both <- merge(h[h$trt == "ind_counseling", ], h[h$trt == "no_contact", ], by = c("study", "year"))
     d <- escalc("OR", ai = xi.x, n1i = ni.x, ci = xi.y, n2i = ni.y, data = both)
     p <- ${printed}; cat(sprintf("%.4f", exp(c(p$pred, p$ci.lb, p$ci.ub))))`);

describe('the starters on the rows of an analysis', { skip, concurrency: 2 }, () => {
  let smoking: Awaited<ReturnType<typeof smokingReview>>;
  before(async () => (smoking = await smokingReview(daemon)));
  const starter = (name: Script['starter']) =>
    create(smoking.review, name, { export: 'rows', analysisId: smoking.analysisId });

  test('the pairwise model has the total and the studies of the screen', async () => {
    const { review, analysisId } = smoking;
    const { pooled, rows }: Schemas['AnalysisResult'] = await body(
      review.admin.get(`${review.path}/analyses/${analysisId}/result`),
    );
    const run = await (await starter('pairwise')).run();
    assert.equal(numbersOf(run, 'Pooled effect'), expected('predict(rma(yi, vi, data = d))'));
    assert.equal(Number(run.values[0]!.estimate).toFixed(4), Number(pooled!.estimate).toFixed(4));
    assert.deepEqual([run.values[0]!.studies, run.tables[0]!.rows.length, rows.length], [15, 15, 15]);
    assert.deepEqual(
      run.figures.map(({ name, svg }) => svg && name),
      ['Baujat plot', 'Cumulative analysis', 'Influence diagnostics'],
    );
  });

  test('the spline agrees with the truncated power basis', async () => {
    const run = await (await starter('spline')).run();
    const atMedian = `local({
      k <- quantile(d$year - 1980, c(0.1, 0.5, 0.9)); cube <- function(x) pmax(x, 0)^3
      basis <- function(x) cbind(x, cube(x - k[1]) - (cube(x - k[2]) * (k[3] - k[1]) - cube(x - k[3]) * (k[2] - k[1])) / (k[3] - k[2]))
      predict(rma(d$yi, d$vi, mods = basis(d$year - 1980)), newmods = unname(basis(k[2]))) })`;
    assert.equal(numbersOf(run, run.values[1]!.term), expected(atMedian));
  });

  test('Python agrees with metafor', async () => {
    const run = await (await starter('python')).run('python3', 'analysis.py');
    const model = 'predict(rma(yi, vi, data = d, method = "PM", control = list(tol = 1e-10)))';
    assert.equal(numbersOf(run, 'Pooled effect'), expected(model));
    assert.equal(run.tables[0]!.rows.length, 15);
  });

  test('a form that is not diagnostic begins with the blank script', async () => {
    const { review } = smoking;
    const run = await (await create(review, undefined, { export: 'results', formId: review.form })).run();
    assert.deepEqual(
      run.values.map(({ term, estimateText }) => [term, estimateText]),
      [['Studies', '24']],
    );
  });
});

test(
  'the network follows a correction of the one study that is named',
  { skip: skip || needsMeta(META).skip },
  async () => {
    const { review, studies, analysisId } = await smokingReview(daemon);
    const network = await create(review, 'network', { export: 'network', analysisId });
    const pairwise = await create(review, 'blank', { export: 'rows', analysisId });
    const [first] = await Promise.all([network.run(META), pairwise.run()]);
    assert.equal(numbersOf(first, 'Group counselling v No contact'), '2.4653 1.1003 5.5234');
    assert.equal(numbersOf(first, 'Individual counselling v No contact'), '2.0822 1.3557 3.1979');
    assert.deepEqual(first.tables[0]!.rows.at(-1)!.cells.slice(0, 2), ['No contact', '2.47 (1.10 to 5.52)']);

    await correct(review, studies.get('Cottraux 1983')!, 'events', 10, 20);
    const { outdated, inputs } = await network.state();
    assert.deepEqual([outdated, inputs[0]!.changes.map(({ label }) => label)], [true, ['Cottraux 1983']]);
    assert.equal((await pairwise.state()).outdated, false);
    assert.equal(numbersOf(await network.run(META), 'Group counselling v No contact'), '2.9617 1.3485 6.5044');
  },
);
