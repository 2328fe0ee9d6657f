import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';

export const CHECKS = ['checks'];

export function useChecks(enabled = true) {
  const { api } = useProject();
  return useRead(CHECKS, () => readChecks(api), { enabled });
}

/** As a download, which has no time limit: the checks read the whole project. */
export const readChecks = async (api: ProjectApi): Promise<Schemas['ReviewChecks']> =>
  JSON.parse(await (await api.file('/checks', {})).text());
