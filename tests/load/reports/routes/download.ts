// Reads a route as far as a client must, without keeping a large response.
import { Agent, request, type IncomingMessage, type RequestOptions } from 'node:http';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import type { Daemon } from '../../../http/support/daemon.js';
import type { Client } from '../client.js';

/** A page may be short, or empty, and still have a `next`. A list is followed until it fills a screen. */
const SCREENFUL = 20;
const agent = new Agent({ keepAlive: true, timeout: 5000 });

/** Sends a GET. */
export type Reader = (url: string) => Promise<IncomingMessage>;
export type Download = { requests: number; refusal?: string };

const send = (options: RequestOptions) =>
  new Promise<IncomingMessage>((resolve, reject) =>
    request({ agent, ...options }, resolve)
      .on('error', reject)
      .end(),
  );

export function readerOf({ daemon, token }: Client): Reader {
  const { hostname, port } = new URL(daemon.api);
  return (path) => send({ hostname, port, path, headers: { Authorization: `Bearer ${token}` } });
}

export const operatorOf =
  ({ control }: Daemon): Reader =>
  (path) =>
    send({ socketPath: control, path });

export function proberOf(daemon: Daemon): Reader {
  const { hostname, port } = new URL(daemon.admin);
  return (path) => send({ hostname, port, path });
}

async function refusalOf(response: IncomingMessage): Promise<string> {
  const body = await text(response);
  const isProblem = response.headers['content-type']?.startsWith('application/problem+json');
  return `${response.statusCode} ${isProblem ? (JSON.parse(body) as { detail: string }).detail : body}`;
}

/** Throws if a download breaks off. An event stream has no end, so it is closed once it is open. */
export async function download(reader: Reader, url: string): Promise<Download> {
  let itemCount = 0;
  for (let requests = 1, cursor = ''; ; requests++) {
    const response = await reader(url + cursor);
    if (response.statusCode !== 200) return { requests, refusal: await refusalOf(response) };
    const type = response.headers['content-type'] ?? '';
    if (!type.startsWith('application/json')) {
      if (type.startsWith('text/event-stream')) response.destroy();
      else await finished(response.resume());
      return { requests };
    }
    const { items, next } = JSON.parse(await text(response)) as { items?: unknown[]; next?: unknown };
    itemCount += items?.length ?? SCREENFUL;
    if (typeof next !== 'string' || itemCount >= SCREENFUL) return { requests };
    cursor = `${url.includes('?') ? '&' : '?'}cursor=${encodeURIComponent(next)}`;
  }
}
