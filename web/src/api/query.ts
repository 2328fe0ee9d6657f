// Reads, through TanStack Query.
import { keepPreviousData, QueryClient, useQuery } from '@tanstack/preact-query';
import { useContext } from 'preact/hooks';
import { ProjectContext } from './context';

export type Loading<T> = { value?: T; error?: unknown; reload: () => Promise<void> };

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      // The API client retries by itself.
      retry: false,
      networkMode: 'always',
      // An editor sends the version that it shows, so its data must not be old or change under it.
      gcTime: 0,
      refetchOnWindowFocus: false,
    },
  },
});

type Options = { refetchInterval?: number; gcTime?: number; enabled?: boolean };

/** `key` names what `read` returns within the current project. The previous value stays while a new key loads. */
export function useRead<T>(key: unknown[], read: (signal: AbortSignal) => Promise<T>, options?: Options): Loading<T> {
  const project = useContext(ProjectContext)?.api.project;
  const { data, error, refetch } = useQuery<T>({
    queryKey: [project, ...key],
    queryFn: ({ signal }) => read(signal),
    placeholderData: keepPreviousData,
    ...options,
  });
  return { value: data, error, reload: async () => void (await refetch()) };
}
