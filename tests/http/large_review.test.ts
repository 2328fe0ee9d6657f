// An import that is too large for a version.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileOf } from './support/bulk.js';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { times, word } from './support/file_samples.js';
import { metric } from './support/locks.js';
import { body } from './support/screening.js';

const ANSWERS = `answers=${encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]))}`;

/** It gives 200 analyses, and each lists every study. */
const sheet = (studies: number) =>
  fileOf(`Study,Outcome,logOR,SE\n${times(studies, (at) => `${word(at)} 2020,${word(at % 200)},0.${at % 7},0.3\n`)}`);

const refuseVersion = (caller: Caller, project: string) =>
  caller.refused('SizeLimitExceeded', 'POST', `/v1/projects/${project}/versions`, { body: { name: 'First' } });

test('a sheet that is too large for a version gets a warning, and its version is refused before it is built', async (context) => {
  // Enough to measure the version, one analysis at a time. Building it would end as OutOfMemory.
  const daemon = await Daemon.start({ 'memory-mib': '640' });
  context.after(() => daemon.done());
  const ada = new Caller(daemon, 'evidenced:create-project');
  const small = await body(ada.ask('POST', `/v1/project-imports/preview?${ANSWERS}`, sheet(400)));
  assert.doesNotMatch(JSON.stringify(small.notTaken), /too large/);

  const { id, report } = await body(ada.ask('POST', `/v1/project-imports?${ANSWERS}`, sheet(1500)));
  assert.match(report.notTaken[0]?.reason ?? '', /too large to be saved as a version, which holds 64 MiB/);
  assert.match((await refuseVersion(ada, id)).detail, /67108864 bytes in a version.*remove the analyses/);
});

test('a version whose lists of studies alone are too large is refused before the results are read', async (context) => {
  const STUDIES = 3400;
  const MOST_READS = 16 * STUDIES; // counting the studies takes about 9 records each, and their results 13 more
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const ada = new Caller(daemon, 'evidenced:create-project');
  const { id } = await body(ada.ask('POST', `/v1/project-imports?${ANSWERS}`, sheet(STUDIES)));
  const recordsRead = () => metric([daemon], 'evidenced_store_records_read_total');

  // The jobs that follow an import read too, so a count can only be too high.
  let reads = Infinity;
  for (let tries = 0; tries < 5 && reads > MOST_READS; tries++) {
    const before = await recordsRead();
    assert.match((await refuseVersion(ada, id)).detail, /67108864 bytes in a version/);
    reads = (await recordsRead()) - before;
  }
  assert.ok(reads <= MOST_READS, `${reads} records were read`);
});
