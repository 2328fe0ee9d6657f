// The tests that each shipped proxy configuration must pass with a client that accepts gzip.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { until } from '../locks/cluster.js';
import { newKey } from './caller.js';
import { pdf, upload } from './full_texts.js';
import type { Review } from './review.js';
import { body } from './screening.js';
import { Tab } from './tab.js';

/** The review has many studies, and a form with a long text question, `notes`. Its daemon serves a console. */
export type Site = { url: string; certificate: string; review: Review };
type Sent = { method?: string; headers?: Record<string, string>; token?: string; json?: object };

/** Stands in for the built console. Returns the directory. */
export function writeConsole(directory: string): string {
  const scripts = ['console', 'pdf', 'pdf-worker', 'pdf-data', 'openjpeg_nowasm_fallback', 'jbig2_nowasm_fallback'];
  mkdirSync(directory);
  for (const name of ['index.html', 'console.css', 'icon.svg', ...scripts.map((script) => `${script}.js`)])
    writeFileSync(`${directory}/${name}`, name.repeat(200));
  return directory;
}

async function open({ url, certificate, review }: Site, path: string, sent: Sent = {}): Promise<IncomingMessage> {
  const { method = 'GET', token = review.admin.token, json } = sent;
  const headers = {
    'Accept-Encoding': 'gzip',
    Authorization: `Bearer ${token}`,
    ...(json && { 'Content-Type': 'application/json' }),
    ...sent.headers,
  };
  const outgoing = request(url + path, { method, headers, ca: readFileSync(certificate), agent: false });
  const [response] = (await once(outgoing.end(JSON.stringify(json)), 'response')) as [IncomingMessage];
  return response;
}

async function send(site: Site, path: string, sent: Sent = {}) {
  const response = await open(site, path, sent);
  return { status: response.statusCode, headers: response.headers, bytes: await buffer(response) };
}

async function compressesAndRevalidates(site: Site): Promise<void> {
  const { daemon, admin, path: project } = site.review;
  for (const path of ['/app/console.js', '/app/console.css', `${project}/studies`]) {
    const direct = await fetch(daemon.api + path, { headers: { Authorization: `Bearer ${admin.token}` } });
    const { status, headers, bytes } = await send(site, path);
    assert.deepEqual([status, headers['content-encoding']], [200, 'gzip'], path);
    assert.match(headers.vary ?? '', /Accept-Encoding/);
    assert.ok(gunzipSync(bytes).equals(Buffer.from(await direct.arrayBuffer())), path);
    assert.equal((await send(site, path, { headers: { 'If-None-Match': headers.etag! } })).status, 304, path);
  }
}

async function keepsIfMatch(site: Site): Promise<void> {
  const tab = new Tab(site.review, await site.review.member('reviewer'));
  const { token } = tab.person;
  await tab.put({ notes: 'first'.repeat(200) });
  const { headers } = await send(site, tab.at, { token });
  assert.equal(headers['content-encoding'], 'gzip');
  const { status, bytes } = await send(site, tab.at, {
    method: 'PUT',
    token,
    json: tab.body({ notes: 'second' }),
    headers: { 'If-Match': headers.etag! },
  });
  assert.equal(status, 200, bytes.toString());
  assert.deepEqual(await tab.typed(), { notes: 'second' });
}

async function keepsStatuses(site: Site): Promise<void> {
  const headers = { 'Idempotency-Key': newKey(), Expect: '100-continue' };
  const { status } = await send(site, `${site.review.path}/studies/batch`, {
    method: 'POST',
    headers,
    json: { studies: 'x'.repeat(100_000) },
  });
  assert.equal(status, 400);
}

async function passesEvents(site: Site): Promise<void> {
  const { review } = site;
  const response = await open(site, `${review.path}/events`);
  let text = '';
  response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
  assert.equal(response.headers['content-encoding'], undefined);
  await until('the first event', () => text.includes('event: refetch'));
  const file = { text: 'title\nNew\n', headers: { 'Content-Type': 'text/csv' } };
  const { id } = await body(review.admin.finish(`${review.path}/imports`, file));
  await until("the import's event", () => text.includes(id));
  response.destroy();
}

async function passesRanges(site: Site): Promise<void> {
  const { review } = site;
  const report = pdf(100_000);
  const { id } = await body(upload(review, review.admin, review.studies[1]!, report));
  const { status, headers, bytes } = await send(site, `${review.path}/files/${id}`, {
    headers: { Range: 'bytes=1000-8999' },
  });
  assert.deepEqual([status, headers['content-encoding']], [206, undefined]);
  assert.match(headers.etag ?? '', /^"[0-9a-f]{64}"$/);
  assert.ok(bytes.equals(report.subarray(1000, 9000)));
}

export function testCompression(skip: string | boolean, site: () => Site): void {
  test('the console and JSON are compressed, and their ETags give 304', { skip }, () =>
    compressesAndRevalidates(site()),
  );
  test('the ETag of a compressed draft works in If-Match', { skip }, () => keepsIfMatch(site()));
  test('a refusal keeps its status after 100 Continue', { skip }, () => keepsStatuses(site()));
  test('events arrive while their stream is open', { skip }, () => passesEvents(site()));
  test('a range of a full text keeps its bytes and its digest', { skip }, () => passesRanges(site()));
}
