// The folder as the daemon makes it runs in the real R, and its output is added as it is.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Schemas } from '../http/support/caller.js';
import { Daemon } from '../http/support/daemon.js';
import { reviewOf } from '../http/support/outcome-form.js';
import { analyse } from '../http/support/outside.js';
import { means, trial } from '../http/support/pooling.js';
import { importFile } from '../http/support/revman.js';
import { body } from '../http/support/screening.js';
import { correct, OwnScript, uploaded } from '../http/support/scripts.js';
import { dataSet, metaRscript, skip } from './r.js';

const NETMETA = metaRscript();
const lacksNetmeta = NETMETA === undefined || spawnSync(NETMETA, ['-e', 'find.package("netmeta")']).status !== 0;

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Runs the folder's analysis.R, after an edit, and returns the result of adding its output. */
async function run(script: OwnScript, rscript = 'Rscript', edit = (code: string) => code) {
  const cwd = mkdtempSync(join(tmpdir(), 'evidenced-script-'));
  for (const [path, text] of Object.entries(await script.folder())) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), path === 'analysis.R' ? edit(text) : text);
  }
  execFileSync(rscript, ['analysis.R'], { cwd, stdio: 'pipe' });
  const output = readdirSync(join(cwd, 'output'), { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(cwd, 'output', path)).isFile())
    .map((path) => [path, readFileSync(join(cwd, 'output', path))] as const);
  rmSync(cwd, { recursive: true });
  await body(script.edit({ run: { files: await uploaded(script.review, Object.fromEntries(output)) } }));
  const state = await script.state();
  assert.deepEqual([state.outdated, state.typed], [false, false]);
  return state;
}

function numbersOf({ values }: Schemas['ScriptResult'], name: string): string {
  const { estimate, lower, upper } = values.find(({ term }) => term === name)!;
  return [estimate, lower, upper].map((number) => Number(number).toFixed(4)).join(' ');
}

test(
  'a corrected trial outdates the network, and not the rows of another comparison',
  { skip: skip || lacksNetmeta },
  async () => {
    const arms = dataSet('dat.hasselblad1998');
    const trials = [...new Set(arms.map((arm) => arm['study']))].map((study) => {
      const own = arms.filter((arm) => arm['study'] === study);
      const counts = own.map((arm) => [arm['trt']!, { events: Number(arm['xi']), participants: Number(arm['ni']) }]);
      return trial({ outcome: 'Death', format: 'events' }, Object.fromEntries(counts));
    });
    const review = await reviewOf(daemon, trials);
    const analysisId = await analyse(review, ['ind_counseling', 'grp_counseling', 'self_help', 'no_contact']);
    const network = await OwnScript.create(review, { inputs: [{ name: 'network', export: 'network', analysisId }] });
    const rows = await OwnScript.create(review, { inputs: [{ name: 'rows', export: 'rows', analysisId }] });
    const first = await run(network, NETMETA);
    assert.equal(numbersOf(first, 'grp_counseling v no_contact'), '2.4653 1.1003 5.5234');
    assert.equal(numbersOf(first, 'ind_counseling v no_contact'), '2.0822 1.3557 3.1979');
    assert.equal((await run(rows)).studyCount, 15);

    const cottraux = review.studies[1]!;
    await correct(review, cottraux, 'events', 10, 20);
    assert.deepEqual(
      (await network.state()).inputs[0]!.changes.map(({ studyId }) => studyId),
      [cottraux],
    );
    assert.equal((await rows.state()).outdated, false);
    assert.equal(numbersOf(await run(network, NETMETA), 'grp_counseling v no_contact'), '2.9617 1.3485 6.5044');
  },
);

test('an imported sheet’s description is a column that divides the bivariate model', { skip }, async () => {
  const lines = dataSet('dat.kearon1998')
    .filter((row) => row['tp'] !== 'NA' && row['tn'] !== 'NA')
    .map(({ study, year, patients, tp, np, tn, nn }) =>
      [
        `"${study} ${year}${patients === 'symptomatic' ? 'a' : 'b'}"`,
        patients,
        tp,
        +nn! - +tn!,
        +np! - +tp!,
        tn,
      ].join(),
    );
  const { review } = await importFile(daemon, ['Study,Patients,TP,FP,FN,TN', ...lines].join('\n'));
  const script = await OwnScript.create(review, {
    inputs: [{ name: 'tests', export: 'results', formId: review.form }],
  });
  assert.doesNotMatch((await script.folder())['data/tests.csv']!, /True positives/i);
  const state = await run(script, 'Rscript', (code) => code.replace('by <- "outcome"', 'by <- "Patients"'));
  assert.equal(numbersOf(state, 'Sensitivity, asymptomatic'), '0.4875 0.3900 0.5860');
  assert.equal(numbersOf(state, 'Specificity, asymptomatic'), '0.9530 0.9244 0.9711');
  assert.equal(state.values.find(({ term }) => term === 'Sensitivity, asymptomatic')!.studies, 14);
});

test('the pairwise starter pools what the screen pools, also where subgroups share a control', { skip }, async () => {
  const trials = [30, 33, 35, 39].map((low) => means({ Low: low, High: low - 4, Placebo: 40 }, { listed: 'pain' }));
  const review = await reviewOf(daemon, trials);
  const { version } = (await body(review.admin.get(`${review.path}/analyses`))).sorting;
  const sorting = {
    version,
    interventions: ['Drug', 'Placebo'].map((id) => ({ id, name: id })),
    arms: ['Low', 'High', 'Placebo'].map((arm) => ({ arm, interventionId: arm === 'Placebo' ? arm : 'Drug' })),
  };
  await body(review.admin.post(`${review.path}/interventions`, { sorting }));
  const common = {
    formId: review.form,
    outcomes: ['Pain'],
    times: ['12 weeks'],
    measure: 'MD',
    unit: 'VAS',
    interventionId: 'Drug',
    comparatorId: 'Placebo',
  };
  for (const settings of [
    { name: 'Plain' },
    { name: 'By arm', subgroupsWithin: 'arm', totals: 'all', sharedControl: 'combined' },
  ]) {
    const analysisId = (
      await body(review.admin.post(`${review.path}/analyses`, { definition: { ...common, ...settings } }))
    ).id;
    const { pooled } = await body(review.admin.get(`${review.path}/analyses/${analysisId}/result`));
    const [value] = (
      await run(await OwnScript.create(review, { inputs: [{ name: 'rows', export: 'rows', analysisId }] }))
    ).values;
    assert.deepEqual([Number(value!.estimate).toFixed(4), value!.studies], [Number(pooled.estimate).toFixed(4), 4]);
  }
});
