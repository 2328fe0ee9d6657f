// Input that has not been sent yet. It is kept in this browser, for this person, so that a reload does not lose it.
import { useMemo } from 'preact/hooks';
import { useProject } from '../context';
import { useRedraw, useWindowEvent } from './hooks';

/** Like `useState`, with one value for each `name` in the project. Setting `undefined` forgets it. */
export function useUnsent<T>(name: string): [T | undefined, (value: T | undefined) => void] {
  const { client, project } = useProject().api;
  const key = `unsent ${project} ${name}`;
  const redraw = useRedraw();
  const state = useMemo((): { value?: T; isOnlyInMemory?: boolean } => {
    try {
      return { value: JSON.parse(client.personalStore.get(key) ?? 'null') ?? undefined };
    } catch {
      return {};
    }
  }, [key]);
  useWindowEvent('beforeunload', (event) => state.isOnlyInMemory && event.preventDefault());

  function set(value: T | undefined) {
    state.value = value;
    try {
      if (value === undefined) client.personalStore.remove(key);
      else client.personalStore.set(key, JSON.stringify(value));
      state.isOnlyInMemory = false;
    } catch {
      state.isOnlyInMemory = true;
    }
    redraw();
  }
  return [state.value, set];
}
