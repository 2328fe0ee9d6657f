// Requests without the contract checks of the tests' caller, which would cost more than the daemon's work.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Agent, request, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import type { Daemon } from '../../http/support/daemon.js';

const agent = new Agent({ keepAlive: true, timeout: 5000 });
const TRIES = 3000;

export class Client {
  readonly token: string;
  retries = 0;

  constructor(
    readonly daemon: Daemon,
    readonly id: string = randomUUID(),
    issuer: Daemon = daemon,
  ) {
    this.token = issuer.token(id, 'evidenced:create-project');
  }

  get(path: string): Promise<Buffer> {
    return this.#send('GET', path, {});
  }

  async read<View>(path: string): Promise<View> {
    return JSON.parse((await this.get(path)).toString()) as View;
  }

  /** Also waits for the operation that the command starts. */
  async post<Receipt = { id: string }>(path: string, body: object): Promise<Receipt> {
    const headers = { 'Idempotency-Key': randomUUID(), 'Content-Type': 'application/json', Prefer: 'wait=30' };
    return JSON.parse((await this.#send('POST', path, headers, JSON.stringify(body))).toString()) as Receipt;
  }

  async upload<Receipt = { id: string }>(path: string, file: string, type = 'application/octet-stream') {
    const headers = { 'Idempotency-Key': randomUUID(), 'Content-Type': type, Prefer: 'wait=30' };
    return JSON.parse((await this.#send('POST', path, headers, file)).toString()) as Receipt;
  }

  /** Any other request. Returns its JSON. */
  async send<Receipt>(method: string, path: string, headers: Record<string, string>, body?: object): Promise<Receipt> {
    const all = { ...(body && { 'Content-Type': 'application/json' }), ...headers };
    return JSON.parse((await this.#send(method, path, all, JSON.stringify(body))).toString()) as Receipt;
  }

  async #send(method: string, path: string, headers: Record<string, string>, body?: string): Promise<Buffer> {
    const options = { method, agent, headers: { ...headers, Authorization: `Bearer ${this.token}` } };
    for (let tries = 1; ; tries++) {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request(this.daemon.api + path, options, resolve)
          .on('error', reject)
          .end(body);
      });
      const bytes = await buffer(response);
      if (response.statusCode === 200) return bytes;
      const mayRetry = response.statusCode === 202 || response.headers['retry-after'] !== undefined;
      assert.ok(mayRetry && tries < TRIES, `${method} ${path}: ${bytes.toString()}`);
      this.retries++;
      await setTimeout(100);
    }
  }
}
