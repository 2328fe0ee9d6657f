import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { installed, output, run, without } from './support/tools.js';

const units = join(installed, 'lib/systemd/system');
const service = join(units, 'evidenced.service');
const skip = without('systemd-analyze');

test('systemd understands the units as they are installed', { skip }, () => {
  const { status, stdout, stderr } = run('systemd-analyze', ['verify', '--man=no', service, ...['.socket', '-backup.service', '-backup.timer'].map(name => join(units, `evidenced${name}`))]);
  assert.deepEqual({ status, said: stdout + stderr }, { status: 0, said: '' });
});

test('lock-certificates is installed, and runs', (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-certificates-'));
  t.after(() => rmSync(directory, { recursive: true }));
  output(join(installed, 'share/evidenced/lock-certificates'), [directory, 'a']);
  output('openssl', ['verify', '-CAfile', join(directory, 'ca.crt'), '-verify_hostname', 'a', join(directory, 'a.crt')]);
});

test('the service is exposed to no more than 1.5 of the 10 systemd counts', { skip }, () => {
  const { status, stdout } = run('systemd-analyze', ['security', '--no-pager', '--offline=yes', '--threshold=15', service]);
  assert.equal(status, 0, stdout.split('\n').filter(line => !line.startsWith('✓')).join('\n'));
});
