// The previous release accepts the environment that deploy/ gives it.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { chart, containerOf, environmentOf, manifests, wrong, type Thing } from './support/kubernetes.js';
import { run, text, tool, without, yaml } from './support/tools.js';

const release = '0.9.0';
const daemon = join(process.env['RELEASES_DIR'] ?? 'build/released', release, 'evidenced');
const missing = !existsSync(daemon) && `release ${release} is not built`;
const withoutTools = without(tool('kubectl')) || without(tool('helm'));

const imageVariables = /^ENV (.*)$/m.exec(text('deploy/Dockerfile'))![1]!.split(' ');
const imageEnvironment = Object.fromEntries(imageVariables.map((pair) => pair.split('=') as [string, string]));

function assertAccepts(environment: Record<string, string>): void {
  // The driver warns if it cannot create its counters in /dev/shm.
  const variables = { MONGOC_DISABLE_SHM: '1', ...imageEnvironment, ...environment };
  const { status, stderr } = run(daemon, ['--check-config'], variables);
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' }, JSON.stringify(environment));
}

function assertRuns(things: Thing[]): void {
  assert.equal(containerOf(things).image, `evidenced:${release}`);
  assertAccepts(environmentOf(things));
}

const mongodb = 'mongodb.uri="mongodb://evidenced@one,two/evidenced?replicaSet=rs0"';
const options = 'options={"memory-mib":1500,"activation-delay-seconds":60,"restored-access":"hold"}';

test('the chart goes back by the tag alone', { skip: withoutTools || missing }, () => {
  const tag = `image.tag="${release}"`;
  assertRuns(chart(tag));
  assertRuns(chart(tag, 'holdActivation=true', options));
  assertRuns(chart(tag, mongodb, 'holdActivation=true', 'locks.enabled=true'));
  assert.deepEqual(wrong(chart(tag)), []);
});

test('the chart passes the hold on with the other options', { skip: withoutTools }, () => {
  const environment = environmentOf(chart('holdActivation=true', options));
  const names = ['MEMORY_MIB', 'ACTIVATION', 'ACTIVATION_DELAY_SECONDS', 'RESTORED_ACCESS'];
  const values = names.map((name) => environment[`EVIDENCED_${name}`]);
  assert.deepEqual(values, ['1500', 'hold', '60', 'hold']);
});

test('the Compose files go back by the tag alone', { skip: missing }, () => {
  for (const name of ['compose', 'compose.embedded', 'compose.https']) {
    const services = JSON.stringify(yaml(`deploy/${name}.yaml`).services).replace(/\$\{SITE[^}]*\}/g, 'example.org');
    const daemons = Object.entries<any>(JSON.parse(services)).filter(([service]) => service.startsWith('evidenced'));
    assert.ok(daemons.length > 0, name);
    for (const [, { environment }] of daemons) assertAccepts(environment);
  }
});

test('the manifests go back by the tag alone', { skip: withoutTools || missing }, () => {
  for (const store of ['embedded', 'mongodb'] as const) assertAccepts(environmentOf(manifests(store)));
});
