// The image, built and run by the README's command and by compose.embedded.yaml.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { faults, launch, newProfile, skip } from '../console/browser.js';
import { openExample, openPaper, showPassage } from '../console/example_review.js';
import { directory, freePort, podman, Project, until } from './engine.js';

const FORM = { name: 'Dose', capacity: { target: 1 }, questions: [{ id: 'dose', label: 'Dose', kind: 'integer' }] };

async function request(url: string, token: string, body?: object): Promise<Response> {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json', Connection: 'close' };
  const post = { method: 'POST', headers: { ...headers, 'Idempotency-Key': randomUUID() }, body: JSON.stringify(body) };
  const response = await fetch(url, body ? post : { headers });
  if (!response.ok) assert.fail(`${url}: ${await response.text()}`);
  return response;
}

const json = async (url: string, token: string, body?: object): Promise<any> =>
  (await request(url, token, body)).json();

/** Saves a dose of 500 in a new review. Returns the URL of the session. */
async function save(project: Project, token: string): Promise<string> {
  const id = project.run('evidencectl project create Doses');
  const api = `${project.url}/v1/projects/${id}`;
  const ctl = (words: string, input = '') => project.run(`evidencectl ${words} --project ${id}`, input);
  ctl(`member set ${(await json(`${project.url}/v1/me`, token)).id} admin reviewer`);
  ctl('import -', 'Title\nAspirin\n');
  const form = ctl('form create -', JSON.stringify(FORM));
  const stage = ctl(`stage create Extraction --form ${form}`);
  ctl(`form publish --form ${form}`);
  const { study } = await json(`${api}/stages/${stage}/next`, token, {});
  const session = `${api}/studies/${study}/forms/${form}/session`;
  const answers = [{ question: 'dose', value: 500, baseRevision: null }];
  await request(`${session}/save`, token, { stage, formVersion: 1, baseVersion: null, draft: null, answers });
  return session;
}

const savedValues = async (session: string, token: string) =>
  (await json(session, token)).answers.map(({ value }: any) => value);

async function assertConfinedAndReady(project: Project): Promise<void> {
  const status = project.run("grep -E '^(Uid|CapBnd|NoNewPrivs):' /proc/1/status").replace(/\s+/g, ' ');
  assert.equal(status, 'Uid: 10001 10001 10001 10001 CapBnd: 0000000000000000 NoNewPrivs: 1');
  assert.throws(() => project.run('touch /tmp/written'), /Read-only file system/);
  const published = Object.values<any>(project.inspect().HostConfig.PortBindings).flatMap((bindings) => bindings ?? []);
  assert.deepEqual([...new Set(published.map(({ HostIp }) => HostIp))], ['127.0.0.1']);
  for (const probe of ['startupz', 'livez', 'readyz']) await request(`${project.url}/${probe}`, '');
  assert.equal((await fetch(`${project.url}/v1/projects`, { headers: { Connection: 'close' } })).status, 401);
  podman(['healthcheck', 'run', project.container]);
}

/** Runs `up` until the example has printed its links. */
async function serve(t: TestContext, project: Project, words: string[]) {
  const child = project.attach(words);
  const exited = once(child, 'exit');
  t.after(() => child.kill());
  let printed = '';
  await new Promise<void>((resolve, reject) => {
    const read = (chunk: Buffer) => (printed += chunk).includes('To be her colleague') && resolve();
    child.stdout.on('data', read);
    child.stderr.on('data', read);
    void exited.then(() => reject(new Error(printed.slice(-4000))));
  });
  const pressCtrlC = () => child.kill('SIGINT') && exited;
  return { link: /\| (http:\S+)/.exec(printed)![1]!, token: /export TOKEN=(\S+)/.exec(printed)![1]!, pressCtrlC };
}

test("the README's command opens the example, and keeps a Save until the next time", async (t) => {
  const [, file, up] = /^ {4}docker compose -f (\S+) (.*)$/m.exec(readFileSync('README.md', 'utf8'))!;
  const project = new Project(['-f', file!], await freePort());
  t.after(() => project.compose('down', '--volumes'));
  const first = await serve(t, project, up!.split(' '));
  await assertConfinedAndReady(project);
  const session = await save(project, first.token);
  await first.pressCtrlC();
  assert.equal(project.inspect().State.ExitCode, 0);

  const second = await serve(t, project, ['up']);
  assert.deepEqual(await savedValues(session, second.token), [500]);
  await t.test('the printed link leads to the forest plot and its papers', { skip }, async (t) => {
    const browser = await launch();
    t.after(() => browser.close());
    const page = await newProfile(browser);
    await openExample(page, second.link);
    await showPassage(page);
    await openPaper(page);
    assert.deepEqual(faults, []);
  });
  await second.pressCtrlC();
});

test('compose.embedded.yaml keeps a Save when its container is killed and replaced, and backs up', async (t) => {
  const port = await freePort();
  const metricsPort = await freePort();
  const ports = join(directory, 'ports.yaml');
  const published = `[127.0.0.1:${port}:8080, 127.0.0.1:${metricsPort}:8081]`;
  writeFileSync(ports, `services:\n  evidenced:\n    ports: !override ${published}\n`);
  const image = `evidenced:${readFileSync('VERSION', 'utf8').trim()}`;
  const issue = `cd /data && evidencectl key new --key key.json --jwks jwks.json >/dev/null
    evidencectl token --key key.json --issuer https://login.example.org --audience evidenced --subject ada
    cat jwks.json`;
  const [token, ...jwks] = podman(['run', '--rm', '--pull=never', '--entrypoint=sh', image, '-ec', issue]).split('\n');
  mkdirSync(join(directory, 'jwks'));
  writeFileSync(join(directory, 'jwks/jwks.json'), jwks.join('\n'));
  const project = new Project(
    ['--project-directory', directory, '-f', 'deploy/compose.embedded.yaml', '-f', ports],
    port,
  );
  t.after(() => project.compose('down', '--volumes'));
  const up = (...words: string[]) => project.compose('up', '--detach', '--no-build', '--pull=never', ...words);
  const start = () => {
    up('--force-recreate', 'evidenced');
    project.run('evidencectl project list'); // waits for the daemon
  };

  start();
  await assertConfinedAndReady(project);
  assert.match(await (await request(`http://127.0.0.1:${metricsPort}/metrics`, '')).text(), /^evidenced_/m);
  const session = await save(project, token!);
  project.compose('kill');
  start();
  assert.deepEqual(await savedValues(session, token!), [500]);
  await (await request(session.replace(/studies\/.*/, 'exports/study-list.xlsx'), token!)).arrayBuffer();

  // The backup service waits for a health check, which Podman schedules only under systemd.
  podman(['healthcheck', 'run', project.container]);
  up('--no-recreate');
  await until('the first backup', () => project.run("find /data -path '/data/backups/*Z' -prune") !== '');
  project.run('evidencectl store check /data/backups/*');
});
