// Input that has not been sent yet. It is kept in this browser, for this person, so that a reload does not lose it.
import { useMemo } from 'preact/hooks';
import { useProject } from '../api/context';
import { EditCopy } from '../api/edit-copy';
import { useRedraw } from './hooks';

/** Like `useState`, with one value for each `name` in the project. Setting `undefined` forgets it. */
export function useUnsent<T>(name: string): [T | undefined, (value: T | undefined) => void] {
  const { client, project } = useProject().api;
  const key = `unsent ${project} ${name}`;
  const redraw = useRedraw();
  const copy = useMemo(() => new EditCopy<T>(client.personalStore, key), [key]);
  const state = useMemo((): { value?: T } => ({ value: copy.read() ?? undefined }), [key]);

  function set(value: T | undefined) {
    state.value = value;
    if (value === undefined) copy.remove();
    else copy.write(value);
    redraw();
  }
  return [state.value, set];
}
