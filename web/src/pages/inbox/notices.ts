// What a notice says, and the page that it leads to.
import type { OperationView, Schemas } from '@evidenced/client';
import { count } from '../../rules/format';
import { ROLES } from '../../rules/roles';

type Notice = Schemas['NoticeView'];
/** `path` is below the project. */
export type NoticeText = { sentence: string; path?: string };

/** `stage` is the quoted name of the stage concerned, and `study` the path of the study's page. */
const NOTICES: Partial<Record<Schemas['NoticeKind'], (stage: string, study: string) => NoticeText>> = {
  assigned: () => ({ sentence: 'You were asked to compare the extractions of a study', path: 'comparisons' }),
  assignmentReleased: () => ({ sentence: 'A comparison is no longer assigned to you' }),
  assignmentExpiring: () => ({ sentence: 'A comparison that is assigned to you is due soon', path: 'comparisons' }),
  assignmentExpired: () => ({ sentence: 'A comparison was not begun in time, and is open to others again' }),
  inputsChanged: () => ({ sentence: 'A reviewer changed an extraction that you are comparing', path: 'comparisons' }),
  reviewRequested: () => ({
    sentence: 'You were asked to extract a study, or to look at it again',
    path: 'extraction',
  }),
  reviewReturned: () => ({ sentence: 'The extraction that you asked for is complete', path: 'comparisons' }),
  queryRaised: (_, study) => ({ sentence: 'A final answer was queried', path: study }),
  queryResolved: (_, study) => ({ sentence: 'Your query was answered', path: study }),
  queryAddressed: (_, study) => ({
    sentence: 'The final answer that you queried was changed',
    path: study,
  }),
  changeRequested: (_, study) => ({
    sentence: 'A reviewer asks to change their work in a completed stage',
    path: study,
  }),
  changeDecided: (_, study) => ({ sentence: 'Your change request was decided', path: study }),
  stageCompleted: (stage) => ({ sentence: `${stage} is completed` }),
  stageAdopted: (stage) => ({
    sentence: `${stage} was moved in from another tool and is open for work`,
    path: 'overview',
  }),
  published: (stage) => ({
    sentence: `${stage} has a newly published version of its criteria or form`,
    path: 'overview',
  }),
  workloadChanged: (stage) => ({ sentence: `${stage} has a new batch or new settings`, path: 'overview' }),
  claimReleased: () => ({ sentence: 'An administrator offered a study that you had open to the other reviewers' }),
  draftReleased: () => ({ sentence: 'An administrator unlocked your draft, so you can edit it in another tab' }),
};

/** `result` is that of a consensus on votes. */
export function noticeText(notice: Notice, stages: Schemas['StageView'][], result?: string): NoticeText {
  const name = stages.find(({ id, formId, profileId }) => [id, formId, profileId].includes(notice.subjectId))?.name;
  const stage = name && notice.subjectId ? `“${name}”` : 'A stage';
  if (notice.retraction) return { sentence: 'A study of this review has been retracted', path: 'retractions' };
  if (notice.roles)
    return {
      sentence: `Your roles were changed to: ${notice.roles.map((role) => ROLES[role]).join(', ')}`,
      path: 'overview',
    };
  if (notice.reminder) return { sentence: notice.message, path: 'overview' };
  if (notice.flaggedFile) return { sentence: notice.message, path: `studies/${notice.studyId}` };
  if (notice.discussion) return { sentence: notice.message, path: `studies/${notice.studyId}` };
  if (notice.namesake) return { sentence: notice.message, path: 'team' };
  if (notice.consensus) {
    const subject = notice.consensus.decisionId ? 'the votes' : 'the final answers';
    if (notice.consensus.reopened)
      return { sentence: `${stage}: a colleague reopened your consensus on ${subject}`, path: 'conflicts' };
    // It may also be a correction that the colleague made alone.
    if (!notice.consensus.decisionId)
      return {
        sentence: `${stage}: a colleague finalised or corrected the final answers`,
        path: `studies/${notice.studyId}`,
      };
    return {
      sentence: `${stage}: a colleague recorded your consensus on ${subject}${result ? `. The study is ${result.toLowerCase()}` : ''}`,
      path: `studies/${notice.studyId}`,
    };
  }
  if (notice.kind === 'reviewRequested' && !notice.studyId)
    return { sentence: 'You take over from a colleague: answer what was added to the form', path: 'my-forms' };
  const settings = name ? `stages/${notice.subjectId}` : 'stages';
  if (notice.arrivals) return { sentence: `${stage} is completed, but new studies have entered it`, path: settings };
  if (notice.departure)
    return {
      sentence: `${stage} is completed, but a study with finished work has left it`,
      path: notice.studyId ? `studies/${notice.studyId}` : settings,
    };
  return (
    NOTICES[notice.kind]?.(stage, notice.studyId ? `studies/${notice.studyId}` : 'inbox') ?? {
      sentence: notice.message,
    }
  );
}

/** The badge of a notice that needs no more action. */
export function resolutionOf({ consensus, discussion }: Notice): string {
  if (discussion) return 'Removed';
  if (!consensus) return 'Resolved';
  return consensus.reopened ? 'Decided again' : 'Reopened or replaced';
}

const OPERATIONS: Partial<Record<Schemas['OperationKind'], [name: string, path: string]>> = {
  import: ['importing a file', 'import'],
  importUndo: ['undoing an import', 'import'],
  bulkUpdate: ['updating studies from a file', 'update'],
  adoption: ['moving in', 'move-in'],
  publication: ['publishing a new version', 'forms'],
  publicationPreview: ['previewing a new version', 'forms'],
  reevaluation: ['applying new settings', 'stages'],
  stageCompletion: ['completing a stage', 'stages'],
  batchOpening: ['opening a batch', 'stages'],
  definitionDeletion: ['deleting a stage, a form or criteria', 'stages'],
  goldApproval: ['finalising answers', 'comparisons'],
  workWithdrawal: ['withdrawing a member’s work', 'team'],
  merge: ['merging two studies', 'duplicates'],
  split: ['separating two studies', 'studies'],
  duplicateSearch: ['searching for duplicates', 'duplicates'],
};

function resultOf({ kind, source, counts, result }: OperationView): string | undefined {
  const { duplicates, approval, adoption, bulkUpdate } = result ?? {};
  const studies = (n: number) => count(n, 'study', 'studies');
  if (kind === 'import')
    return (
      `${source ?? 'A file'} is imported: ${count(counts.added, 'new study', 'new studies')}, ` +
      count(counts.matched, 'duplicate') +
      (counts.refused > 0 ? `, ${counts.refused} skipped` : '')
    );
  if (kind === 'importUndo') return `An import is undone: ${studies(counts.removed)} removed, ${counts.stayed} kept`;
  if (duplicates)
    return `The duplicate search merged ${studies(duplicates.merged)} and left ${count(duplicates.queued, 'pair')} for you`;
  if (approval)
    return `The answers of ${studies(approval.approved)} are finalised; ${approval.differing} with differences`;
  if (adoption) return `The work on ${studies(adoption.studies)} is moved in`;
  return bulkUpdate && `A file changed ${studies(bulkUpdate.changed)}`;
}

export function operationText(operation: OperationView): NoticeText {
  const [name, path] = OPERATIONS[operation.kind] ?? ['updating the project'];
  if (operation.status === 'running') return { sentence: `Taking longer than expected: ${name}`, path };
  if (operation.status === 'refused') return { sentence: `Stopped before the end: ${name}`, path };
  return { sentence: resultOf(operation) ?? `Finished ${name}`, path };
}
