import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Events, Notices, Wire, type Hint } from '#client';
import { problem, Script } from './support/script.js';
import { FakeTimers } from './support/time.js';

const refetch = 'event: refetch\ndata: {}\n\n',
  options = { baseUrl: 'https://review.test', token: () => 'token' };

/** Sends the text byte by byte, then stays silent until aborted. */
const trickle = (text: string, signal: AbortSignal) =>
  new Response(
    new ReadableStream({
      start(stream) {
        for (const byte of new TextEncoder().encode(text)) stream.enqueue(Uint8Array.of(byte));
        signal.addEventListener('abort', () => stream.error(new Error('aborted')));
      },
    }),
  );

test('a silent stream is reopened, a cut event is dropped, and a final refusal ends the watch', async () => {
  const timers = new FakeTimers(),
    hints: Hint[] = [],
    script = new Script('lost', problem('NotFound', 404));
  const streams = [`${refetch}:\n\nevent: presence\ndata: {"others":2}\n\nevent: inbox\nda`, refetch];
  const send: typeof fetch = (url, init) =>
    streams.length > 0 ? Promise.resolve(trickle(streams.shift()!, init!.signal!)) : script.fetch(url, init);
  const ended = new Events(new Wire({ ...options, fetch: send, timers })).watch('p', (hint) => hints.push(hint), {
    signal: new AbortController().signal,
  });
  await timers.advance(200_000);
  assert.equal((await ended)?.outcome, 'NotFound');
  assert.deepEqual(
    [hints, timers.pending],
    [[{ kind: 'refetch' }, { kind: 'presence', others: 2 }, { kind: 'refetch' }], 0],
  );
});

test('marking notices and setting the mail preference use their routes', async () => {
  const script = new Script({ status: 200, body: {} }, { status: 200, body: {} }),
    notices = new Notices(new Wire({ ...options, fetch: script.fetch }));
  assert.deepEqual(
    [(await notices.markRead('p', ['n'])).kind, (await notices.setMail(true)).kind],
    ['success', 'success'],
  );
  assert.deepEqual(
    script.asked.map(({ method, path }) => `${method} ${path}`),
    ['POST /v1/projects/p/inbox/read', 'PUT /v1/me/mail'],
  );
});
