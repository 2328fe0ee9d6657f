// One HTTP exchange. fetch takes several times the CPU, most of it for streams and promises that the test runner tracks.
import { Agent, request, type IncomingMessage } from 'node:http';
import type { Answer } from './contract.js';
import { recordedAnswer } from './recording.js';

const agent = new Agent({ keepAlive: true });
const decoder = new TextDecoder();
let lastWriteMs = 0;

/** Commands of one millisecond have no order unless one reads the other's records. No person is that fast, but a test is. */
function leaveMillisecondOfLastWrite(): void {
  while (Date.now() === lastWriteMs);
}

function headersOf({ rawHeaders }: IncomingMessage): Headers {
  const headers = new Headers();
  for (let at = 0; at < rawHeaders.length; at += 2) headers.append(rawHeaders[at]!, rawHeaders[at + 1]!);
  return headers;
}

/** A connection that fails or breaks off gives a TypeError, as with fetch. Of an event stream, the result has the first event. */
export function send(
  url: string,
  method: string,
  headers: Record<string, string>,
  body?: string | Uint8Array,
): Promise<Answer> {
  const what = () => `${method} ${url.replace(/^\w+:\/\/[^/]*/, '')} by ${subjectOf(headers)}`;
  return recordedAnswer(what, () => exchange(url, method, headers, body));
}

function subjectOf(headers: Record<string, string>): string {
  const claims = new Headers(headers).get('authorization')?.split('.')[1];
  return claims === undefined ? 'anybody' : JSON.parse(Buffer.from(claims, 'base64url').toString()).sub;
}

function exchange(
  url: string,
  method: string,
  headers: Record<string, string>,
  body?: string | Uint8Array,
): Promise<Answer> {
  const isWrite = method === 'POST' || method === 'DELETE';
  if (isWrite) leaveMillisecondOfLastWrite();
  return new Promise((resolve, reject) => {
    const fail = (cause: Error) => reject(new TypeError(`${method} failed: ${cause.message}`, { cause }));
    const length = body === undefined ? {} : { 'Content-Length': Buffer.byteLength(body) };
    const sent = request(url, { method, headers: { ...length, ...headers }, agent }, (response) => {
      if (isWrite && response.statusCode! < 400) lastWriteMs = Date.now();
      const pieces: Buffer[] = [];
      const finish = () =>
        resolve({
          status: response.statusCode!,
          headers: headersOf(response),
          text: decoder.decode(Buffer.concat(pieces)),
        });
      response.on('error', fail).on('end', finish);
      response.on('data', (piece) => {
        pieces.push(piece);
        if (response.headers['content-type'] !== 'text/event-stream') return;
        finish();
        response.destroy();
      });
    });
    sent.on('error', fail).end(body);
  });
}
