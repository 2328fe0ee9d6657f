// Reviews with gold answers, on a daemon that lasts for the importing test file, and analysis.R run on them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { OUTCOMES } from '../console/templates.js';
import { Daemon } from '../http/support/daemon.js';
import { approve } from '../http/support/gold.js';
import { complete, exported, type Tree } from '../http/support/results.js';
import { Review } from '../http/support/review.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

/** Two reviewers enter the same, each under their own instance ids. */
export async function extract(studies: (() => Tree)[], asked = OUTCOMES.definition.questions): Promise<Review> {
  const review = await Review.create(daemon),
    pair = [await review.member('reviewer'), await review.member('reviewer')];
  await review.addForm({ target: 2 }, asked);
  await review.addStudies(studies.map((_, at) => ({ customId: `S${at}` })));
  for (const [at, tree] of studies.entries())
    for (const person of pair) await complete(review, person, review.studies[at]!, tree());
  assert.equal((await approve(review)).approved, studies.length);
  return review;
}

/** Runs the served script, and returns its pooled.csv. */
export async function analysed(review: Review, edit = (script: string) => script, withLeftOut = true): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'evidenced-analysis-'));
  try {
    writeFileSync(join(cwd, 'analysis.R'), edit(await exported(review, 'analysis.R')));
    writeFileSync(join(cwd, 'effects.csv'), `\ufeff${await exported(review, 'effects.csv')}`);
    if (withLeftOut) writeFileSync(join(cwd, 'left-out.csv'), `\ufeff${await exported(review, 'left-out.csv')}`);
    execFileSync('Rscript', ['analysis.R'], { cwd });
    assert.ok(statSync(join(cwd, 'forest-plots.pdf')).size > 2000);
    return readFileSync(join(cwd, 'pooled.csv'), 'utf8');
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
