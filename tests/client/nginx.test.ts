// The daemon behind a real nginx, with deploy/nginx.conf and with nginx's defaults.
import assert from 'node:assert/strict';
import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { Exports, Wire } from '#client';
import { newKey } from '../http/support/caller.js';
import { testCompression, writeConsole } from '../http/support/compression.js';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';

const env = { PATH: `${process.env['PATH'] ?? ''}:/usr/sbin` };
const skip = spawnSync('nginx', ['-v'], { env }).status === 0 ? false : 'nginx is not installed';
const directory = mkdtempSync(join(tmpdir(), 'evidenced-nginx-'));
const urls = { shipped: '', tls: '', stock: '' };
let daemon: Daemon, review: Review, nginx: ChildProcess | undefined, exportPath: string, exported: string;
let forwarded = '',
  truncateAfter = Infinity;

// Between nginx and the daemon: records requests, and closes in mid-response as a killed daemon does.
const relayed: { destroy(): void }[] = [];
const relay = createServer((front) => {
  const back = connect(Number(new URL(daemon.api).port), '127.0.0.1');
  let responseBytes = 0;
  relayed.push(front, back);
  front
    .on('data', (data: Buffer) => {
      forwarded += data.toString('latin1');
      responseBytes = 0;
    })
    .pipe(back);
  back.on('data', (data: Buffer) => {
    front.write(data);
    responseBytes += data.length;
    if (responseBytes > truncateAfter) back.destroy();
  });
  back.on('error', () => front.end()).on('close', () => front.end());
  front.on('error', () => back.destroy());
});

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const run = async (program: string, ...words: string[]) =>
  (await promisify(execFile)(program, words, { env, maxBuffer: 1 << 24 })).stdout;
const curl = (...words: string[]) =>
  run('curl', '-sS', '--cacert', `${directory}/fullchain.pem`, '--oauth2-bearer', review.admin.token, ...words);

async function startNginx(): Promise<void> {
  await run(
    'openssl',
    'req',
    '-x509',
    '-newkey',
    'ed25519',
    '-nodes',
    '-subj',
    '/CN=test',
    '-addext',
    'subjectAltName=IP:127.0.0.1',
    '-keyout',
    `${directory}/key.pem`,
    '-out',
    `${directory}/fullchain.pem`,
  );
  const upstream = await listen(relay),
    probes = [createServer(), createServer(), createServer()];
  const [shipped, tls, stock] = (await Promise.all(probes.map(listen))) as [string, string, string];
  Object.assign(urls, { shipped: `http://${shipped}`, tls: `https://${tls}`, stock: `http://${stock}` });
  const site = readFileSync('deploy/nginx.conf', 'utf8')
    .replace('127.0.0.1:8080', upstream)
    .replace('listen 443', `listen ${shipped}; listen ${tls}`)
    .replace(/\/etc\/ssl\/evidenced|\/var\/log\/nginx/g, directory);
  assert.ok(site.includes(upstream) && site.includes(tls));
  writeFileSync(
    `${directory}/nginx.conf`,
    `daemon off; master_process off; pid nginx.pid; error_log stderr notice; events {}
    http {
      access_log off;
      ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
      ${site}
      server { listen ${stock}; gzip on; gzip_types *; location / { proxy_pass http://${upstream}; } }
    }`,
  );
  await Promise.all(probes.map((probe) => once(probe.close(), 'close')));
  const child = (nginx = spawn('nginx', ['-p', directory, '-c', 'nginx.conf', '-e', 'stderr'], { env }));
  process.on('exit', () => child.kill());
  await new Promise<void>((resolve, reject) => {
    let log = '';
    child.on('close', () => {
      reject(new Error(log));
    });
    child.stderr.on('data', (data: Buffer) => {
      log += data.toString();
      if (log.includes('getrlimit')) resolve(); // logged once the sockets are open
    });
  });
}

before(async () => {
  if (skip) return;
  daemon = await Daemon.start({ 'console-directory': writeConsole(`${directory}/console`) });
  review = await Review.create(daemon);
  await review.addForm({ target: 2 }, [{ id: 'notes', label: 'Notes', kind: 'text', maxLength: 20000 }]);
  await review.addStudies(Array.from({ length: 60 }, (_, i) => ({ title: `Study ${i}` })));
  const reviewer = await review.member('reviewer');
  for (const study of review.studies)
    await reviewer.post(`${review.session(study)}/complete`, review.body({ notes: 'x'.repeat(20000) }));
  exportPath = `${review.path}/forms/${review.form}/exports/answers.csv`;
  const direct = await review.admin.get(exportPath);
  assert.equal(direct.headers.get('etag'), null, 'the export is large enough to be made in pieces');
  exported = direct.text;
  writeFileSync(`${directory}/token`, review.admin.token, { mode: 0o600 });
  await startNginx();
});

after(async () => {
  if (nginx?.kill()) await once(nginx, 'exit');
  relay.close();
  for (const socket of relayed) socket.destroy(); // a paused one never sees its peer's end
  if (!skip) await daemon.done();
  rmSync(directory, { recursive: true });
});

async function exportWithCtl(url: string): Promise<string> {
  const output = join(directory, newKey());
  await run(
    join(process.env['EVIDENCED_BIN'] ?? 'build/test', 'evidencectl'),
    'export',
    'answers',
    '--server',
    url,
    '--token-file',
    `${directory}/token`,
    '--project',
    review.project,
    '--form',
    review.form,
    '-o',
    output,
  ).catch((error: unknown) => {
    if (!existsSync(output)) throw error;
  }); // a partial file counts as undetected truncation
  return readFileSync(output, 'utf8');
}

async function exportWithClient(baseUrl: string): Promise<string> {
  const result = await new Exports(new Wire({ baseUrl, token: () => review.admin.token })).open(
    '/v1/projects/{project}/forms/{form}/exports/answers.csv',
    { path: { project: review.project, form: review.form } },
  );
  return result.outcome === 'Done' ? new Response(result.body).text() : result.outcome;
}

const downloads: Record<string, () => Promise<string>> = {
  'shipped, HTTP/2': () => curl('-f', '--http2', urls.tls + exportPath),
};
for (const site of ['shipped', 'stock'] as const) {
  for (const flag of ['--http1.0', '--http1.1', '--compressed'])
    downloads[`${site}, curl ${flag}`] = () => curl('-f', flag, urls[site] + exportPath);
  downloads[`${site}, evidencectl`] = () => exportWithCtl(urls[site]);
  downloads[`${site}, TypeScript client`] = () => exportWithClient(urls[site]);
}
for (const [name, download] of Object.entries(downloads))
  test(`a complete export arrives and a truncated one fails: ${name}`, { skip }, async () => {
    assert.ok((await download()) === exported);
    truncateAfter = 200_000;
    await assert.rejects(
      download().finally(() => {
        truncateAfter = Infinity;
      }),
    );
  });

testCompression(skip, () => ({ url: urls.tls, certificate: `${directory}/fullchain.pem`, review }));

test('large bodies reach the daemon, chunked or not, and its 413 names the limit', { skip }, async () => {
  writeFileSync(`${directory}/body`, `${' '.repeat(2 << 20)}{"studies":[{"title":"Large"}]}`);
  for (const framing of [['--http1.0'], ['--http1.1'], ['-H', 'Transfer-Encoding: chunked']]) {
    const post = (path: string) =>
      curl(...framing, '-H', `Idempotency-Key: ${newKey()}`, '--json', `@${directory}/body`, urls.shipped + path);
    assert.match(await post(`${review.path}/studies/batch`), /"rows":/);
    assert.match(await post(`${review.session()}/save`), /exceeds the limit of 1 MiB/);
  }
});

async function sendRaw(request: string): Promise<string> {
  forwarded = '';
  const socket = connect(Number(new URL(urls.shipped).port), '127.0.0.1');
  socket.write(request);
  return text(socket);
}

const headers = 'Host: x\r\nConnection: close\r\n';

test('nginx rejects the malformed requests that libmicrohttpd 0.9.75 hides', { skip }, async () => {
  const requests = [
    ...[': 36', 'X: a\r\n b', 'X: a\0b', 'Content-Length: 0\x006', 'X: a\0\nContent-Length: 36', '\0\n'].map(
      (line) => `GET /v1 HTTP/1.1\r\n${headers}${line}\r\n\r\n`,
    ),
    ...['HEAD\0 /v1', 'GET /v1\0/x', '\0GET /x HTTP/1.1\r\nGET /v1', `GET /v1?${'a&'.repeat(1500)}`].map(
      (start) => `${start} HTTP/1.1\r\n${headers}\r\n`,
    ),
    `POST /v1 HTTP/1.1\r\n${headers}Transfer-Encoding: chunked\r\n\r\n1\r\na0\r\n\r\n`,
  ];
  for (const request of requests) {
    assert.match(await sendRaw(request), /^HTTP\/1.1 400 /, JSON.stringify(request));
    assert.equal(forwarded, '');
  }
});

test('nginx forwards no bare line feed, extra space or cookie', { skip }, async () => {
  await sendRaw(`GET  /v1 HTTP/1.1\n${headers}Cookie: a=b\nX: a\n\n`);
  assert.equal(forwarded, 'GET /v1 HTTP/1.1\r\nHost: x\r\nX: a\r\n\r\n');
});

test('nginx forwards the cookie and the real address for built-in sign-in', { skip }, async () => {
  await sendRaw(`GET /v1/sign-in/token HTTP/1.1\n${headers}Cookie: a=b\nX-Forwarded-For: 192.0.2.1\n\n`);
  assert.equal(
    forwarded,
    'GET /v1/sign-in/token HTTP/1.1\r\nHost: x\r\nCookie: a=b\r\nX-Forwarded-For: 127.0.0.1\r\n\r\n',
  );
});
