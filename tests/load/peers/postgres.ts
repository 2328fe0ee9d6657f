// A temporary PostgreSQL server with default settings, so every commit is synced. It listens only on a private socket.
import { execFileSync } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const DEBIAN_VERSIONS = '/usr/lib/postgresql';

function psql(database: string, ...options: string[]): string {
  return execFileSync('psql', ['-qAtX', '-v', 'ON_ERROR_STOP=1', '-d', database, ...options], { encoding: 'utf8' });
}

/** Starts the server with its data below `parent`, and points this process's children at it. It stops at exit. */
export function startPostgres(parent: string): void {
  if (!existsSync(DEBIAN_VERSIONS)) throw new Error('PostgreSQL is missing. Run: sh deploy/bootstrap bench');
  const version = Math.max(...readdirSync(DEBIAN_VERSIONS).map(Number));
  const data = mkdtempSync(join(parent, 'postgres.')),
    socket = mkdtempSync(join(tmpdir(), 'postgres.'));
  Object.assign(process.env, {
    PATH: `${DEBIAN_VERSIONS}/${version}/bin:${process.env.PATH}`,
    PGDATA: data,
    PGHOST: socket,
    PGPORT: '5432',
    PGUSER: 'postgres',
    PGDATABASE: 'bench',
  });
  // PostgreSQL refuses to run as root.
  const id = (flag: string): number =>
    Number(execFileSync('id', process.getuid?.() === 0 ? [flag, 'postgres'] : [flag]));
  const owner = { uid: id('-u'), gid: id('-g') };
  const control = (...options: string[]): Buffer => execFileSync('pg_ctl', options, { ...owner, cwd: socket });
  process.on('exit', () => {
    if (existsSync(join(data, 'postmaster.pid'))) control('stop', '-m', 'immediate');
    for (const directory of [data, socket]) rmSync(directory, { recursive: true });
  });
  for (const directory of [data, socket]) chownSync(directory, owner.uid, owner.gid);
  control('initdb', '-o', '-U postgres -A trust -E UTF8 --locale=C.UTF-8');
  control('start', '-l', join(data, 'log'), '-o', `-h '' -k '${socket}'`);
  psql('postgres', '-c', 'create database seed');
  psql('seed', '-f', 'schema.sql', '-f', 'save.sql');
}

/** Runs `work` on a fresh copy of the seed, and checks that each Save was stored whole and once. */
export async function withDatabase<T>(work: () => Promise<T>): Promise<T> {
  psql('postgres', '-c', 'create database bench template seed strategy file_copy');
  const result = await work(),
    broken = psql('bench', '-f', 'check.sql');
  if (broken !== '') throw new Error(`PostgreSQL's rows do not add up:\n${broken}`);
  // Dropping it also keeps its autovacuum and checkpoints out of the next measurement.
  psql('postgres', '-c', 'drop database bench with (force)');
  return result;
}
