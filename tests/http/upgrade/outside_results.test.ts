// An outside result of a release is presented as a script's run.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import type { Schemas } from '../support/caller.js';
import { judgement, seen, summaryOf } from '../support/grade.js';
import { add, reviewOf } from '../support/outcome-form.js';
import { analyse, NETWORK, outsideResult, png, trialOf, uploadFigure } from '../support/outside.js';
import { body } from '../support/screening.js';
import { OwnScript, uploaded } from '../support/scripts.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade('outside results keep their ratings until a run replaces them', { from: ['0.9.0'] }, async ({ daemon }) => {
  const review = await reviewOf(daemon, NETWORK);
  const post = (path: string, request: object) => body(review.admin.post(`${review.path}/${path}`, request));
  const analysisId = await analyse(review, ['Alpha', 'Beta', 'Placebo']);
  const entered = {
    text: 'Beta ranked first.',
    estimate: { measure: 'Odds ratio', value: '0.550', lower: '0.31', upper: '0.97', credible: true },
    figureId: (await body(uploadFigure(review, png(40, 30)))).id,
    caption: 'The graph',
  };
  const sources = [
    { export: 'network', analysisId },
    { export: 'rows', analysisId },
    { export: 'results', formId: review.form },
  ];
  const ids: string[] = [];
  for (const source of sources) {
    const { id } = await post('syntheses', { definition: { name: source.export, outside: { source } } });
    const data = (await outsideResult(review, id)).outside!.data!;
    const outside = { ...entered, source: { ...source, dataId: data.id, asOf: data.asOf } };
    await post(`syntheses/${id}`, { baseVersion: 1, definition: { name: source.export, outside } });
    ids.push(id);
  }
  const rows = ids.map((id) => ({ id, outcome: 'Death', narrative: 'Beta may reduce deaths', outsideResultId: id }));
  const table = (await post('grade-tables', { definition: { rows } })).id;
  const shown = async () => (await summaryOf(review)).tables[0]!.rows;
  for (const row of await shown()) await post(`grade-tables/${table}/rate`, { ...seen(row), judgement: judgement() });
  const version = (await post('versions', { name: 'Submitted' })).id;

  await upgrade(daemon);
  const states = async () => (await shown()).map(({ state }) => state);
  assert.deepEqual(await states(), ['current', 'current', 'current']);
  const changes = await body(review.admin.get(`${review.path}/versions/${version}/changes`));
  assert.deepEqual(
    changes.syntheses.flatMap(({ details }: { details: string[] }) => details),
    [],
  );
  const script = new OwnScript(review, ids[0]!);
  const { outdated, typed, studyCount, values, figures } = await script.state();
  assert.deepEqual([outdated, typed, studyCount], [false, true, 3]);
  assert.equal(values[0]!.text, 'Odds ratio 0.550 (95% credible interval 0.31 to 0.97)');
  assert.ok(figures[0]!.svg!.includes(png(40, 30).toString('base64')));

  await add(review, [trialOf({ Beta: 5, Placebo: 8 })]);
  assert.deepEqual(await states(), ['outdated', 'current', 'outdated']);
  const inputs: Schemas['ScriptInputInput'][] = [{ name: 'network', export: 'network', analysisId }];
  assert.equal((await script.edit({ inputs })).json.reason, 'notActivated');
  await activate(daemon);
  const files = await uploaded(review, { ...(await script.copies()), 'values.csv': 'term,estimate\nBeta,0.5\n' });
  await body(script.edit({ inputs, text: entered.text, run: { files } }));
  const replaced = await script.result();
  assert.deepEqual([replaced.outside, replaced.script!.outdated], [undefined, false]);
  assert.equal(replaced.synthesis.definition.script!.needsRereading, true);
  const [row] = await shown();
  assert.deepEqual([row!.state, row!.problem], ['outdated', undefined]);
  await verified(review);
});
