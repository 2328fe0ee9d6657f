import { useProject } from '../../api/context';
import { useRead, type Loading } from '../../api/query';

/** The unusable records that the imports left out. None for those who may not import. */
export function useSkippedRecords(): Loading<{ count: number }> {
  const { api, hasRole } = useProject();
  const isAdmin = hasRole('admin');
  return useRead(['skipped records', isAdmin], async () => ({
    count: (isAdmin ? await api.all('/operations', {}) : [])
      .filter(
        ({ kind, dryRun, status, undoneBy }) => kind === 'import' && !dryRun && status === 'succeeded' && !undoneBy,
      )
      .reduce((sum, { counts }) => sum + counts.refused, 0),
  }));
}
