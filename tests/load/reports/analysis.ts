// From a changed definition to its forest plot, beside metafor on the same studies.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import type { Review } from './review.js';

type Proposals = { proposals: { definition: { outcomes: string[] } }[]; sorting: object };
type Result = { rows: unknown[]; pooled: { estimate: string } };

/** Two of the three times, so that 400 studies stay within the limit on an analysis's rows. */
const MODELS = {
  reml: { times: ['1 year'] },
  correlated: {
    times: [],
    window: { from: '6 months' },
    threeLevel: true,
    experimentsApart: true,
    rowCorrelation: '0.5',
  },
};
export type Model = keyof typeof MODELS;

/** Stores an analysis of pain. */
export async function createAnalysis({ admin, path }: Review, model: Model) {
  const { proposals, sorting } = JSON.parse(
    (await admin.get(`${path}/analysis-proposals?withProtocol=false`)).toString(),
  ) as Proposals;
  const pain = proposals.find((proposal) => proposal.definition.outcomes.includes('Pain'))!;
  const definition = { ...pain.definition, ...MODELS[model], measure: 'MD' };
  const analysis = `${path}/analyses/${(await admin.post(`${path}/analyses`, { definition, sorting })).id}`;
  return { analysis, definition, result: JSON.parse((await admin.get(`${analysis}/result`)).toString()) as Result };
}

/** Elapsed milliseconds of each round. Fails unless both sides pool the same. */
export async function timeAnalysis(review: Review, model: Model): Promise<{ ours: number[]; metafor: number[] }> {
  const { admin, path, form } = review;
  const input = await admin.get(`${path}/forms/${form}/exports/effects.csv`);
  const output = execFileSync('Rscript', ['tests/load/reports/analysis.R', model], { input, encoding: 'utf8' });
  const [rows, estimate = NaN, ...metafor] = output.split(' ').map(Number);
  const { analysis, definition, result } = await createAnalysis(review, model);
  assert.equal(result.rows.length, rows);
  assert.ok(
    Math.abs(Number(result.pooled.estimate) - estimate) < 1e-4,
    `${result.pooled.estimate} against ${estimate}`,
  );
  const ours = [];
  for (let baseVersion = 1; baseVersion <= metafor.length; baseVersion++) {
    const isOdd = baseVersion % 2 === 1;
    const change = model === 'reml' ? { hartungKnapp: isOdd } : { rowCorrelation: isOdd ? '0.6' : '0.5' };
    const start = performance.now();
    await admin.post(analysis, { baseVersion, definition: { ...definition, name: `Pain ${baseVersion}`, ...change } });
    const plot = await admin.get(`${analysis}/exports/forest.svg`);
    ours.push(performance.now() - start);
    assert.ok(plot.includes(`Pain ${baseVersion}`));
  }
  return { ours, metafor };
}
