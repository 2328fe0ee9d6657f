// An import that is too large for a version.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileOf } from './support/bulk.js';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { times, word } from './support/file_samples.js';
import { body } from './support/screening.js';

const ANSWERS = `answers=${encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]))}`;

/** It gives 200 analyses, and each lists every study. */
const sheet = (studies: number) =>
  fileOf(`Study,Outcome,logOR,SE\n${times(studies, (at) => `${word(at)} 2020,${word(at % 200)},0.${at % 7},0.3\n`)}`);

test('a sheet that is too large for a version is imported with a warning, and its version is refused', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const ada = new Caller(daemon, 'evidenced:create-project');
  const small = await body(ada.ask('POST', `/v1/project-imports/preview?${ANSWERS}`, sheet(400)));
  assert.doesNotMatch(JSON.stringify(small.notTaken), /too large/);

  const { id, report } = await body(ada.ask('POST', `/v1/project-imports?${ANSWERS}`, sheet(1500)));
  assert.match(report.notTaken[0]?.reason ?? '', /too large to be saved as a version, which holds 64 MiB/);
  const refusal = await ada.refused('SizeLimitExceeded', 'POST', `/v1/projects/${id}/versions`, {
    body: { name: 'First' },
  });
  assert.match(refusal.detail, /67108864 bytes in a version.*remove the analyses/);
});
