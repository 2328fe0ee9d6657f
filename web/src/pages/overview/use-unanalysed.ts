import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { unanalysedOutcomes } from '../../rules/unanalysed';

/** This reads every study's results, so the Overview enables it last, and only once the work on the studies is done. */
export function useUnanalysed(enabled: boolean): string[] {
  const { api } = useProject();
  async function read() {
    const [survey, { items }] = await Promise.all([api.get('/analysis-proposals', {}), api.get('/analyses', {})]);
    return unanalysedOutcomes(survey, items);
  }
  const { value = [] } = useRead(['unanalysed outcomes'], read, { enabled, meta: { isSnapshot: true } });
  return enabled ? value : [];
}
