import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Loading } from '../api/query';

export type { Loading };

/**
 * For what a page holds, such as a claim or a draft; plain reads use `useRead`. Loads on mount and when `keys` change.
 * `signal` aborts when the load is superseded or the component unmounts.
 */
export function useLoad<T>(load: (signal: AbortSignal) => Promise<T>, keys: unknown[] = []): Loading<T> {
  const [state, setState] = useState<{ value?: T; error?: unknown }>({});
  const current = useRef<AbortController | undefined>(undefined);
  async function reload() {
    current.current?.abort();
    const { signal } = (current.current = new AbortController());
    const next = await load(signal).then(
      (value) => ({ value }),
      (error: unknown) => ({ error }),
    );
    if (!signal.aborted) setState(next);
  }
  useLayoutEffect(() => {
    void reload();
    return () => current.current?.abort();
  }, keys);
  return { ...state, reload };
}

export function onAbort(signal: AbortSignal, release: () => unknown): void {
  if (signal.aborted) release();
  else signal.addEventListener('abort', release);
}

export type Action = { busy: boolean; error: unknown; run: (work: () => unknown) => Promise<void> };

/** One user action at a time, with its failure. A second click during the first is ignored. */
export function useAction(): Action {
  const [state, setState] = useState({ busy: false, error: null as unknown });
  const running = useRef(false);
  async function run(work: () => unknown) {
    if (running.current) return;
    running.current = true;
    setState({ busy: true, error: null });
    const error = await Promise.resolve()
      .then(work)
      .then(
        () => null,
        (thrown: unknown) => thrown,
      );
    running.current = false;
    setState({ busy: false, error });
  }
  return { ...state, run };
}

const GLANCE_MS = 300;

/** An action on an item that replaces another. It is busy until a person can have seen `item`, which must be defined. */
export function useActionOn(item: unknown): Action {
  const action = useAction();
  const [seen, setSeen] = useState<unknown>();
  useLayoutEffect(() => {
    const timer = setTimeout(() => setSeen(item), GLANCE_MS);
    return () => clearTimeout(timer);
  }, [item]);
  return seen === item ? action : { busy: true, error: null, run: async () => {} };
}

export function useWindowEvent<K extends keyof WindowEventMap>(
  type: K,
  listener: (event: WindowEventMap[K]) => void,
): void {
  useLayoutEffect(() => {
    addEventListener(type, listener);
    return () => removeEventListener(type, listener);
  });
}

const currentPath = () => location.hash.split('?')[0];

/** Navigates only while the component is shown, so a late response cannot replace a page that was opened since. */
export function useNavigate(): (url: string, how?: 'assign' | 'replace') => void {
  const shown = useRef(true);
  // A link changes the address before the component is unmounted.
  const path = currentPath();
  useLayoutEffect(
    () => () => {
      shown.current = false;
    },
    [],
  );
  return (url, how = 'assign') => {
    if (shown.current && currentPath() === path) location[how](url);
  };
}

/** For state that lives outside the component. */
export function useRedraw(): () => void {
  const [, setCount] = useState(0);
  return () => setCount((count) => count + 1);
}
