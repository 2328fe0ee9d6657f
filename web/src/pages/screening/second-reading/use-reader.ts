// The state of reading in this tab, which ends when its page is left.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import type { Instructions } from '../../../rules/model-reading';
import { onAbort } from '../../../ui/hooks';
import { testConnection, type Asking, type Endpoint } from './ask-model';
import { readRun } from './read-run';

/** By member and origin. Only in this tab's memory. */
const endpoints = new Map<string, Endpoint>();

export type Reader = ReturnType<typeof useReader>;

export function useReader() {
  const { api, me } = useProject();
  const [progress, setProgress] = useState<number>();
  const [isWaiting, setWaiting] = useState(false);
  const [error, setError] = useState<unknown>();
  const controller = useRef<AbortController | undefined>(undefined);
  const stop = () => controller.current?.abort();
  useLayoutEffect(() => stop, []);

  function askingOf(endpoint: Endpoint, instructions: Instructions): Asking {
    const { signal } = (controller.current = new AbortController());
    async function pause(ms: number) {
      setWaiting(true);
      await new Promise<void>((resolve) => {
        setTimeout(resolve, ms);
        onAbort(signal, () => resolve());
      });
      setWaiting(false);
    }
    return { endpoint, instructions, signal, pause };
  }

  /** Asks about an invented record, because the manuscript would report a run that a typing error began. */
  async function connect(endpoint: Endpoint, instructions: Instructions, hasBegun = true): Promise<Instructions> {
    setError(undefined);
    if (!/^[ -~]*$/.test(endpoint.key)) throw new Error('This key has characters that no key has. Copy it again.');
    const accepted = await testConnection(askingOf(endpoint, instructions), hasBegun);
    endpoints.set(me + endpoint.origin, accepted.endpoint);
    return accepted.instructions;
  }

  /** `after` shows the result. Never rejects. */
  async function read(
    run: Instructions & Pick<Schemas['ModelRunView'], 'id' | 'origin'>,
    most: number,
    after: () => unknown,
  ) {
    setError(undefined);
    setProgress(0);
    const asking = askingOf(endpoints.get(me + run.origin)!, run);
    const onRead = () => setProgress((count = 0) => count + 1);
    await readRun({ api, run: run.id, asking, most, onRead }).catch((failure: unknown) => {
      endpoints.delete(me + run.origin); // so that the key can be corrected
      setError(failure);
    });
    await after();
    setProgress(undefined);
  }

  return {
    progress,
    isWaiting,
    error,
    connect,
    read,
    stop,
    isConnected: (origin: string) => endpoints.has(me + origin),
  };
}
