import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { useQueryState } from '../../ui/location';
import { useRead } from '../../api/query';

/** The checks, for the previous version of the review that the URL names. */
export function useChecks() {
  const { api } = useProject();
  const previous = useQueryState()[0].previous || undefined;
  return { ...useRead(['checks', previous], () => readChecks(api, previous)), previous };
}

/** As a download, which has no time limit: the checks read the whole project. */
export const readChecks = async (api: ProjectApi, previous?: string): Promise<Schemas['ReviewChecks']> =>
  JSON.parse(await (await api.file('/checks', {}, { previous })).text());
