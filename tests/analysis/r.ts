// Running R with metafor.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { parseRecords } from '../http/support/csv.js';

export const skip =
  spawnSync('Rscript', ['-e', 'library(metafor)']).status !== 0 &&
  'needs R and metafor: sh deploy/bootstrap check-full';
/** An Rscript that has meta 8. Debian has none, so the Makefile fetches conda-forge's. */
export const metaRscript = () =>
  [process.env['META_RSCRIPT'] ?? '', 'Rscript'].find(
    (rscript) => rscript !== '' && spawnSync(rscript, ['-e', 'stopifnot(packageVersion("meta") >= "8")']).status === 0,
  );
export const R = (code: string, input = '') =>
  execFileSync('Rscript', ['-e', `suppressMessages(library(metafor)); ${code}`], { input, encoding: 'utf8' });
export const dataSet = (name: string) => parseRecords(R(`write.csv(metadat::${name}, row.names = FALSE)`));
/** `k estimate lower upper` of the model, where `d` is the exported file as it is. */
export const pooled = (model: string, csv: string) =>
  R(`d <- read.csv("stdin"); m <- ${model}; cat(m$k, sprintf("%.4f", c(m$b, m$ci.lb, m$ci.ub)))`, csv);

/** Fails on any disagreement, or if the cases cover less than `least`. Returns what they cover. */
export async function agree(command: string[], least: Record<string, number>, rscript = 'Rscript'): Promise<string> {
  const [file, ...cases] = command;
  const { stdout } = await promisify(execFile)(rscript, [`tests/analysis/${file}`, ...cases]);
  const disagreements = stdout.trim().split('\n');
  const summary = disagreements.pop() ?? '';
  assert.deepEqual(disagreements, []);
  const covered = JSON.parse(summary) as Record<string, number | undefined>;
  for (const [what, count] of Object.entries(least))
    assert.ok((covered[what] ?? 0) >= count, `too few ${what}: ${summary}`);
  return summary;
}

/** The options of a suite that runs this result of `metaRscript`. */
export const needsMeta = (rscript: string | undefined) => ({
  skip: rscript === undefined && 'needs the R package meta 8, or micromamba',
  concurrency: 3,
});
