// The releases that one can go back to accept the environment that deploy/ gives them.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { chart, containerOf, environmentOf, manifests, wrong, type Thing } from './support/kubernetes.js';
import { documents, output, run, text, tool, without, yaml } from './support/tools.js';

const stores = ['embedded', 'mongodb'] as const;
const withoutTools = without(tool('kubectl')) || without(tool('helm'));
const daemonOf = (release: string) => join(process.env['RELEASES_DIR'] ?? 'build/released', release, 'evidenced');
const missing = (release: string) => !existsSync(daemonOf(release)) && `release ${release} is not built`;

const imageVariables = /^ENV (.*)$/m.exec(text('deploy/Dockerfile'))![1]!.split(' ');
const imageEnvironment = Object.fromEntries(imageVariables.map((pair) => pair.split('=') as [string, string]));

function assertAccepts(release: string, environment: Record<string, string>): void {
  // The driver warns if it cannot create its counters in /dev/shm.
  const variables = { MONGOC_DISABLE_SHM: '1', ...imageEnvironment, ...environment };
  const { status, stderr } = run(daemonOf(release), ['--check-config'], variables);
  assert.deepEqual({ status, stderr }, { status: 0, stderr: '' }, JSON.stringify(environment));
}

function assertRuns(release: string, things: Thing[]): void {
  assert.equal(containerOf(things).image, `evidenced:${release}`);
  assertAccepts(release, environmentOf(things));
}

const mongodb = 'mongodb.uri="mongodb://evidenced@one,two/evidenced?replicaSet=rs0"';
const newerOptions = 'options={"memory-mib":1500,"activation-delay-seconds":60,"restored-access":"hold"}';

function withComponent(context: TestContext, store: string, component: string): Thing[] {
  const copy = mkdtempSync(join(tmpdir(), 'evidenced-manifests-'));
  context.after(() => rmSync(copy, { recursive: true }));
  cpSync('deploy/kubernetes', copy, { recursive: true });
  const file = join(copy, store, 'kustomization.yaml');
  writeFileSync(file, `${text(file)}components: [../${component}]\n`);
  return documents(output(tool('kubectl'), ['kustomize', join(copy, store)]));
}

for (const release of ['0.6.0', '0.9.0']) {
  test(`the chart goes back to ${release} by the tag alone`, { skip: withoutTools || missing(release) }, () => {
    const tag = `image.tag="${release}"`;
    assertRuns(release, chart(tag));
    assertRuns(release, chart(tag, 'holdActivation=true', newerOptions));
    assertRuns(release, chart(tag, mongodb, 'holdActivation=true', 'locks.enabled=true'));
    assert.deepEqual(wrong(chart(tag)), []);
  });

  test(`the Compose files go back to ${release} by the tag alone`, { skip: missing(release) }, () => {
    for (const name of ['compose', 'compose.embedded', 'compose.https']) {
      const services = JSON.stringify(yaml(`deploy/${name}.yaml`).services).replace(/\$\{SITE[^}]*\}/g, 'example.org');
      const daemons = Object.entries<any>(JSON.parse(services)).filter(([service]) => service.startsWith('evidenced'));
      assert.ok(daemons.length > 0, name);
      for (const [, { environment }] of daemons) assertAccepts(release, environment);
    }
  });
}

test('a pod of 0.6.0 can restart with the ConfigMap of an upgrade', { skip: withoutTools || missing('0.6.0') }, () => {
  const upgraded = chart(mongodb, 'holdActivation=true', newerOptions);
  assertAccepts('0.6.0', upgraded.find(({ kind }) => kind === 'ConfigMap')!.data!);
});

test('the chart gives the newer options to every other tag', { skip: withoutTools }, () => {
  for (const tag of ['', '0.7.0', '0.10.0', '0.60.1', '1.0.6', 'latest', 'v0.3.1', '0.3.1', 'v0.6.0', '0.6.0-site']) {
    const environment = environmentOf(chart(`image.tag="${tag}"`, 'holdActivation=true', newerOptions));
    const names = ['MEMORY_MIB', 'ACTIVATION', 'ACTIVATION_DELAY_SECONDS', 'RESTORED_ACCESS'];
    const values = names.map((name) => environment[`EVIDENCED_${name}`]);
    assert.deepEqual(values, ['1500', 'hold', '60', 'hold'], tag);
  }
});

test("the chart's notes say when it left options out", { skip: withoutTools }, (context) => {
  const copy = mkdtempSync(join(tmpdir(), 'evidenced-chart-'));
  context.after(() => rmSync(copy, { recursive: true }));
  cpSync('deploy/helm/evidenced', copy, { recursive: true });
  // `helm template` prints no notes, and `helm install` needs a cluster.
  const template = 'notes: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}';
  writeFileSync(join(copy, 'templates/notes.yaml'), template);
  const notes = (tag: string) =>
    output(tool('helm'), ['template', copy, '--show-only', 'templates/notes.yaml', '--set-string', `image.tag=${tag}`]);
  for (const tag of ['0.6.0', `0.6.0@sha256:${'0'.repeat(64)}`]) assert.match(notes(tag), /left out:.*restored-access/);
  for (const tag of ['0.7.0', 'v0.3.1']) assert.doesNotMatch(notes(tag), /left out/);
});

test('the manifests go back to 0.9.0 by the tag alone', { skip: withoutTools || missing('0.9.0') }, () => {
  for (const store of stores) assertAccepts('0.9.0', environmentOf(manifests(store)));
});

test('the manifests go back to 0.6.0 by their component', { skip: withoutTools || missing('0.6.0') }, (context) => {
  for (const store of stores) {
    const things = withComponent(context, store, 'release-0.6');
    assertRuns('0.6.0', things);
    assert.deepEqual(wrong(things), []);
  }
});
