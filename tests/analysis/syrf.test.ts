// Random exports from SyRF, with shared controls, co-treatments, several reviewers and several times, against syrf.R.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import type { Schemas } from '../http/support/caller.js';
import { parseRecords } from '../http/support/csv.js';
import { Daemon } from '../http/support/daemon.js';
import { importFile } from '../http/support/revman.js';
import { randomExport } from '../http/support/syrf.js';
import { skip } from './r.js';

const SEEDS = Number(process.env['SYRF_SEEDS'] ?? 3);
const Z = 1.959963985;

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** A row with its standard error, or the total with half its interval. */
type Line = { study: string; yi: number; spread: number };

const sorted = (lines: Line[]) =>
  lines.sort((a, b) => a.study.localeCompare(b.study) || a.yi - b.yi || a.spread - b.spread);

function linesOf({ analysis, rows, pooled }: Schemas['AnalysisResult'], hasTotal: boolean): Line[] {
  const sign = analysis.definition!.better === 'lower' ? -1 : 1;
  const lineOf = (study: string, { estimate, interval }: Pick<(typeof rows)[0], 'estimate' | 'interval'>, z = 1) => ({
    study,
    yi: sign * Number(estimate),
    spread: (Number(interval!.upper) - Number(interval!.lower)) / 2 / z,
  });
  const lines = rows.map((row) => lineOf(/^\w+ \d+/.exec(row.label)![0], row, Z));
  return sorted(hasTotal ? [...lines, lineOf('total', pooled!)] : lines);
}

for (let seed = 1; seed <= SEEDS; seed++) {
  const times = seed % 3 === 0 ? 'all' : 'last';
  test(`seed ${seed}, ${times} times: every row and total equals metafor’s`, { skip }, async (t) => {
    const input = randomExport(seed);
    const right = parseRecords(execFileSync('Rscript', ['tests/analysis/syrf.R', times], { input, encoding: 'utf8' }));
    const results = await (await importFile(daemon, input, { times })).results();
    const nameOf = ({ analysis }: (typeof results)[0]) => analysis.definition!.name;
    assert.deepEqual(new Set(results.map(nameOf)), new Set(right.map(({ analysis }) => analysis)));
    for (const result of results) {
      const own = right.filter(({ analysis }) => analysis === nameOf(result));
      const expected = sorted(
        own.map(({ study, yi, spread }) => ({ study: study!, yi: Number(yi), spread: Number(spread) })),
      );
      const actual = linesOf(
        result,
        expected.some(({ study }) => study === 'total'),
      );
      assert.deepEqual(
        actual.map(({ study }) => study),
        expected.map(({ study }) => study),
        nameOf(result),
      );
      for (const [at, { study, yi, spread }] of expected.entries()) {
        const difference = Math.max(Math.abs(actual[at]!.yi - yi), Math.abs(actual[at]!.spread - spread));
        assert.ok(
          difference < (study === 'total' ? 1e-3 : 1e-4),
          `${nameOf(result)}: ${JSON.stringify([actual[at], expected[at]])}`,
        );
      }
    }
    const totals = right.filter(({ study }) => study === 'total').length;
    assert.ok(totals >= 4 && right.length > 60);
    t.diagnostic(`${right.length - totals} rows and ${totals} totals`);
  });
}
