// Each starter runs as it is downloaded, and the daemon accepts its output as up to date. script_runs.test.ts has the others.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import type { Schemas } from '../http/support/caller.js';
import { parseRecords } from '../http/support/csv.js';
import { Daemon } from '../http/support/daemon.js';
import type { Review } from '../http/support/review.js';
import { importFile } from '../http/support/revman.js';
import { body } from '../http/support/screening.js';
import { OwnScript, uploaded } from '../http/support/scripts.js';
import { paper, syrfFile, twoDoses } from '../http/support/syrf.js';
import { R, skip } from './r.js';
import { Folder } from './script_folder.js';
import { smokingReview } from './smoking.js';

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
  return { run };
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

test('the average of a study’s correlated rows has the label of the study', { skip }, async () => {
  const file = syrfFile(['Aas', 'Berg', 'Lund'].flatMap((author, at) => twoDoses(paper(author, at + 1))));
  const { review, results } = await importFile(daemon, file);
  const { analysis, rows } = (await results())[0]!;
  assert.equal(rows.length, 6);
  const { tables } = await (await create(review, 'pairwise', { export: 'rows', analysisId: analysis.id })).run();
  assert.deepEqual(
    tables[0]!.rows.map(({ cells }) => cells[0]),
    ['Aas 2020', 'Berg 2020', 'Lund 2020'],
  );
});

describe('the starters on single proportions without a total or subgroups', { skip, concurrency: 2 }, () => {
  const rows = ['A', 'B', 'C'].map((study) => `${study},${study},Proportion,PLO,logit,-1.386294,0.06,0`);
  const data = ['study_id,study,measure,sm,scale,yi,vi,in_total', ...rows].join('\n');
  const source = (name: string) => readFileSync(`src/synthesis/formats/script/folder/${name}`, 'utf8');
  for (const [program, starter, functions] of [
    ['Rscript', 'pairwise.R', 'evidenced.R'],
    ['python3', 'cumulative.py', 'evidenced.py'],
  ] as const)
    test(`${starter} pools them, and tests nothing`, async () => {
      const script = source(starter).replaceAll('{input}', 'rows');
      const folder = new Folder({ [starter]: script, [functions]: source(functions), 'data/rows.csv': data });
      await folder.run(program, starter);
      const [value] = parseRecords(folder.read('output/values.csv')) as [Record<string, string>];
      assert.deepEqual(
        [value['term'], Number(value['estimate']).toFixed(4), value['p.value']],
        ['Pooled effect', '0.2000', ''],
      );
      assert.match(folder.read('output/read/rows.csv'), /"sample"/, 'it is outdated if the rows become correlated');
    });
});
