// A Debian system booted by systemd-nspawn. Its changes stay in memory, and it shares the test's network: a loopback.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { setTimeout } from 'node:timers/promises';

export type Ran = { status: number | null; stdout: string; stderr: string };

/** nspawn leaves these empty control groups below its caller's. */
function removeControlGroups(): void {
  const own = /^0::(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '';
  const groups = ['', '/unified', '/systemd']
    .flatMap((root) => ['payload', 'supervisor'].map((name) => `/sys/fs/cgroup${root}${own}/${name}`))
    .filter(existsSync);
  if (groups.length > 0) spawnSync('find', [...groups, '-depth', '-type', 'd', '-delete']);
}

export class Machine {
  readonly #nspawn = spawn(
    'unshare',
    [
      '--mount',
      'sh',
      '-c',
      'mount -t tmpfs none /run && exec systemd-nspawn "$@"',
      'sh',
      '--boot',
      '--quiet',
      `--directory=${process.env['SYSTEM_ROOT']}`,
      '--volatile=overlay',
      `--bind-ro=${process.env['DIST']}:/src/build/dist`,
      '--register=no',
      '--keep-unit',
      '--link-journal=no',
      '--resolv-conf=off',
      '--console=passive',
    ],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { PATH: process.env['PATH'], SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1' },
    },
  );
  readonly #ended = once(this.#nspawn, 'exit');
  #init = '';

  static async boot(): Promise<Machine> {
    assert.deepEqual(Object.keys(networkInterfaces()), ['lo'], 'run this through make check-package');
    const machine = new Machine(),
      { pid } = machine.#nspawn;
    process.once('exit', () => machine.#nspawn.kill());
    for (;;) {
      await setTimeout(200);
      assert.equal(machine.#nspawn.exitCode, null, 'the container ended');
      machine.#init = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
      // Before systemd runs, the child can still have this machine's root.
      const isBooting = spawnSync('cat', [`/proc/${machine.#init}/comm`], { encoding: 'utf8' }).stdout === 'systemd\n';
      if (isBooting && /^(running|degraded)/.test(machine.run('systemctl is-system-running --wait').stdout))
        return machine;
    }
  }

  /** Runs a script as root. Every question is answered with yes. */
  run(script: string): Ran {
    const { status, stdout, stderr } = spawnSync(
      'nsenter',
      ['--all', '--target', this.#init, 'sh', '-ec', `cd /src\n${script}`],
      {
        encoding: 'utf8',
        input: 'y\n',
        timeout: 300_000,
        env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root', DEBIAN_FRONTEND: 'noninteractive' },
      },
    );
    return { status, stdout, stderr };
  }

  /** What a script prints; it must succeed. */
  output(script: string): string {
    const { status, stdout, stderr } = this.run(script);
    assert.equal(status, 0, `${script}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  async halt(): Promise<void> {
    this.#nspawn.kill();
    await this.#ended;
    removeControlGroups();
  }
}
