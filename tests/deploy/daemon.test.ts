// What is configured, asked and waited for in deploy/ and systemd/, held against the daemon itself.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { manifests } from './support/kubernetes.js';
import { programs, run, text, tool, without, yaml } from './support/tools.js';

const fresh = mkdtempSync(join(tmpdir(), 'evidenced-deploy-'));
after(() => rmSync(fresh, { recursive: true, force: true }));

const skip = without(tool('kubectl'));
const stores = ['embedded', 'mongodb'] as const;
const composes = ['deploy/compose.embedded.yaml', 'deploy/compose.yaml'];
const pods = () => stores.map(store => {
  const things = manifests(store);
  return { options: things.find(thing => thing.kind === 'ConfigMap')!.data!, ...things.find(thing => thing.spec?.template)!.spec.template.spec };
});
/** The backup has the daemon's image too, with an entry point of its own. */
const daemons = (compose: string): any[] => Object.values<any>(yaml(compose).services).filter(service => service.image.startsWith('evidenced:') && !service.entrypoint);

/** `NAME=value` pairs of a line that begins so. */
const pairs = (line: string) => Object.fromEntries(line.split(' ').slice(1).map(pair => pair.split('=') as [string, string]));
const image = () => pairs(/^ENV .*$/m.exec(text('deploy/Dockerfile'))![0]);

const accepted = (options: Record<string, string>) => {
  const { status, stderr } = run(join(programs, 'evidenced'), ['--check-config'], options);
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' }, JSON.stringify(options));
};

test('the daemon takes every configuration that stands in a ConfigMap', { skip }, () => {
  for (const { options } of pods()) accepted({ ...image(), ...options });
});

test('the daemon takes every configuration that stands in a compose file', () => {
  for (const { environment } of composes.flatMap(daemons)) accepted({ ...image(), ...environment });
});

test("the team's compose file has sign-in, and gives Caddy every variable of its configuration", () => {
  const { evidenced, caddy } = JSON.parse(JSON.stringify(yaml('deploy/compose.https.yaml').services).replace(/\$\{SITE[^}]*\}/g, 'reviews.example.org'));
  accepted({ ...image(), ...evidenced.environment });
  assert.equal(evidenced.environment.EVIDENCED_SIGN_IN_URL, `https://${caddy.environment.SITE}`);
  assert.equal(caddy.environment.UPSTREAM, image()['EVIDENCED_LISTEN']!.replace('0.0.0.0', 'evidenced'));
  assert.deepEqual([...text('deploy/Caddyfile').matchAll(/\{\$(\w+)\}/g)].map(([, name]) => name), Object.keys(caddy.environment));
  assert.equal(evidenced.ports, undefined); // it trusts every private address as a proxy
});

test('the daemon takes the configuration file that is installed, with all its suggestions taken up', () => {
  const file = join(fresh, 'evidenced.conf');
  const suggested = text('systemd/evidenced.conf').replace(/^#(?=[a-z-]+ = )/gm, '');
  assert.match(suggested, /^token-jwks = /m);
  writeFileSync(file, suggested);
  const unit = /^Environment=.*$/m.exec(text('systemd/evidenced.service'))![0].replace('=', ' ');
  accepted({ ...pairs(unit), EVIDENCED_CONFIG: file });
});

test('the daemon answers every probe', { skip }, async () => {
  const daemon = await Daemon.start();
  try {
    const doors: Record<string, string> = { http: daemon.api, admin: daemon.admin };
    for (const { containers: [container] } of pods())
      for (const probe of ['startupProbe', 'readinessProbe', 'livenessProbe']) {
        const { path, port } = container[probe].httpGet;
        assert.equal((await fetch(doors[port] + path)).status, 200, `${probe}: ${path}`);
      }
  } finally {
    await daemon.done();
  }
});

test('clients that take up all connections there are for them do not get the daemon restarted', { skip }, async () => {
  const daemon = await Daemon.start({ connections: '8' }), port = Number(new URL(daemon.api).port);
  const clients = await Promise.all(Array.from({ length: 8 }, async () => {
    const client = connect(port, '127.0.0.1');
    client.write('GET /livez HTTP/1.1\r\nHost: here\r\n\r\n');
    await once(client, 'data');
    return client;
  }));
  try {
    for (const { containers: [container] } of pods())
      for (const probe of ['startupProbe', 'livenessProbe']) {
        assert.equal(container[probe].httpGet.port, 'admin');
        assert.equal((await fetch(daemon.admin + container[probe].httpGet.path)).status, 200);
      }
  } finally {
    for (const client of clients) client.destroy();
    await daemon.done();
  }
});

test('new keys arrive by the directory they are mounted in: a file that is replaced would stay the old one', { skip }, () => {
  for (const { options, containers: [{ volumeMounts }] } of pods())
    assert.ok(volumeMounts.some((mount: any) => mount.mountPath === dirname(options['EVIDENCED_TOKEN_JWKS']!) && mount.subPath === undefined));
  for (const { environment, volumes } of composes.flatMap(daemons))
    assert.ok(volumes.includes(`./jwks:${dirname(environment.EVIDENCED_TOKEN_JWKS)}:ro`));
});

test('who comes through a proxy is not shut out for the wrong tokens of others: each configuration names it', { skip }, () => {
  const all = [...pods().map(pod => pod.options), ...composes.flatMap(daemons).map(service => service.environment)];
  for (const options of all) assert.match(options['EVIDENCED_TRUSTED_PROXIES'] ?? '', /^[0-9a-f]/);
  assert.match(text('systemd/evidenced.conf'), /^#trusted-proxies = /m);
});

test('nobody kills the daemon while it ends: that takes it 30 seconds at most', { skip }, () => {
  const waits = [...pods().map(pod => pod.terminationGracePeriodSeconds), ...composes.flatMap(daemons).map(service => parseInt(service.stop_grace_period)),
    Number(/^TimeoutStopSec=(\d+)$/m.exec(text('systemd/evidenced.service'))![1])];
  for (const seconds of waits) assert.ok(seconds >= 45, `${seconds} s`);
});
