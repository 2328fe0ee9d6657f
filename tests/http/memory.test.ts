// What unfinished transfers hold, and who is served when the memory budget is full.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request, type ClientRequest, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { Caller, newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { edit, settled } from './support/publishing.js';
import { questions, Review } from './support/review.js';
import { body } from './support/screening.js';

const MIB = 1 << 20;
const PATIENT = { 'request-seconds': '600' };

async function metric(daemon: Daemon, name: string): Promise<number> {
  const metrics = await (await fetch(`${daemon.admin}/metrics`)).text();
  return Number(new RegExp(`^evidenced_memory_${name} (.+)$`, 'm').exec(metrics)![1]);
}

/** Background jobs hold a little now and then. */
async function untilUsedBelow(daemon: Daemon, bytes: number): Promise<void> {
  while ((await metric(daemon, 'used_bytes')) >= bytes);
}

/** The control socket buffers far less than TCP, so a small response stays unfinished too. */
async function beginDownload(daemon: Daemon, caller: Caller, path: string): Promise<IncomingMessage> {
  const headers = { Authorization: `Bearer ${caller.token}` };
  const [response] = await once(request({ socketPath: daemon.control, path, headers, agent: false }).end(), 'response');
  return response;
}

/** Announces a body, and never sends it. Resolves to the refusal, if there is one. */
function beginUpload(review: Review, bytes: number, open: ClientRequest[]): Promise<IncomingMessage | undefined> {
  const headers = {
    Authorization: `Bearer ${review.admin.token}`,
    'Idempotency-Key': newKey(),
    'Content-Type': 'application/json',
    'Content-Length': bytes,
    Expect: '100-continue',
  };
  const upload = request(`${review.daemon.api}${review.session()}/save`, { method: 'POST', headers, agent: false });
  open.push(upload);
  return new Promise((resolve, reject) =>
    upload
      .on('continue', () => resolve(undefined))
      .on('response', resolve)
      .on('error', reject),
  );
}

/** Small bodies stay in memory. */
async function fill(review: Review, bytes: number, open: ClientRequest[]): Promise<void> {
  while ((await metric(review.daemon, 'used_bytes')) < bytes)
    for (let i = 0; i < 10; i++) assert.equal(await beginUpload(review, MIB / 16, open), undefined);
}

test(
  "an unfinished download holds only its page, and counts against its caller's limit",
  { timeout: 120_000 },
  async (t) => {
    const daemon = await Daemon.start({ ...PATIENT, 'subject-in-flight': '2' });
    t.after(() => daemon.done());
    const ada = new Caller(daemon, 'evidenced:create-project');
    const rows = Array.from({ length: 220 }, (_, i) => `Lund${i} 2020,0.${i + 101},0.3,${`Ward ${i}. `.repeat(400)}`);
    const sheet = { text: ['Study,logOR,SE,Setting', ...rows].join('\n'), headers: { 'Content-Type': 'text/csv' } };
    const answers = encodeURIComponent('[{"id":"direction","value":"lower"},{"id":"differences","value":"describe"}]');
    const { id } = await body(ada.ask('POST', `/v1/project-imports?answers=${answers}`, sheet));
    const path = `/v1/projects/${id}/exports/review.html`;

    const first = await beginDownload(daemon, ada, path);
    const second = await beginDownload(daemon, ada, `${path}?authors=Ada`);
    const size = Number(first.headers['content-length']);
    assert.ok(size > MIB, `${size}`);
    assert.match((await ada.refused('Busy', 'GET', path)).detail, /too many unfinished downloads/);
    assert.equal((await ada.post('/v1/projects', { name: 'Her commands go on' })).status, 200);
    await untilUsedBelow(daemon, 2 * (2 * size + MIB)); // a page this small is also copied for the cache

    assert.equal((await buffer(first)).length, size);
    second.destroy();
    await untilUsedBelow(daemon, 1);
    assert.equal((await ada.get(path)).status, 200);
  },
);

test('a full budget refuses large work until there is room, and takes Saves', { timeout: 120_000 }, async (t) => {
  const daemon = await Daemon.start({ ...PATIENT, 'memory-mib': '128' });
  t.after(() => daemon.done());
  const review = await Review.ready(daemon);
  const reviewer = await review.member('reviewer');
  const zip = `${review.path}/exports/review.zip`;
  const open: ClientRequest[] = [];
  assert.equal(await metric(daemon, 'budget_bytes'), 32 * MIB);

  for (let i = 0; i < 40; i++) assert.equal(await beginUpload(review, MIB, open), undefined);
  assert.equal((await review.admin.get(zip)).status, 200, 'large bodies wait on disk');

  await fill(review, 28 * MIB, open);
  const { status, headers, problem } = await review.admin.get(zip);
  assert.deepEqual([status, headers.get('retry-after'), problem.retryable], [429, '1', true]);
  assert.match(problem.detail, /memory is taken by other large requests/);
  assert.equal((await reviewer.post(`${review.session()}/save`, review.body({ participants: 44 }))).status, 200);
  const padded = JSON.stringify(review.body({ participants: 45 })).padEnd(60_000);
  const second = await review.member('reviewer');
  const save = { text: padded, headers: { 'Content-Type': 'application/json' } };
  assert.equal((await second.ask('POST', `${review.session()}/save`, save)).status, 200);
  assert.ok((await metric(daemon, 'refusals_total')) >= 2);

  for (const upload of open) upload.destroy();
  await untilUsedBelow(daemon, 1);
  assert.equal((await review.admin.get(zip)).status, 200);
});

test('work that would not fit alone names the option', async (t) => {
  const daemon = await Daemon.start({ 'memory-mib': '128' });
  t.after(() => daemon.done());
  const review = await Review.create(daemon);
  const studies = Array.from({ length: 400 }, (_, i) => ({ title: `Study ${i}`, abstract: 'word '.repeat(3900) }));
  let reply;
  do reply = await review.admin.post(`${review.path}/studies/batch`, { studies });
  while (reply.status === 429); // a job held the last few bytes
  assert.equal(reply.problem.outcome, 'OutOfMemory');
  assert.match(reply.problem.detail, /raise memory-mib/);
});

test('an import that would not fit alone is refused, and the next one runs', async (t) => {
  const daemon = await Daemon.start({ 'memory-mib': '128' });
  t.after(() => daemon.done());
  const review = await Review.create(daemon);
  const importRows = async (rows: string[]) => {
    const file = { text: ['title,doi,pmid', ...rows].join('\n'), headers: { 'Content-Type': 'text/csv' } };
    const { id } = (await review.admin.ask('POST', `${review.path}/imports`, file)).json;
    await settled(review);
    return body(review.admin.get(`${review.path}/operations/${id}`));
  };
  const large = await importRows(Array.from({ length: 120_000 }, (_, i) => `Trial ${i},10.1000/${i},${i + 1}`));
  assert.deepEqual([large.status, large.refusal], ['refused', 'OutOfMemory']);
  assert.equal((await importRows(['A small one,,'])).status, 'succeeded');
});

test('a publication ends while large work must wait', { timeout: 120_000 }, async (t) => {
  const daemon = await Daemon.start({ ...PATIENT, 'memory-mib': '128' });
  t.after(() => daemon.done());
  const review = await Review.ready(daemon, 120);
  const reviewer = await review.member('reviewer');
  for (const study of review.studies)
    await body(reviewer.post(`${review.session(study)}/save`, review.body({ randomised: true, participants: 4 })));
  const baseVersion = await edit(review, [...questions, { id: 'funding', label: 'Funding', kind: 'text' }]);
  const open: ClientRequest[] = [];
  await fill(review, 17 * MIB, open);

  await body(review.admin.post(`${review.path}/forms/${review.form}/publications`, { baseVersion }));
  await settled(review);
  const colleague = await review.member('reviewer');
  await body(colleague.post(`${review.session()}/save`, review.body({ participants: 44 })));
  for (const upload of open) upload.destroy();
});
