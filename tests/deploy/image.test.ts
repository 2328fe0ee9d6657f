// What can be checked of the image without an engine. tests/container builds and runs it.
import assert from 'node:assert/strict';
import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { Container, withoutContainers } from './support/container.js';
import { output, programs, text, without } from './support/tools.js';

type Instruction = { name: string; words: string };

const file = text('deploy/Dockerfile').replace(/^#.*\n/gm, '').replace(/\\\n\s*/g, '');
const [build, image] = file.split(/^(?=FROM )/m).slice(1).map(stage =>
  stage.trim().split(/\n+/).map((line): Instruction => ({ name: line.split(' ', 1)[0]!, words: line.slice(line.indexOf(' ') + 1) })));
const all = (stage: Instruction[], name: string) => stage.filter(one => one.name === name).map(one => one.words);
const one = (stage: Instruction[], name: string) => { const [words, ...more] = all(stage, name); assert.equal(more.length, 0); return words!; };

const fresh = mkdtempSync(join(tmpdir(), 'evidenced-image-'));
after(() => rmSync(fresh, { recursive: true, force: true }));

test('it is built by the commands of the README', () => {
  const documented = [...text('README.md').matchAll(/^ {4}(sh deploy\/bootstrap|make)(?= |$)/gm)].map(([, command]) => command);
  const used = all(build!, 'RUN').flatMap(command => command.match(/\b(sh deploy\/bootstrap|make)(?= )/g) ?? []);
  assert.deepEqual(used, ['sh deploy/bootstrap', 'make', 'make']);
  for (const command of used) assert.ok(documented.includes(command), `the README does not say ${command}`);
});

test('what is copied is enough to build from, and let in by .dockerignore', () => {
  const letIn = text('.dockerignore').split('\n').filter(line => line.startsWith('!')).map(line => line.slice(1));
  const copied = all(build!, 'COPY').filter(words => !words.startsWith('--from')).flatMap(words => words.split(' ').slice(0, -1));
  assert.deepEqual(copied.sort(), letIn.sort());
  for (const path of copied) cpSync(path, join(fresh, 'source', path), { recursive: true, filter: from => !/^(web|examples\/review)\/dist$/.test(from) });
  assert.match(output('make', ['-C', join(fresh, 'source'), '-n']), /LD release evidencectl/);
  assert.match(output('make', ['-C', join(fresh, 'source'), '-n', 'console', 'example']), /--outdir=web\/dist .*GEN examples\/review\/dist/s);
});

test('the console is built and copied to where the daemon looks for it', () => {
  const destination = (source: string) => all(image!, 'COPY').map(words => words.split(' ')).find(words => words.includes(source))!.at(-1)!;
  assert.ok(all(build!, 'RUN').includes('make console example'));
  assert.equal(destination('/src/web/dist'), join(destination('/src/build/release/evidenced'), '../share/evidenced/console'));
});

test('Git for Windows checks out what is copied with its line endings unchanged', { skip: !existsSync('.git') && 'this is no clone' }, () => {
  const script = output('git', ['-c', 'core.autocrlf=true', 'cat-file', '--filters', 'HEAD:deploy/bootstrap']);
  assert.match(script, /^#!\/bin\/sh\n/);
});

/** What the programs are linked with, by the packages it is in; those of the C library are in every image. */
function linkedPackages(): string[] {
  const libraries = ['evidenced', 'evidencectl'].flatMap(program =>
    [...output('objdump', ['-p', join(programs, program)]).matchAll(/NEEDED +(\S+)/g)].map(([, name]) => name!));
  const owners = [...new Set(libraries)].map(name => output('dpkg', ['-S', `*/${name}`]).split(':', 1)[0]!);
  return [...new Set(owners)].filter(name => !name.startsWith('libc6')).sort(); // libc6-i386 has a libm too
}

/** Packages have the image's names only where the tests run on its release. */
const withoutPackages = without('dpkg') || (/^VERSION_CODENAME=bookworm$/m.test(text('/etc/os-release')) ? false : 'this is not Debian 12');

test('it has the packages of the libraries the programs are linked with, certificates and curl', { skip: withoutPackages }, () => {
  assert.equal(one(image!, 'FROM'), 'debian:12-slim');
  const installs = /apt-get install (.*?) &&/.exec(one(image!, 'RUN'))![1]!.split(' ').filter(word => !word.startsWith('-'));
  assert.deepEqual(installs.sort(), ['ca-certificates', 'curl', ...linkedPackages()].sort());
});

test('the daemon runs with a read-only root and one volume, and its health check finds it ready', { skip: withoutContainers }, async t => {
  const environment = Object.fromEntries(one(image!, 'ENV').split(' ').map(pair => pair.split('=') as [string, string]));
  const volume = one(image!, 'VOLUME'), entry = JSON.parse(one(image!, 'ENTRYPOINT')) as string[];
  const mounted = join(fresh, 'programs'), root = join(fresh, 'root');
  for (const made of [mounted, root]) mkdirSync(made);
  chmodSync(fresh, 0o755);
  for (const program of ['evidenced', 'evidencectl']) cpSync(join(programs, program), join(mounted, program));
  output(join(programs, 'evidencectl'), ['key', 'new', '--key', join(fresh, 'key.json'), '--jwks', join(mounted, 'jwks.json')]);
  const tokens = { EVIDENCED_DRAIN_SECONDS: '0', EVIDENCED_TOKEN_JWKS: '/image/jwks.json', EVIDENCED_TOKEN_ISSUER: 'https://issuer.test', EVIDENCED_TOKEN_AUDIENCE: 'evidenced' };

  const container = new Container({ root, programs: mounted, user: one(image!, 'USER'), volume, environment: { ...environment, ...tokens } },
    entry.map(word => word.replace(/^evidenced$/, '/image/evidenced')));
  t.after(() => container.stop()); // or a failure would leave the file running
  await container.says('"event":"listening"');
  const check = JSON.parse(/ CMD (.*)$/.exec(one(image!, 'HEALTHCHECK'))![1]!) as string[];
  assert.deepEqual(container.execute(check), { status: 0, stdout: '', stderr: '' });
  assert.match(container.execute(['touch', '/written']).stderr, /Read-only file system/);
  const project = container.execute(['/image/evidencectl', 'project', 'create', '--control', `${volume}/control.sock`, 'A review']);
  assert.deepEqual({ status: project.status, stderr: project.stderr }, { status: 0, stderr: '' });
  assert.equal(await container.stop(), 0);
});
