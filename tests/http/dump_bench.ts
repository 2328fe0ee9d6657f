// Time and peak memory of a dump and a load, for projects of the sizes in argv, in MB. A tenth of each is records, and the rest PDFs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { dataOf, evidencectl } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { stop } from './support/upgrade.js';

const peakMib = (pid: number) =>
  Math.round(Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024);

async function measure(daemon: Daemon, ...words: string[]) {
  const start = performance.now(),
    child = spawn(evidencectl, ['project', ...words, '--control', daemon.control], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  let ctlMib = 0;
  const sampler = setInterval(() => {
    ctlMib = Math.max(ctlMib, peakMib(child.pid!));
  }, 20);
  const [status] = await once(child, 'exit');
  clearInterval(sampler);
  assert.equal(status, 0);
  return {
    verb: words[0],
    seconds: Math.round((performance.now() - start) / 100) / 10,
    daemonMib: peakMib(daemon.pid),
    ctlMib,
  };
}

for (const megabytes of process.argv.slice(2).map(Number)) {
  const source = await Daemon.start(),
    target = await Daemon.start(),
    review = await Review.create(source),
    file = `${dataOf(source)}/dump`;
  for (let at = 0; at < megabytes / 10; at++) {
    await review.addStudies(
      Array.from({ length: 50 }, (_, i) => ({
        title: `Study ${at} ${i}`,
        abstract: randomBytes(4500).toString('hex'),
      })),
    );
    await body(upload(review, review.admin, review.studies[at]!, pdf(9_000_000)));
  }
  await stop(source);
  await source.restart(); // forgets the peak so far
  const rows = [
    await measure(source, 'dump', '--project', review.project, '-o', file),
    await measure(target, 'load', file),
  ];
  console.table(rows.map((row) => ({ megabytes: Math.round(statSync(file).size / 1e6), ...row })));
  await Promise.all([source.done(), target.done()]);
}
