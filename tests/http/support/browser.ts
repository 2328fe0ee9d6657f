// A browser without a page: it has an origin and a cookie, and signs in through the daemon's links.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { asOperator, type Reply } from './caller.js';
import { checkAnswer, operationOf } from './contract.js';
import type { Daemon } from './daemon.js';
import { recordedAnswer } from './recording.js';
import { body } from './screening.js';

export const ORIGIN = 'https://reviews.test';
export const secretOf = (link: string) => link.split('/').at(-1)!;
export const operatorLink = async (daemon: Daemon, request: object = {}): Promise<string> =>
  secretOf((await body(asOperator(daemon, 'POST', '/v1/operator/sign-in-links', request))).url);

export class Browser {
  cookie = '';
  token = '';
  id = '';

  constructor(public daemon: Daemon) {}

  /** With the cookie, and the token once there is one. */
  async ask(method: string, path: string, sent?: object, headers: Record<string, string | null> = {}): Promise<Reply> {
    const all = {
      Origin: ORIGIN,
      Cookie: `theme=dark; ${this.cookie}`,
      Authorization: this.token ? `Bearer ${this.token}` : null,
      'Content-Type': sent ? 'application/json' : null,
      'Idempotency-Key': randomUUID(),
      ...headers,
    };
    const answer = await recordedAnswer(
      () => `${method} ${path} by a browser`,
      async () => {
        const response = await fetch(this.daemon.api + path, {
          method,
          body: sent ? JSON.stringify(sent) : null,
          headers: Object.entries(all).filter((entry): entry is [string, string] => entry[1] !== null),
        });
        return { status: response.status, headers: response.headers, text: await response.text() };
      },
    );
    const json = JSON.parse(answer.text);
    checkAnswer(operationOf(method, path), answer);
    this.cookie = answer.headers.get('set-cookie')?.split(';')[0] ?? this.cookie;
    return { ...answer, json, problem: json };
  }

  useLink(secret: string): Promise<Reply> {
    return this.ask('POST', '/v1/sign-in', { secret, device: 'Firefox on Linux' });
  }

  async fetchToken(): Promise<Reply> {
    const reply = await this.ask('POST', '/v1/sign-in/token');
    if (reply.status === 200) ({ token: this.token, investigatorId: this.id } = reply.json);
    return reply;
  }

  static async signedIn(daemon: Daemon, secret: string): Promise<Browser> {
    const browser = new Browser(daemon),
      { investigatorId } = await body(browser.useLink(secret));
    assert.equal((await body(browser.fetchToken())).investigatorId, investigatorId);
    return browser;
  }

  async deviceLink(): Promise<string> {
    return secretOf((await body(this.ask('POST', '/v1/me/sign-in/links'))).url);
  }
}
