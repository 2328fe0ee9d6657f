import { modelOrigins } from '../api/auth';
import { inWorkflowOrder, useProject } from '../api/context';
import { OPEN_DIFFERENCES, useRead } from '../api/query';

/** Those of the run that "Second reading" opens. Counting reads the whole project, so it is done once. */
export function useOpenDifferences(): number | undefined {
  const { api, stages, hasRole } = useProject();
  const stage = inWorkflowOrder(stages).find(({ profileId }) => profileId)?.id;
  async function count() {
    const [newest] = (await api.get('/stages/{stage}/model-runs', { stage: stage! }, { limit: 1 })).items;
    return newest ? (await api.get('/model-runs/{run}', { run: newest.id })).open : 0;
  }
  const enabled = stage !== undefined && modelOrigins().length > 0 && hasRole('admin', 'reconciler');
  return useRead([OPEN_DIFFERENCES], count, { enabled, staleTime: Infinity, meta: { isSnapshot: true } }).value;
}
