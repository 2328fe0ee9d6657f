import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { titleOf } from '../../rules/format';

export type OwnForm = { study: string; stage?: string; title: string; status: string; message?: string | null };

/** The reviewer's unfinished forms, and those that they were asked to fill in. */
export function useOwnForms() {
  const { api, stages, hasRole } = useProject();
  const isReviewer = hasRole('reviewer');
  return useRead(['own forms', isReviewer], async (): Promise<OwnForm[]> => {
    if (!isReviewer) return [];
    const [unfinished, requested] = await Promise.all([api.all('/work', {}), api.all('/requested-reviews', {})]);
    const stageOf = (form: string) =>
      stages.find(({ formId, status }) => formId === form && status !== 'Completed')?.id;
    return [
      ...unfinished
        .filter((work) => !work.needsAdditions)
        .map((work) => ({
          study: work.studyId,
          stage: work.stageId ?? undefined,
          title: titleOf(work),
          status: work.needsUpdating ? 'Needs updating' : work.hasDraft ? 'Draft' : 'Saved',
        })),
      ...requested.map((request) => ({
        study: request.studyId,
        stage: stageOf(request.formId),
        title: titleOf(request),
        status: 'Review requested',
        message: request.message,
      })),
    ];
  });
}
