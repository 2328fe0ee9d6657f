import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';

/** As a download, which has no time limit: it pools every analysis. */
export function useGradeSummary(enabled = true) {
  const { api } = useProject();
  return useRead<Schemas['GradeSummary']>(
    ['summary-of-findings'],
    async () => JSON.parse(await (await api.file('/summary-of-findings', {})).text()),
    { enabled },
  );
}
