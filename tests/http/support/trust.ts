// The programs under test, on a system that trusts a certificate of the test's own.
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { TestContext } from 'node:test';

const SYSTEM = '/etc/ssl/certs';

export const withoutNamespaces =
  spawnSync('unshare', ['-rm', 'mount', '--bind', SYSTEM, SYSTEM]).status !== 0 && 'needs mount namespaces';

/** `programs` is a directory of wrappers. `otherAuthority` is a certificate that has signed nothing. */
export function trustedBySystem(
  context: TestContext,
  certificate: string,
): { programs: string; otherAuthority: string } {
  const programs = mkdtempSync(join(tmpdir(), 'evidenced-trust-')),
    certs = join(programs, 'certs'),
    otherAuthority = join(programs, 'other.pem');
  context.after(() => rmSync(programs, { recursive: true }));
  mkdirSync(certs);
  const hash = execFileSync('openssl', ['x509', '-hash', '-noout', '-in', certificate], { encoding: 'utf8' }).trim();
  for (const name of ['ca-certificates.crt', `${hash}.0`]) copyFileSync(certificate, join(certs, name));
  execFileSync(
    'openssl',
    [
      'req',
      '-x509',
      '-newkey',
      'ed25519',
      '-nodes',
      '-subj',
      '/CN=other',
      '-out',
      otherAuthority,
      '-keyout',
      join(programs, 'other.key'),
    ],
    { stdio: 'ignore' },
  );
  for (const name of ['evidenced', 'evidencectl']) {
    const program = resolve(process.env['EVIDENCED_BIN'] ?? 'build/test', name);
    writeFileSync(
      join(programs, name),
      `#!/bin/sh\nexec unshare -rm sh -c 'mount --bind "$0" ${SYSTEM} && exec "$@"' '${certs}' '${program}' "$@"\n`,
      { mode: 0o755 },
    );
  }
  return { programs, otherAuthority };
}
