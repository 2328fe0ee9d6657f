// docker-compose, against a Podman service on a socket of its own.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const HANG_MS = 120_000;

export const directory = mkdtempSync(join(tmpdir(), 'evidenced-container-'));
const socket = join(directory, 'podman.sock');
const service = spawn('podman', ['system', 'service', '--time=0', `unix://${socket}`], { stdio: 'ignore' });
service.unref();
process.on('exit', () => {
  service.kill();
  rmSync(directory, { recursive: true, force: true });
});

export async function until(what: string, holds: () => boolean): Promise<void> {
  const deadline = Date.now() + HANG_MS;
  while (!holds()) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`);
    await setTimeout(100);
  }
}

await until('the Podman service', () => existsSync(socket));

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export const podman = (words: string[], input = '') =>
  execFileSync('podman', words, { input, encoding: 'utf8', stdio: 'pipe' }).trim();

// Podman mounts these writable in a read-only container. Docker does not.
const likeDocker = join(directory, 'like-docker.yaml');
writeFileSync(likeDocker, 'services: { evidenced: { tmpfs: ["/tmp:ro", "/var/tmp:ro"] } }');

/** The service `evidenced` of a Compose file, in a project whose name no real one has. */
export class Project {
  readonly name: string;
  readonly url: string;
  readonly #options: string[];
  readonly #env: NodeJS.ProcessEnv;

  constructor(options: string[], port: number) {
    this.name = `evidenced-check-${process.pid}-${port}`;
    this.url = `http://127.0.0.1:${port}`;
    this.#options = [...options, '-f', likeDocker];
    this.#env = {
      ...process.env,
      DOCKER_HOST: `unix://${socket}`,
      DOCKER_CONFIG: directory,
      DOCKER_BUILDKIT: '0', // Podman builds with Buildah
      COMPOSE_PROJECT_NAME: this.name,
      PORT: String(port),
    };
  }

  get container(): string {
    return `${this.name}-evidenced-1`;
  }

  compose(...words: string[]): void {
    const settings = { env: this.#env, stdio: 'pipe', timeout: HANG_MS } as const;
    execFileSync(process.env['DOCKER_COMPOSE']!, [...this.#options, ...words], settings);
  }

  /** In the foreground, as in a terminal. */
  attach(words: string[]) {
    return spawn(process.env['DOCKER_COMPOSE']!, [...this.#options, ...words], { env: this.#env });
  }

  inspect(): any {
    return JSON.parse(podman(['inspect', this.container]))[0];
  }

  /** Runs a shell command in the container. */
  run(command: string, input = ''): string {
    return podman(['exec', '-i', this.container, 'sh', '-ec', command], input);
  }
}
