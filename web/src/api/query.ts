// Reads, through TanStack Query.
import type { Schemas } from '@evidenced/client';
import {
  hashKey,
  keepPreviousData,
  QueryCache,
  QueryClient,
  useQuery,
  type Query as CachedQuery,
} from '@tanstack/preact-query';
import { useContext } from 'preact/hooks';
import { overviewAfterVote, progressAfterVote } from '../rules/todo';
import { doubtMembership, setSignedOut } from './access';
import { ProjectContext, useProject } from './context';
import { problemOf } from './failure';
import type { Ids, Query, Readable } from './project-api';

export type Loading<T> = { value?: T; error?: unknown; reload: () => Promise<void> };

/** Only the service's own problems count. A proxy's 401 or 404 has no outcome. */
function noteLostAccess(error: Error, [project]: readonly unknown[]): void {
  if (problemOf(error, 'Unauthenticated')) setSignedOut(error);
  else if (problemOf(error, 'NotFound') && typeof project === 'string') doubtMembership(project);
}

export const queryClient = new QueryClient({
  queryCache: new QueryCache({ onError: (error, { queryKey }) => noteLostAccess(error, queryKey) }),
  defaultOptions: {
    queries: {
      // The API client retries by itself.
      retry: false,
      networkMode: 'always',
      // An editor sends the version that it shows, so its data must not be old.
      gcTime: 0,
      refetchOnWindowFocus: false,
    },
  },
});

export type ReadOptions = {
  /** Defaults to the project around the component. */
  project?: string;
  refetchInterval?: number;
  gcTime?: number;
  staleTime?: number;
  enabled?: boolean;
  /** `isSnapshot`: a long read that a command does not start again. */
  meta?: { isSnapshot?: boolean };
};

/** Responses that were requested before their page could ask, by the hash of its query's key. Each is used once. */
const earlyReads = new Map<string, Promise<unknown>>();

const EARLY_READ_MS = 3000;

/** Gives `response` to the first fetch of the query `key` in `project`, unless it fails, gets old or a command comes first. */
export function readEarly(project: string, key: unknown[], response: Promise<unknown>): void {
  const hash = hashKey([project, ...key]);
  const drop = () => earlyReads.delete(hash);
  earlyReads.set(hash, response);
  response.then(() => setTimeout(drop, EARLY_READ_MS), drop);
}

/** `readEarly` for a request that waited for another, so that the page may have sent it meanwhile. */
export function readEarlyUnlessAsked(project: string, key: unknown[], read: () => Promise<unknown>): void {
  const { status = 'pending', fetchStatus = 'idle' } = queryClient.getQueryState([project, ...key]) ?? {};
  if (status === 'pending' && fetchStatus === 'idle') readEarly(project, key, read());
}

function takeEarlyRead<T>(queryKey: readonly unknown[]): Promise<T> | undefined {
  const response = earlyReads.get(hashKey(queryKey));
  earlyReads.delete(hashKey(queryKey));
  return response as Promise<T> | undefined;
}

/** For a read of several requests, which `key` names within the project. The previous value stays while a new key loads. */
export function useRead<T>(
  key: unknown[],
  read: (signal: AbortSignal) => Promise<T>,
  options?: ReadOptions & { initialData?: NoInfer<T> },
): Loading<T> {
  const project = useContext(ProjectContext)?.api.project;
  const { data, error, refetch } = useQuery<T>({
    queryKey: [options?.project ?? project, ...key],
    queryFn: ({ queryKey, signal }) => takeEarlyRead<T>(queryKey) ?? read(signal),
    placeholderData: keepPreviousData,
    ...options,
  });
  return { value: data, error, reload: async () => void (await refetch()) };
}

export const keyOfGet = <P extends Readable>(path: P, ids: Ids<P>, query?: Query<P>) => [path, ids, query];

export function useGet<P extends Readable>(path: P, ids: Ids<P>, query?: Query<P>, options?: ReadOptions) {
  const { api } = useProject();
  return useRead(keyOfGet(path, ids, query), () => api.get(path, ids, query), options);
}

/** Every item of a list that is known to be short. */
export function useAll<P extends Readable>(path: P, ids: Ids<P>, query?: Query<P>, options?: ReadOptions) {
  const { api } = useProject();
  return useRead([path, ids, query, 'all'], () => api.all(path, ids, query), options);
}

async function refresh(matches: (key: readonly unknown[]) => boolean): Promise<void> {
  const predicate = ({ queryKey, meta }: CachedQuery) => matches(queryKey) && !meta?.['isSnapshot'];
  earlyReads.clear();
  // Invalidating alone would keep a first fetch that began before the command.
  await queryClient.cancelQueries({ predicate: (query) => predicate(query) && query.state.data === undefined });
  await queryClient.invalidateQueries({ predicate });
}

/** Fetches the visible reads again: those of `project`, or else all. Never rejects. */
export const refreshReads = (project?: string) => refresh(([owner]) => !project || owner === project);

export const forgetReads = (matches: (key: readonly unknown[]) => boolean): void =>
  queryClient.removeQueries({ predicate: ({ queryKey }) => matches(queryKey) });

/** The key of the overview behind the menu's badges. */
export const LATEST_OVERVIEW = 'latest overview';
/** The key of a model's open differences. The pages of its run keep the count current. */
export const OPEN_DIFFERENCES = 'open differences';

const PROGRESS = '/stages/{stage}/progress';
const AFTER_VOTE: unknown[] = [PROGRESS, LATEST_OVERVIEW, '/stages/{stage}/votes'];

/** Votes come quickly, so they refresh little. With outdated criteria, all that follow would be refused. */
export const refreshAfterVote = (withCriteria: boolean) =>
  refresh(([, path]) => AFTER_VOTE.includes(path) || (withCriteria && path === '/profiles/{profile}'));

const RECOUNT_MS = 30_000;
let firstCountedAt: number | undefined;

/** Counts a first vote on a study without a request. The next read brings what else it changed, such as a conflict. */
export function countVote(project: string, stage: string): void {
  const todo = queryClient.getQueryData<Schemas['Overview']>([project, LATEST_OVERVIEW])?.todo;
  const isCounted = todo?.some(({ kind, stageId }) => kind === 'votes' && stageId === stage);
  // Setting a query's data restarts its interval, so steady voting would put off the next read for ever.
  firstCountedAt ??= Date.now();
  if (!isCounted || Date.now() - firstCountedAt > RECOUNT_MS) {
    firstCountedAt = undefined;
    return void refreshAfterVote(false);
  }
  queryClient.setQueriesData<Schemas['StageProgress']>(
    { queryKey: [project, PROGRESS, { stage }] },
    (progress) => progress && progressAfterVote(progress),
  );
  queryClient.setQueryData<Schemas['Overview']>(
    [project, LATEST_OVERVIEW],
    (overview) => overview && overviewAfterVote(overview, stage),
  );
}
