// The real netmeta reads network.csv, and gives what it gives for its own comparisons of the same arms.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { parseRecords } from '../http/support/csv.js';
import { Daemon } from '../http/support/daemon.js';
import { add, reviewOf } from '../http/support/outcome-form.js';
import { analyse, networkSheet } from '../http/support/outside.js';
import { trial } from '../http/support/pooling.js';
import type { Tree } from '../http/support/results.js';
import { metaRscript } from './r.js';

const RSCRIPT = metaRscript();
const lacksNetmeta = RSCRIPT === undefined || spawnSync(RSCRIPT, ['-e', 'find.package("netmeta")']).status !== 0;
const skip = lacksNetmeta && 'needs the R package netmeta, or micromamba';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const R = (code: string, input = '') => execFileSync(RSCRIPT!, ['-e', code], { input, encoding: 'utf8' });

/** `arms` is R code for a table with the columns study and arm, and those of the form. */
async function entered(arms: string, outcome: Tree, valuesOf: (arm: Record<string, string>) => Tree) {
  const lines = parseRecords(R(`write.csv(${arms}, row.names = FALSE)`));
  const trials = [...new Set(lines.map((line) => line['study']))].map((study) => {
    const own = lines.filter((line) => line['study'] === study);
    return trial(outcome, Object.fromEntries(own.map((line) => [line['arm']!, valuesOf(line)])));
  });
  return { review: await reviewOf(daemon, trials), names: [...new Set(lines.map((line) => line['arm']!))] };
}

/** The call of the guide, and the largest difference of its estimates and errors from those of `expected`. */
const difference = (sheet: string, expected: string) =>
  R(
    `suppressMessages(library(netmeta)); d <- read.csv("stdin")
     ours <- netmeta(TE, seTE, treat1, treat2, studlab, data = d, sm = d$sm[1])
     theirs <- netmeta(${expected}); order <- rownames(ours$TE.random)
     parts <- c("TE.common", "seTE.common", "TE.random", "seTE.random")
     cat(ours$k, ours$n, max(sapply(parts, function(part) max(abs(ours[[part]] - theirs[[part]][order, order])))) < 1e-8)`,
    sheet,
  )
    .split('\n')
    .at(-1);

test('odds ratios of 24 trials of smoking cessation, with three arms and zero cells', { skip }, async () => {
  const arms = 'with(metadat::dat.hasselblad1998, data.frame(study, arm = trt, xi, ni))';
  const { review, names } = await entered(arms, { outcome: 'Death', format: 'events' }, (arm) => ({
    events: Number(arm['xi']),
    participants: Number(arm['ni']),
  }));
  // netmeta passes over the lines without an effect.
  const lacking = { [names[0]!]: { events: 0, participants: 20 }, [names[1]!]: { events: 0, participants: 20 } };
  await add(review, [trial({ outcome: 'Death', format: 'events' }, lacking)]);
  const sheet = await networkSheet(review, await analyse(review, names));
  assert.match(sheet, /no events in either arm/);
  assert.equal(difference(sheet, `pairwise(arm, xi, ni, studlab = study, data = ${arms}, sm = "OR")`), '24 4 TRUE');
});

test('means of 7 trials in Parkinson’s disease, one with three arms', { skip }, async () => {
  const arms = `with(metadat::dat.franchini2012, na.omit(data.frame(study = Study, arm = c(Treatment1, Treatment2, Treatment3),
    m = c(y1, y2, y3), s = c(sd1, sd2, sd3), size = c(n1, n2, n3)))) |> subset(arm != "")`;
  const { review, names } = await entered(
    arms,
    { outcome: 'Off time', format: 'meanSd', direction: 'lower' },
    (arm) => ({
      mean: arm['m']!,
      sd: arm['s']!,
      participants: Number(arm['size']),
    }),
  );
  const sheetOf = async (measure: string) =>
    networkSheet(review, await analyse(review, names, { outcomes: ['Off time'], measure, better: 'lower' }));
  const pairs = (measure: string) =>
    `pairwise(arm, n = size, mean = m, sd = s, studlab = study, data = ${arms}, sm = "${measure}")`;
  assert.equal(difference(await sheetOf('MD'), pairs('MD')), '7 5 TRUE');

  // pairwise gives Cohen's d, which the sheet has with Hedges' factor.
  const hedges = `within(${pairs('SMD')}, {
    total <- ave(n1 + n2, studlab, FUN = function(n) sum(n) / (1 + (length(n) > 1))); k <- ave(n1, studlab, FUN = function(n) 2 + (length(n) > 1))
    df <- total - k; TE <- TE * ifelse(k > 2, 1 - 3 / (4 * df - 1), exp(lgamma(df / 2) - lgamma((df - 1) / 2)) / sqrt(df / 2))
    seTE <- sqrt(1 / n1 + 1 / n2 + TE^2 / (2 * total)) })`;
  assert.equal(difference(await sheetOf('SMD'), hedges), '7 5 TRUE');
});
