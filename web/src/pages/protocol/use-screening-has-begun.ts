import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { hasWork } from '../../rules/stage-setup';

/** Undefined while it loads. */
export function useScreeningHasBegun(): boolean | undefined {
  const { api, stages } = useProject();
  const ids = stages.flatMap(({ id, profileId }) => (profileId ? id : []));
  const { value, error } = useRead(['screening has begun', ids], async () => {
    const all = await Promise.all(ids.map((stage) => api.get('/stages/{stage}/progress', { stage })));
    return all.some(({ screening }) => hasWork({ screening }));
  });
  // The menu has the mark in any case.
  return error ? true : value;
}
