// The router's location. Path and query both live in the URL's fragment, so the daemon serves a single page.
import { useSyncExternalStore } from 'preact/compat';
import { useSearchParams } from 'wouter-preact';

function subscribe(onChange: () => void): () => void {
  addEventListener('hashchange', onChange);
  return () => removeEventListener('hashchange', onChange);
}

function useFragment(): { path: string; search: string } {
  const [path, ...search] = useSyncExternalStore(subscribe, () => location.hash.slice(1)).split('?');
  return { path: path || '/', search: search.join('?') };
}

function navigate(to: string, options?: { replace?: boolean }): void {
  location[options?.replace ? 'replace' : 'assign'](`#${to}`);
}

export const useFragmentPath = (): [string, typeof navigate] => [useFragment().path, navigate];
export const useFragmentSearch = (): string => useFragment().search;

type QueryState = Record<string, string | undefined>;

/** Page state that survives Back and a reload, such as a filter. An empty value removes its parameter. */
export function useQueryState(): [QueryState, (changes: QueryState) => void] {
  const [parameters, setParameters] = useSearchParams();
  const state = Object.fromEntries(parameters);
  return [
    state,
    (changes) => {
      const kept = Object.entries({ ...state, ...changes }).filter((entry): entry is [string, string] => !!entry[1]);
      setParameters(kept, { replace: true });
    },
  ];
}
