import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useRead } from '../../api/query';

export const GRADE_SUMMARY = ['summary-of-findings'];

/** As a download, which has no time limit: it pools every analysis. */
export const readGradeSummary = async (api: ProjectApi): Promise<Schemas['GradeSummary']> =>
  JSON.parse(await (await api.file('/summary-of-findings', {})).text());

export function useGradeSummary(enabled = true) {
  const { api } = useProject();
  return useRead(GRADE_SUMMARY, () => readGradeSummary(api), { enabled });
}
