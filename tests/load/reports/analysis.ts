// From a changed definition to its forest plot, beside metafor on the same studies.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import type { Review } from './review.js';

type Proposals = { proposals: { definition: { outcomes: string[] } }[]; sorting: object };
type Result = { rows: unknown[]; pooled: { estimate: string } };

/** Elapsed milliseconds of each round. Fails unless both sides pool the same. */
export async function timeAnalysis({ admin, path, form }: Review): Promise<{ ours: number[]; metafor: number[] }> {
  const input = await admin.get(`${path}/forms/${form}/exports/effects.csv`);
  const output = execFileSync('Rscript', ['tests/load/reports/analysis.R'], { input, encoding: 'utf8' });
  const [studies, estimate = NaN, ...metafor] = output.split(' ').map(Number);
  const { proposals, sorting } = JSON.parse((await admin.get(`${path}/analysis-proposals`)).toString()) as Proposals;
  const pain = proposals.find((proposal) => proposal.definition.outcomes.includes('Pain'))!;
  const definition = { ...pain.definition, times: ['1 year'], measure: 'MD' };
  const analysis = `${path}/analyses/${(await admin.post(`${path}/analyses`, { definition, sorting })).id}`;
  const result = JSON.parse((await admin.get(`${analysis}/result`)).toString()) as Result;
  assert.equal(result.rows.length, studies);
  assert.ok(
    Math.abs(Number(result.pooled.estimate) - estimate) < 1e-4,
    `${result.pooled.estimate} against ${estimate}`,
  );
  const ours = [];
  for (let baseVersion = 1; baseVersion <= metafor.length; baseVersion++) {
    const start = performance.now();
    await admin.post(analysis, {
      baseVersion,
      definition: { ...definition, name: `Pain ${baseVersion}`, hartungKnapp: baseVersion % 2 === 1 },
    });
    const plot = await admin.get(`${analysis}/exports/forest.svg`);
    ours.push(performance.now() - start);
    assert.ok(plot.includes(`Pain ${baseVersion}`));
  }
  return { ours, metafor };
}
