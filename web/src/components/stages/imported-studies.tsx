// Whether the studies that came with an imported project are extracted again.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useGet } from '../../api/query';
import { Button } from '../../ui/controls';

export async function setCapacity(api: ProjectApi, stage: string, capacity: Schemas['Capacity']) {
  const { settingsVersion } = await api.get('/stages/{stage}', { stage });
  const settings = { baseVersion: settingsVersion, capacity, force: true };
  await api.succeeded((await api.post('/stages/{stage}/settings', { stage }, settings)).id);
}

export function ImportedStudies({ stage, form }: { stage: string; form: string }) {
  const { api } = useProject();
  const origin = useGet('', {}).value?.origin;
  const capacity = useGet('/forms/{form}', { form }).value?.capacity;
  if (!origin || !capacity || capacity.target === 1) return null;
  const { importedSuffices } = capacity;
  return (
    <div class="row">
      <p class="grow">
        {importedSuffices
          ? 'Studies whose data were imported need no second extraction.'
          : 'Studies whose data were imported are extracted again, and compared with the import.'}
      </p>
      <Button
        confirm={importedSuffices ? 'Ask a colleague to extract every imported study again?' : undefined}
        onClick={() => setCapacity(api, stage, { ...capacity, importedSuffices: !importedSuffices })}
      >
        {importedSuffices ? 'Extract them again' : 'Use them as imported'}
      </Button>
    </div>
  );
}
