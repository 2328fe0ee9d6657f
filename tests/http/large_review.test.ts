// Reviews that are too large for a version or an analysis.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileOf } from './support/bulk.js';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { times, word } from './support/file_samples.js';
import { approve } from './support/gold.js';
import { metric } from './support/locks.js';
import { ask } from './support/outcome-form.js';
import { flatten } from './support/results.js';
import { Review } from './support/review.js';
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

test('one study with more results than all analyses may read is refused by that limit', async (context) => {
  const [SAVES, ARMS, POINTS] = [4, 13, 2000];
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.create(daemon);
  const ofArm = [ask('control', 'boolean', 'arm'), ask('participants', 'integer', 'arm'), ask('se', 'series', 'arm')];
  await review.addForm({ target: 1 }, [ask('arm', 'unit'), ...ofArm]);
  await review.addStudies([{ title: 'Long series' }]);
  const reviewer = await review.member('reviewer');
  const se = Array.from({ length: POINTS }, (_, time) => ({ time: `${time}`, average: '1' }));
  let baseVersion = null;
  for (let save = 1; save <= SAVES; save++) {
    const instances = Array.from({ length: ARMS }, (_, at) => ({
      arm: `Arm ${save}-${at}`,
      control: save === 1 && at === 0,
      participants: 4,
      se,
    }));
    const request = review.body({}, { answers: flatten({ arm: { instances } }), baseVersion, draft: null });
    baseVersion = (await body(reviewer.post(`${review.session()}/${save < SAVES ? 'save' : 'complete'}`, request)))
      .versionId;
  }
  await approve(review);
  const { detail } = await review.admin.refused('SizeLimitExceeded', 'GET', `${review.path}/analysis-proposals`);
  assert.match(detail, /100000 studies, arms and results/);
});
