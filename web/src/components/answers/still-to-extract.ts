// The server shows colleagues' answers to a reviewer with a second role. The console asks first, while they would spoil
// that reviewer's own extraction.
import type { Project } from '../../api/context';

export const seesOthersAndExtracts = ({ hasRole }: Project): boolean =>
  hasRole('reviewer') && hasRole('admin', 'reconciler', 'queryReviewer');

/** Whether such a reviewer has begun this form, was asked for it, or may still be needed for it. */
export async function isStillToExtract(project: Project, study: string, form: string): Promise<boolean> {
  if (!seesOthersAndExtracts(project)) return false;
  const { forms } = await project.api.get('/studies/{study}', { study });
  const entry = forms.find(({ formId }) => formId === form);
  if (entry?.own && entry.own.state !== 'withdrawn') return entry.own.state !== 'completed';
  if (!entry?.ready) return true;
  const requested = await project.api.all('/requested-reviews', {});
  return requested.some(({ studyId, formId }) => studyId === study && formId === form);
}

/** The same for any study, and without `form` for any form. True while the totals are incomplete. */
export async function hasStudiesToExtract(project: Project, form?: string): Promise<boolean> {
  if (!seesOthersAndExtracts(project)) return false;
  const { steps } = await project.api.get('/overview', {});
  return steps
    .filter(({ kind }) => kind === 'extraction')
    .filter(({ stageId }) => !form || project.stages.some(({ id, formId }) => id === stageId && formId === form))
    .some(
      ({ partial, waiting }) =>
        partial || waiting.some(({ kind, forYou }) => (kind === 'forms' || kind === 'unfinished') && forYou > 0),
    );
}
