import { useProject } from '../../api/context';
import { useRead } from '../../api/query';

/** What the rows around the daemon's steps need. All are short reads. */
export function usePlainStepFacts() {
  const { api, hasRole } = useProject();
  const mayExport = hasRole('admin', 'reconciler');
  return useRead(['plain steps', mayExport], async () => {
    const [{ statements }, { origin }, grades] = await Promise.all([
      api.get('/protocol', {}, { statementsOnly: true }),
      api.get('', {}),
      mayExport ? api.get('/grade-tables', {}) : undefined,
    ]);
    const syntheses = mayExport && statements.kind === 'scoping' ? await api.get('/syntheses', {}) : undefined;
    return { statements, origin, tables: grades?.items ?? [], synthesisCount: syntheses?.items.length };
  });
}

export type PlainStepFacts = NonNullable<ReturnType<typeof usePlainStepFacts>['value']>;
