import type { Schemas } from '@evidenced/client';
import { useLayoutEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { queryClient, LATEST_OVERVIEW, useRead, type Loading } from '../../api/query';

/** A busy project is checked again each time. */
const REFRESH_MS = 60_000;

export const QUICK_OVERVIEW = ['quick overview'];
export const readQuickOverview = (api: ProjectApi) => api.get('/overview', {}, { review: true });

/**
 * The overview as it was last read, for the frame and for small notes. Only the frame `reads` it. It never starts the
 * long read, or every change on any page would run the checks again. It has a key of its own, so that a page does not
 * begin with the overview as it was when the last page opened.
 */
export function useLatestOverview({ reads = false } = {}): Loading<Schemas['Overview']> {
  const { api } = useProject();
  return useRead([LATEST_OVERVIEW], () => readQuickOverview(api), {
    enabled: reads,
    staleTime: Infinity,
    refetchInterval: REFRESH_MS,
  });
}

/** As a download, which has no time limit. */
export const readCompleteOverview = async (api: ProjectApi): Promise<Schemas['Overview']> =>
  JSON.parse(await (await api.file('/overview', {}, { complete: true, review: true })).text());

/** Reads the complete overview, and gives it to the menu's badges too. */
export async function recountOverview(api: ProjectApi): Promise<Schemas['Overview']> {
  const overview = await readCompleteOverview(api);
  queryClient.setQueryData([api.project, LATEST_OVERVIEW], overview);
  return overview;
}

/** The read that completes `quick`. Its value names the quick overview that it was read for. */
export function completionOf(api: ProjectApi, quick: Schemas['Overview'] | undefined) {
  const basis = JSON.stringify(quick);
  const read = async () => ({ basis, overview: await readCompleteOverview(api) });
  return { basis, key: ['complete overview', basis], read };
}

/**
 * The quick overview at once. If that is partial, the complete one replaces it when it arrives. That may run the checks
 * on the whole project, so a page that shows only some steps says with `lacksMore` whether the quick one falls short.
 */
export function useOverview(lacksMore = (_quick: Schemas['Overview']) => true): Loading<Schemas['Overview']> {
  const { api } = useProject();
  const quick = useRead(QUICK_OVERVIEW, () => readQuickOverview(api), { refetchInterval: REFRESH_MS });
  const isPartial = quick.value?.complete === false && lacksMore(quick.value);
  const { basis, key, read } = completionOf(api, quick.value);
  const complete = useRead(key, read, { enabled: isPartial, refetchInterval: REFRESH_MS, meta: { isSnapshot: true } });
  const checked = isPartial && complete.value?.basis === basis ? complete.value?.overview : undefined;
  const latest = checked ?? quick.value;
  useLayoutEffect(() => void (latest && queryClient.setQueryData([api.project, LATEST_OVERVIEW], latest)), [latest]);
  if (!isPartial || quick.error) return quick;
  // The value of an earlier key stays while the next loads, and may call a step done that no longer is.
  return { ...complete, value: checked && !complete.error ? checked : quick.value };
}
