import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useGet, useRead, type Loading } from '../../api/query';

/** A busy project is checked again each time. */
const REFRESH_MS = 60_000;

/** As a download, which has no time limit. */
const readComplete = async (api: ProjectApi): Promise<Schemas['Overview']> =>
  JSON.parse(await (await api.file('/overview', {}, { complete: true })).text());

/** The quick overview at once. If that is partial, the complete one replaces it when it arrives. */
export function useOverview(): Loading<Schemas['Overview']> {
  const { api } = useProject();
  const quick = useGet('/overview', {}, undefined, { refetchInterval: REFRESH_MS });
  const isPartial = quick.value?.complete === false;
  const basis = JSON.stringify(quick.value);
  const complete = useRead(['complete overview', basis], async () => ({ basis, overview: await readComplete(api) }), {
    enabled: isPartial,
    refetchInterval: REFRESH_MS,
    meta: { isSnapshot: true },
  });
  if (!isPartial || quick.error) return quick;
  // The value of an earlier key stays while the next loads, and may call a step done that no longer is.
  const isCurrent = complete.value?.basis === basis && !complete.error;
  return { ...complete, value: isCurrent ? complete.value?.overview : quick.value };
}
