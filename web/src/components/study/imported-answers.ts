// The answers of an imported project are stored as the importer's, but they are not that person's work.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { ProjectApi } from '../../api/project-api';
import { useRead } from '../../api/query';
import type { Study } from './filters';

/** In a project that was imported from a file: is this the version that came with it? */
export const cameWithProject = ({ adoptedBy, actorId, reviewerId, versionSeq }: Schemas['HistoryRow']): boolean =>
  Boolean(adoptedBy) && actorId === reviewerId && versionSeq === 1;

/** Are the saved answers of `member` still those that came with the project? */
export async function hasImportedAnswers(api: ProjectApi, member: string, study: string, form: string) {
  if (!(await api.get('', {})).origin) return false;
  const rows = await api.all('/studies/{study}/history', { study });
  const own = rows.filter(({ kind, formId, reviewerId }) => kind && formId === form && reviewerId === member);
  return own.length > 0 && own.every(cameWithProject);
}

export function useHasImportedAnswers({ id, forms }: Study, form: string | null | undefined): boolean {
  const { api, me } = useProject();
  const enabled = forms.some(({ formId, own }) => formId === form && own);
  const { value } = useRead(['imported answers', id, form], () => hasImportedAnswers(api, me, id, form!), { enabled });
  return enabled && Boolean(value);
}
