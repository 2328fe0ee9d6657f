// How the daemon serves the console.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { guideAddress, guideFor, TOPICS } from '../../web/src/rules/guide.js';
import { writeConsole } from '../http/support/compression.js';
import { Daemon } from '../http/support/daemon.js';

const installed = { 'console-directory': 'web/dist' };

test('only the console files are served, under a strict policy', async (t) => {
  const daemon = await Daemon.start({
    ...installed,
    'console-client-id': 'a"b',
    'console-origins': 'https://a.test,https://b.test',
  });
  t.after(() => daemon.done());
  const page = await fetch(`${daemon.api}/app`),
    policy = page.headers.get('content-security-policy')!;
  assert.equal(page.url, `${daemon.api}/app/`);
  assert.equal((await fetch(`${daemon.api}/`, { method: 'HEAD' })).url, page.url);
  assert.equal(await page.text(), readFileSync('web/dist/index.html', 'utf8'));
  assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self';/);
  assert.equal(policy.split('; ').at(-1), "connect-src 'self' https://issuer.test https://a.test https://b.test");
  assert.equal((await (await fetch(`${page.url}settings.json`)).json()).clientId, 'a"b');
  assert.equal((await fetch(page.url, { headers: { 'If-None-Match': page.headers.get('etag')! } })).status, 304);
  assert.equal((await fetch(page.url, { method: 'POST' })).status, 405);
  for (const url of [`${page.url}LICENSES`, `${daemon.admin}/app/`, `${daemon.admin}/`])
    assert.equal((await fetch(url)).status, 404);
});

test('scripts are compressed for those who accept it, chunks are kept for good, and screening starts small', async (t) => {
  const daemon = await Daemon.start(installed);
  t.after(() => daemon.done());
  const get = (name: string, headers = {}) =>
    fetch(`${daemon.api}/app/${name}`, { headers: { 'Accept-Encoding': 'gzip', ...headers } });
  const loader = readFileSync('web/dist/console.js', 'utf8');
  const first: string[] = [/style:"(.*?)"/.exec(loader)![1]!, ...JSON.parse(/first:(\[.*?\])/.exec(loader)![1]!)];
  let bytes = 0;
  for (const name of ['console.js', 'console.css', ...first]) {
    const response = await get(name);
    const { headers } = response;
    assert.equal(await response.text(), readFileSync(`web/dist/${name}`, 'utf8'));
    assert.deepEqual(
      [headers.get('content-encoding'), headers.get('vary')],
      ['gzip', `${first.includes(name) ? '' : 'Origin, '}Accept-Encoding`],
    );
    assert.equal(headers.get('cache-control'), first.includes(name) ? 'max-age=31536000, immutable' : 'no-cache');
    assert.equal((await get(name, { 'If-None-Match': headers.get('etag') })).status, 304);
    bytes += Number(headers.get('content-length'));
  }
  assert.ok(bytes > 0 && bytes <= 250_000, `${bytes} bytes`);
  for (const accepted of ['identity', 'gzip;q=0'])
    assert.equal((await get('console.js', { 'Accept-Encoding': accepted })).headers.get('content-encoding'), null);
  for (const name of ['chunks/', 'chunks/missing.js']) assert.equal((await get(name)).status, 404);
});

test('the addresses that the consoles of earlier releases request are still served', async (t) => {
  const daemon = await Daemon.start(installed);
  t.after(() => daemon.done());
  const scripts = [
    'pdf',
    'pdf-worker',
    'pdf-data',
    'jbig2_nowasm_fallback',
    'openjpeg_nowasm_fallback',
    'word',
    'tiff',
  ];
  for (const name of ['console.css', ...scripts.map((script) => `${script}.js`)]) {
    const { status, headers } = await fetch(`${daemon.api}/app/${name}`, {
      method: 'HEAD',
      headers: { 'Accept-Encoding': 'identity' },
    });
    assert.deepEqual([status, headers.get('cache-control')], [200, 'no-cache'], name);
  }
});

test('an ETag validates only its own coding, and a 304 states the length of that coding', async (t) => {
  const daemon = await Daemon.start(installed);
  t.after(() => daemon.done());
  const get = (coding: string, headers = {}) =>
    fetch(`${daemon.api}/app/console.css`, { headers: { 'Accept-Encoding': coding, ...headers } });
  for (const [coding, other] of [
    ['gzip', 'identity'],
    ['identity', 'gzip'],
  ] as const) {
    const { headers } = await get(coding);
    const condition = { 'If-None-Match': `"other", W/${headers.get('etag')}` };
    const unchanged = await get(coding, condition);
    assert.deepEqual([unchanged.status, unchanged.headers.get('content-length')], [304, headers.get('content-length')]);
    assert.equal((await get(other, condition)).status, 200);
  }
});

test('the API reference is sandboxed, may open no connection and ships with its licences', async (t) => {
  const daemon = await Daemon.start(installed);
  t.after(() => daemon.done());
  const policy = (await fetch(`${daemon.api}/app/reference.html`)).headers.get('content-security-policy')!;
  assert.match(policy, /^sandbox allow-scripts; default-src 'none'; script-src 'self';/);
  assert.doesNotMatch(policy, /connect-src/);
  assert.equal(readFileSync('web/dist/LICENSES', 'utf8').match(/^==> rapidoc\//gm)?.length, 2);
});

test('the guide is served under the same policy, and its links and those of the pages lead somewhere', async (t) => {
  const daemon = await Daemon.start(installed);
  t.after(() => daemon.done());
  const app = `${daemon.api}/app/`;
  const index = await fetch(`${app}guide/`);
  assert.match(await index.text(), /<h1 id="doing-a-review">/);
  assert.equal(index.headers.get('content-security-policy'), (await fetch(app)).headers.get('content-security-policy'));
  assert.equal((await fetch(`${app}guide/prisma.png`)).headers.get('content-type'), 'image/png');
  assert.equal((await fetch(`${app}guide/missing.html`)).status, 404);

  const links = new Set(Object.keys(TOPICS).map((topic) => app + guideAddress(topic)));
  for (const name of readdirSync('web/dist/guide').filter((each) => each.endsWith('.html'))) {
    const html = readFileSync(`web/dist/guide/${name}`, 'utf8');
    assert.doesNotMatch(html, /<script|<[^>]* style=|src="https?:/, name);
    for (const [, target] of html.matchAll(/<[^>]* (?:href|src)="([^"]+)"/g))
      links.add(new URL(target!, `${app}guide/${name}`).href);
  }
  for (const link of [...links].filter((each) => each.startsWith(app))) {
    const response = await fetch(link),
      text = await response.text(),
      anchor = decodeURIComponent(new URL(link).hash.slice(1));
    assert.ok(response.ok && (!anchor || text.includes(` id="${anchor}"`)), link);
  }
  assert.equal(guideFor('/projects/1/duplicates'), 'guide/searches.html#duplicates');
  assert.equal(guideFor('/projects/1'), 'guide/index.html');
});

test('a console without the API reference and the guide is still served', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-console-'));
  t.after(() => rmSync(directory, { recursive: true }));
  const daemon = await Daemon.start({ 'console-directory': writeConsole(join(directory, 'console')) });
  t.after(() => daemon.done());
  assert.equal((await fetch(`${daemon.api}/app/`)).status, 200);
  assert.equal((await fetch(`${daemon.api}/app/reference.html`)).status, 404);
  assert.equal((await fetch(`${daemon.api}/app/guide/`)).status, 404);
});

test('the daemon runs with the console off or not installed', async (t) => {
  for (const options of [{ ...installed, console: 'off' }, {}]) {
    const daemon = await Daemon.start(options);
    t.after(() => daemon.done());
    const { status, detail } = await (await fetch(`${daemon.api}/app/`)).json();
    assert.deepEqual([status, detail], [404, 'The web console is turned off or not installed.']);
  }
});

test('a wrong directory or a missing issuer stops the start', (t) => {
  const data = mkdtempSync(join(tmpdir(), 'evidenced-console-'));
  t.after(() => rmSync(data, { recursive: true }));
  const start = (...flags: string[]) =>
    execFileSync(
      `${process.env['EVIDENCED_BIN']}/evidenced`,
      ['--data', data, '--listen', '127.0.0.1:0', '--admin-listen', '127.0.0.1:0', ...flags],
      { env: {}, stdio: 'pipe', timeout: 60_000 },
    );
  assert.throws(() => start('--console-directory', 'web/public'), /console\.js cannot be read: No such file/);
  assert.throws(() => start('--console-client-id', 'console'), /needs token-issuer to be the provider's URL/);
});
