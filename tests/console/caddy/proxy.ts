// Caddy with deploy/Caddyfile and HTTP/2 on loopback, and between it and the daemon a relay that can spoil downloads.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream';
import { buffer } from 'node:stream/consumers';

export type Fault = 'none' | 'cut' | 'flip';

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

const relayTo = (upstream: string, fault: () => Fault) =>
  createServer((incoming, outgoing) => {
    const { method, headers, url = '' } = incoming;
    incoming.pipe(
      request(upstream + url, { method, headers }, (response) => {
        outgoing.writeHead(response.statusCode!, response.headers);
        if (fault() === 'none' || !/\/(exports|files)\//.test(url)) return void pipeline(response, outgoing, () => {});
        void buffer(response).then((bytes) => {
          const middle = bytes.length >> 1;
          if (fault() === 'cut') outgoing.write(bytes.subarray(0, middle), () => outgoing.socket?.end());
          else outgoing.end(bytes.fill(bytes[middle]! ^ 1, middle, middle + 1));
        });
      }).on('error', () => outgoing.destroy()),
    );
  });

/** With `compresses`, as an operator might change it. */
function shippedSite(port: number, relayPort: number, compresses = false): string {
  const site = readFileSync('deploy/Caddyfile', 'utf8')
    .replace('application/json*', compresses ? 'text/csv*' : '$&')
    .replace('{$UPSTREAM}', `127.0.0.1:${relayPort}`)
    .replace('{$SITE} {', `https://127.0.0.1:${port} {\nbind 127.0.0.1\ntls certificate.pem key.pem`);
  assert.doesNotMatch(site, /\{\$/);
  return site;
}

const caddyfile = (port: number, compressingPort: number, relayPort: number) => `{
  admin off
  auto_https off
  servers {
    protocols h1 h2
  }
}
${shippedSite(port, relayPort)}
${shippedSite(compressingPort, relayPort, true)}`;

/** Caddy keeps all its files in `directory`. */
export async function startProxy(upstream: string, directory: string, fault: () => Fault) {
  const relay = relayTo(upstream, fault),
    probe = createServer(),
    relayPort = await listen(relay),
    port = await listen(probe),
    secondProbe = createServer(),
    compressingPort = await listen(secondProbe);
  const certify =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem';
  execFileSync('openssl', certify.split(' '), { cwd: directory, stdio: 'pipe' });
  writeFileSync(join(directory, 'Caddyfile'), caddyfile(port, compressingPort, relayPort));
  for (const server of [probe, secondProbe]) await once(server.close(), 'close');
  const caddy = spawn('caddy', ['run', '--config', 'Caddyfile'], {
    cwd: directory,
    env: { PATH: process.env['PATH'], HOME: directory },
  });
  process.on('exit', () => caddy.kill('SIGKILL'));
  await new Promise((resolve, reject) => {
    let last = '';
    createInterface(caddy.stderr).on(
      'line',
      (line) => (last = line).includes('serving initial configuration') && resolve(null),
    );
    caddy.on('close', () => reject(new Error(`Caddy ended: ${last}`)));
  });
  const stop = () => {
    caddy.kill('SIGKILL');
    relay.close().closeAllConnections();
  };
  return {
    url: `https://127.0.0.1:${port}`,
    compressingUrl: `https://127.0.0.1:${compressingPort}`,
    certificate: join(directory, 'certificate.pem'),
    stop,
  };
}
