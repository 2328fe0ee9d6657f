// Somebody who calls: the generated client, and raw requests for what it would never send. Every answer is checked.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { request } from 'node:http';
import createClient, { type Client } from 'openapi-fetch';
import type { components, paths } from '#api';
import { checkAnswer, operationOf, sentFits, type Answer, type Problem } from './contract.js';
import type { Daemon } from './daemon.js';
import { recordedAnswer } from './recording.js';
import { send } from './send.js';

export type Schemas = components['schemas'];
export type Reply = Answer & { json: any; problem: Problem };

type Raw = { key?: string | null; body?: unknown; text?: string | Uint8Array; headers?: Record<string, string>; token?: string | null };

export const newKey = () => randomUUID();

export class Caller {
  readonly id = randomUUID();
  readonly token: string;
  readonly api: Client<paths>;
  #daemon: Daemon;

  constructor(daemon: Daemon, scope = '') {
    this.#daemon = daemon;
    this.token = daemon.token(this.id, scope);
    // The address is looked up at each call: after a restart it is another.
    this.api = createClient<paths>({ baseUrl: 'http://daemon', fetch: request => this.#fetch(request) });
  }

  /** From now on they ask another daemon on the same records. */
  moveTo(daemon: Daemon): void {
    this.#daemon = daemon;
  }

  async #fetch(request: Request): Promise<Response> {
    const url = new URL(request.url);
    const sent = request.body === null ? '' : await request.text();
    const text = sent === '' ? undefined : sent;
    const operation = operationOf(request.method, url.pathname);
    if (operation !== undefined) assert.ok(sentFits(operation, request.headers, text), `the client sent what is not described: ${text?.slice(0, 500)}`);
    request.headers.set('Authorization', `Bearer ${this.token}`);
    const answer = await send(this.#daemon.api + url.pathname + url.search, request.method, Object.fromEntries(request.headers), text);
    if (!this.#daemon.released) checkAnswer(operation, answer);
    return new Response(answer.status === 304 ? null : answer.text, { status: answer.status, headers: answer.headers });
  }

  /** Send anything. `key`: null for none, a new one unless given; `body` is made JSON, `text` is sent as it is. */
  async ask(method: string, path: string, raw: Raw = {}): Promise<Reply> {
    const headers: Record<string, string> = {};
    const token = raw.token === undefined ? this.token : raw.token;
    if (token !== null) headers['Authorization'] = `Bearer ${token}`;
    if ((method === 'POST' || method === 'DELETE') && raw.key !== null) headers['Idempotency-Key'] = raw.key ?? newKey();
    const body = raw.text ?? (raw.body === undefined ? undefined : JSON.stringify(raw.body));
    if (body !== undefined) headers['Content-Type'] = 'application/json';
    const answer = await send(this.#daemon.api + path, method, { ...headers, ...raw.headers }, body);
    if (method !== 'HEAD' && method !== 'OPTIONS' && !this.#daemon.released) checkAnswer(operationOf(method, path), answer);
    const json: any = /[/+]json/.test(answer.headers.get('content-type') ?? '') && answer.text !== '' ? JSON.parse(answer.text) : undefined;
    return { ...answer, json, problem: json };
  }

  get(path: string, headers: Record<string, string> = {}): Promise<Reply> {
    return this.ask('GET', path, { headers });
  }

  post(path: string, body: unknown, key: string = newKey()): Promise<Reply> {
    return this.ask('POST', path, { body, key });
  }

  /** POST what begins an operation, and wait for its end: with the same key again while it is under way. A refused one is then read. */
  async finish(path: string, raw: Raw = {}): Promise<Reply> {
    const sent = { ...raw, key: raw.key ?? newKey(), headers: { Prefer: 'wait=30', ...raw.headers } };
    let reply: Reply;
    do reply = await this.ask('POST', path, sent); while (reply.status === 202);
    if (reply.status === 409 && reply.json.operation) return this.get(`${path.split('/', 4).join('/')}/operations/${reply.json.operation.id}`);
    // An import's work ends with the duplicate search that it starts.
    const search = reply.json?.duplicateSearchId && `${path.split('/', 4).join('/')}/operations/${reply.json.duplicateSearchId}`;
    while (search && (await this.get(search, { Prefer: 'wait=30' })).json.status === 'running');
    return reply;
  }

  /** The refusal of a request: its status and outcome are as given. */
  async refused(outcome: string, method: string, path: string, raw: Raw = {}): Promise<Problem> {
    const { problem, text } = await this.ask(method, path, raw);
    assert.equal(problem?.outcome, outcome, text);
    return problem;
  }
}

export function ok<T>(result: { data?: T; error?: unknown }): T {
  assert.ok(result.data !== undefined, `refused: ${JSON.stringify(result.error)}`);
  return result.data;
}

/** The operator's request, at the control socket, without a token. */
export async function asOperator(daemon: Daemon, method: string, path: string, body?: unknown): Promise<Reply> {
  const text = body instanceof Uint8Array ? body : JSON.stringify(body) ?? '';
  const type = body instanceof Uint8Array ? 'application/octet-stream' : 'application/json';
  const headers = { ...(method === 'GET' ? {} : { 'Idempotency-Key': newKey() }), ...(body === undefined ? {} : { 'Content-Type': type, 'Content-Length': Buffer.byteLength(text) }) };
  const answer = await recordedAnswer(() => `${method} ${path} by the operator`, () => new Promise((resolve, reject) => {
    const asked = request({ socketPath: daemon.control, method, path, headers, agent: false }, response => {
      let answered = '';
      response.setEncoding('utf8').on('data', piece => { answered += piece; }).on('end', () => {
        const named = Object.entries(response.headers).map(([name, value]) => [name, String(value)] as [string, string]);
        resolve({ status: response.statusCode!, headers: new Headers(named), text: answered });
      });
    });
    asked.on('error', reject).end(text);
  }));
  if (!daemon.released) checkAnswer(operationOf(method, path), answer);
  const json: any = answer.text === '' ? undefined : JSON.parse(answer.text);
  return { ...answer, json, problem: json };
}
