import { useInfiniteQuery } from '@tanstack/preact-query';
import { useProject } from '../../api/context';
import { queryOf, type Filters } from '../../components/study/filters';

const PAGE = 100;
const KEPT_MS = 10 * 60_000;
const CATCH_UP_MS = 3000;

/** The pages read so far. They are kept for Back, and then read again. */
export function useStudies(filters: Filters) {
  const { api } = useProject();
  const query = queryOf(filters);
  const list = useInfiniteQuery({
    queryKey: [api.project, 'studies', query],
    queryFn: ({ pageParam }) => api.get('/studies', {}, { ...query, limit: PAGE, cursor: pageParam }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.next,
    gcTime: KEPT_MS,
    refetchInterval: ({ state }) => state.data?.pages.some((page) => page.indexing) && CATCH_UP_MS,
  });
  return {
    key: JSON.stringify([api.project, query]),
    studies: list.data?.pages.flatMap((page) => page.items),
    total: list.data?.pages[0]?.total,
    warnings: list.data?.pages[0]?.warnings ?? [],
    indexing: list.data?.pages.some((page) => page.indexing),
    error: list.error,
    hasMore: list.hasNextPage,
    loadMore: list.hasNextPage && !list.isFetching && !list.error ? () => void list.fetchNextPage() : undefined,
    reload: async () => void (await list.refetch()),
  };
}
