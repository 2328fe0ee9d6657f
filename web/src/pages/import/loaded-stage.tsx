import { useProject } from '../../api/context';
import { useGet } from '../../api/query';

/** The stage that a finished load has changed. Only its rows name it. */
export function LoadedStage({ operation }: { operation: string }) {
  const { stages } = useProject();
  const rows = useGet('/bulk-updates/{operation}/rows', { operation }, { only: 'changed', limit: 1 });
  const changes = rows.value?.items[0]?.changes ?? [];
  const names = stages.filter(({ id }) => changes.some(({ stageId }) => stageId === id)).map(({ name }) => name);
  return names.length > 0 ? <> ({names.join(', ')})</> : null;
}
