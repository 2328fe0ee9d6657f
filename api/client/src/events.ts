// The event stream: hints that say what to read again. Every connection starts with `refetch`, which covers any gap.
import { pause } from './environment.js';
import type { AnyProblem } from './types.js';
import { answerOf, pathOf, type Wire } from './wire.js';

export type Hint = { kind: 'refetch' | 'inbox' | 'session' } | { kind: 'presence'; others: number } | { kind: 'operation'; operationId: string };
export type WatchOptions = { study?: string; signal: AbortSignal };

const SILENCE_MS = 60_000, FIRST_RETRY_MS = 1000, LONGEST_RETRY_MS = 30_000;

function hintOf(event: string): Hint | null {
  const kind = /^event: (.*)$/m.exec(event)?.[1], data = /^data: (.*)$/m.exec(event)?.[1];
  return kind === undefined || data === undefined ? null : { ...JSON.parse(data) as object, kind } as Hint;
}

export class Events {
  readonly #wire: Wire;

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  /** Passes hints on, reconnecting as needed. Resolves with null once aborted, or with a problem that retrying cannot fix. */
  async watch(project: string, onHint: (hint: Hint) => void, { study, signal }: WatchOptions): Promise<AnyProblem | null> {
    const path = pathOf('/v1/projects/{project}/events', { project }, { study });
    for (let retryMs = FIRST_RETRY_MS; !signal.aborted; retryMs = Math.min(2 * retryMs, LONGEST_RETRY_MS)) {
      for await (const received of this.#connect(path, signal)) {
        if ('problem' in received) return received.problem;
        retryMs = FIRST_RETRY_MS;
        onHint(received);
      }
      await pause(this.#wire.timers, retryMs * (0.5 + Math.random() / 2), signal);
    }
    return null;
  }

  async *#connect(path: string, signal: AbortSignal): AsyncGenerator<Hint | { problem: AnyProblem }> {
    const connection = new AbortController(), close = () => connection.abort(), decoder = new TextDecoder();
    let cancelTimeout = this.#wire.timers.after(SILENCE_MS, close);
    signal.addEventListener('abort', close);
    try {
      const response = await this.#wire.open({ method: 'GET', path }, connection.signal);
      if (!response.ok || response.body === null) {
        const { problem } = await answerOf(response);
        if (problem !== null && !problem.retryable) yield { problem };
        return;
      }
      const reader = response.body.getReader();
      for (let rest = '', chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
        cancelTimeout();
        cancelTimeout = this.#wire.timers.after(SILENCE_MS, close);
        const events = (rest + decoder.decode(chunk.value, { stream: true })).split('\n\n');
        rest = events.pop() ?? '';
        yield* events.flatMap(event => hintOf(event) ?? []);
      }
    } catch {
      // A broken connection is a gap: the caller reconnects.
    } finally {
      cancelTimeout();
      signal.removeEventListener('abort', close);
      close();
    }
  }
}
