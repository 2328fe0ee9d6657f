import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { importLosses, type ExpectedFile, type ImportLosses } from '../../rules/import-files';
import type { Loading } from '../../ui/hooks';
import { useUnsent } from '../../ui/unsent';

export type Losses = ImportLosses & { dismiss: () => void };

/** None for those who may not import. A dismissal holds in this browser. */
export function useImportLosses(): Loading<Losses> {
  const { api, hasRole } = useProject();
  const isAdmin = hasRole('admin');
  const operations = useRead(['imports', isAdmin], async () => (isAdmin ? api.all('/operations', {}) : []));
  const [expected = [], setExpected] = useUnsent<ExpectedFile[]>('import files');
  const [dismissedAt, setDismissedAt] = useUnsent<string>('import files dismissed');
  function dismiss() {
    const times = operations.value!.map(({ requestedAt }) => requestedAt);
    setExpected(undefined);
    setDismissedAt(times.sort().at(-1));
  }
  return {
    ...operations,
    value: operations.value && { ...importLosses(operations.value, expected, dismissedAt), dismiss },
  };
}
