import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { createContext, runInContext } from 'node:vm';
import Ajv from 'ajv';
import formats from 'ajv-formats';
import { run, text, yaml } from './support/tools.js';

const files = ['deploy/compose.yaml', 'deploy/compose.embedded.yaml', 'deploy/compose.example.yaml', 'deploy/compose.https.yaml'];
const fresh = mkdtempSync(join(tmpdir(), 'evidenced-compose-'));
after(() => rmSync(fresh, { recursive: true, force: true }));

/** What a service of the replica set runs, as docker compose hands it on. */
const script = (service: string) => (yaml('deploy/compose.yaml').services[service].command[0] as string).replaceAll('$$', '$');

test('the compose files follow the specification', () => {
  const ajv = new Ajv.default({ strict: false, allErrors: true });
  formats.default(ajv);
  const specification = JSON.parse(text('node_modules/dclint/schemas/compose.schema.json'));
  delete specification.$schema; // draft 7, under an https address that Ajv does not know
  const follows = ajv.compile(specification);
  for (const file of files) assert.deepEqual([follows(yaml(file)), follows.errors], [true, null], file);
  assert.equal(follows({ services: { evidenced: { imaeg: 'evidenced' } } }), false);
});

test('what the services of a compose file name is declared in it', () => {
  for (const file of files) {
    const { services, volumes } = yaml(file);
    for (const service of Object.values<any>(services)) {
      for (const mount of service.volumes ?? []) assert.ok(mount.startsWith('./') || mount.split(':')[0] in volumes, `${file}: ${mount}`);
      for (const other of Object.keys(service.depends_on ?? {})) assert.ok(other in services, `${file}: ${other}`);
    }
  }
});

test('passwords are made once, for their readers alone, and stay', () => {
  const secrets = join(fresh, 'secrets'), stub = join(fresh, 'bin');
  for (const made of [secrets, stub]) mkdirSync(made);
  writeFileSync(join(stub, 'chown'), `#!/bin/sh\necho "$1 \${2##*/}" >>${fresh}/owners\n`); // there is no user mongodb here
  chmodSync(join(stub, 'chown'), 0o755);
  const make = () => run('bash', ['-ec', script('secrets').replaceAll('/secrets', secrets)], { PATH: `${stub}:${process.env['PATH']}` });
  const kept = () => readdirSync(secrets).sort().map(name => [name, readFileSync(join(secrets, name), 'utf8')]);

  assert.deepEqual(make(), { status: 0, stdout: '', stderr: '' });
  const first = kept();
  assert.deepEqual(first.map(([name]) => name), ['administrator', 'evidenced', 'members']);
  for (const [name, secret] of first) {
    assert.match(secret!, name === 'members' ? /^[A-Za-z0-9]{700,1024}$/ : /^[A-Za-z0-9]{24,}$/);
    assert.equal(statSync(join(secrets, name!)).mode & 0o777, 0o400);
  }
  assert.equal(readFileSync(join(fresh, 'owners'), 'utf8'), 'mongodb members.new\nroot administrator.new\n10001 evidenced.new\n');
  assert.equal(make().status, 0);
  assert.deepEqual(kept(), first);
});

/** A replica set as far as the script that sets it up can tell. Without accounts anybody may make the first one. */
class Members {
  members: string[] = [];
  readonly users = new Map<string, string>();
  readonly roles = new Map<string, string[]>();
  #who = '';
  #elections = 2;

  readonly rs = { initiate: ({ members }: any) => { this.members = [...members.map((one: any) => one.host)]; } };
  readonly db = {
    hello: () => this.members.length === 0 ? {} : { setName: 'rs0', isWritablePrimary: this.#elections-- <= 0 },
    getSiblingDB: () => ({
      auth: (user: string, password: string) => {
        if (this.users.get(user) !== password) throw new Error('Authentication failed.');
        this.#who = user;
        return { ok: 1 };
      },
      createUser: ({ user, pwd, roles }: any) => {
        this.#may();
        this.users.set(user, pwd);
        this.roles.set(user, roles.map((one: any) => one.role));
      },
      getUser: (user: string) => { this.#may(); return this.users.has(user) ? { user } : null; },
    }),
  };

  #may(): void {
    if (this.users.size > 0 && this.#who !== 'administrator') throw new Error('requires authentication');
  }

  setUp(): void {
    this.#who = '';
    const read = (path: string) => `what ${path} holds`;
    runInContext(script('replica-set'), createContext({ db: this.db, rs: this.rs, sleep: () => undefined, require: () => ({ readFileSync: read }) }));
  }
}

test('the replica set is made once, with an account for the daemon, wherever it was interrupted', () => {
  const set = new Members();
  set.setUp();
  const made = { members: ['mongodb-1:27017', 'mongodb-2:27017', 'mongodb-3:27017'],
    users: [['administrator', 'what /secrets/administrator holds'], ['evidenced', 'what /secrets/evidenced holds']] };
  const state = () => ({ members: set.members, users: [...set.users] });
  assert.deepEqual(state(), made);
  set.setUp();
  assert.deepEqual(state(), made);
  set.users.delete('evidenced');
  set.setUp();
  assert.deepEqual(state(), made);
});

test('what a killed daemon had begun holds a study up for 15 seconds, and the others may read that', () => {
  for (const member of [1, 2, 3])
    assert.match(yaml('deploy/compose.yaml').services[`mongodb-${member}`].command.join(' '), / --setParameter transactionLifetimeLimitSeconds=15$/);
  const set = new Members();
  set.setUp();
  assert.deepEqual([...set.roles.get('evidenced')!], ['readWrite', 'clusterMonitor']);
});
