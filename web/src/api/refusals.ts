// What a refusal means to somebody who does a review, and the page that resolves it.
import type { AnyProblem, Schemas } from '@evidenced/client';

type Code =
  | AnyProblem['outcome']
  | Schemas['RefusalReason']
  | Schemas['ErrorCode']
  | 'NotReady'
  | 'Cancelled'
  | 'Unanswered'
  | 'Unconfirmed'
  | 'AlreadyWaiting'
  | 'Discarded'
  | 'SavedEarlier'
  | 'NotSent'
  | 'NoRoom'
  | 'Blocked';

/** `path` is below the project. A page with `roles` is offered only to those who have one. */
export type Remedy = { label: string; path: string; roles?: Schemas['Role'][] };

const manage = (label: string, path: string): Remedy => ({ label, path, roles: ['admin'] });
const WORK: Remedy = { label: 'Go to the overview', path: 'overview' };
const CONFLICTS: Remedy = { label: 'Go to the conflicts', path: 'conflicts', roles: ['admin', 'reconciler'] };
const COMPARISONS: Remedy = { ...CONFLICTS, label: 'Go to the comparisons', path: 'comparisons' };
const TEAM = manage('Change roles', 'team');
const FORMS = manage('Go to the forms', 'forms');

/** Without a sentence, the server's is shown, because it names the cause more exactly. */
const REFUSALS: Partial<Record<Code, { sentence?: string; remedies?: Remedy[] }>> = {
  Unanswered: { sentence: 'The server did not respond. Check your connection and try again.' },
  Unconfirmed: { sentence: 'The server did not respond, so this may or may not be saved. Check before you repeat it.' },
  AlreadyWaiting: {
    sentence:
      'You have taken this step already, so it was not added again. It is listed at the top of the page until it is saved.',
  },
  Discarded: { sentence: 'This is no longer being sent.' },
  SavedEarlier: { sentence: 'This was saved, but you no longer have access to the result.' },
  NotSent: {
    sentence: 'The server cannot be reached. Your input is stored in this browser; try again when you are connected.',
  },
  NoRoom: { sentence: 'This browser’s storage is full.' },
  Blocked: { sentence: 'This form was changed in another tab.' },
  Unauthenticated: { sentence: 'You were signed out. Your work is saved; sign in to continue.' },
  NotFound: { sentence: 'This no longer exists, or you have no access to it.', remedies: [WORK] },
  StaleBase: { sentence: 'This was changed after you opened it. Reload the page and make your change again.' },
  OutcomeUnknown: { sentence: 'It is not known yet whether this was saved. Try again: it will not be saved twice.' },
  Fenced: { sentence: 'The project is being updated. Try again in a moment.' },
  Locked: {
    sentence: 'A file is being applied to this study. Try again in a few minutes.',
    remedies: [manage('See the bulk updates', 'update')],
  },
  studyClaimed: { remedies: [manage('See the stages', 'stages')] },
  BodyTooLarge: { sentence: 'This is too large to send. If it is a file, split it into parts.' },
  AtCapacity: { sentence: 'Other reviewers are already working on this study.', remedies: [WORK] },
  EnoughReviewers: { remedies: [WORK] },
  blinded: { remedies: [manage('Ask to see it', 'team')] },
  StepLocked: {
    sentence:
      'This study is not open here: it needs your screening vote first, has not been included at the stage before, or has no full text.',
    remedies: [CONFLICTS, WORK],
  },
  StageCompleted: {
    sentence: 'This stage is completed. An administrator can reopen it, or accept a change that you request.',
    remedies: [
      manage('Reopen the stage', 'stages'),
      { label: 'Request a change', path: 'changes', roles: ['reviewer'] },
    ],
  },
  StudyBusy: {
    sentence:
      'Somebody has this study open, has unsaved answers on it, or is comparing them. That may be you. In the stage’s settings, “Complete the stage” first lists the open work.',
    remedies: [manage('Go to the stages', 'stages')],
  },
  TaskHeld: { sentence: 'Somebody else is working on this.', remedies: [COMPARISONS] },
  ConflictedLegacyAnswer: { sentence: 'An answer from another tool has two values. Choose one first.' },
  PreviewDigestChanged: { sentence: 'More work was done since the preview. Preview the change again.' },
  NotReady: { sentence: 'The stage has unfinished work. In its settings, “Complete the stage” lists it.' },
  ValidationFailed: { sentence: 'This could not be saved. Check what you entered.' },
  CommandDigestMismatch: { sentence: 'This step was already sent with other content. Reload the page and try again.' },
  Cancelled: { sentence: 'This was cancelled.' },

  enrolment: { remedies: [manage('Unarchive it', 'settings')] },
  permission: { remedies: [TEAM] },
  ownership: { remedies: [manage('Go to moving in', 'move-in')] },
  notAssigned: { remedies: [manage('Go to the stages’ batches', 'stages'), WORK] },
  reviewedTheStudy: { remedies: [manage('Change a stage’s team size', 'stages'), WORK] },

  lastAdmin: { sentence: 'A project needs an administrator. Make somebody else one first.' },
  notAReconciler: { remedies: [TEAM] },
  notAReviewer: { remedies: [TEAM] },
  notActiveMember: { remedies: [TEAM] },
  noDefinition: { remedies: [FORMS] },
  customIdOfAnother: { sentence: 'Another study has this id of your own, and another DOI or PMID.' },
  recheckNotAllowed: {
    sentence: 'Votes can be checked again only when new criteria are published, and earlier votes still count.',
  },
  noConflict: { remedies: [CONFLICTS] },
  requiresItself: { sentence: 'A stage cannot take its studies from itself or from a later stage.' },
  noKnownColumn: {
    sentence:
      'A column that is needed was not recognised. Under “Columns and reading options”, say what the columns hold.',
  },
  noTitleColumn: {
    sentence: 'No title column was recognised. Under “Columns and reading options”, say what this column holds.',
  },
  sameFieldTwice: {
    sentence: 'Two columns hold the same field. Under “Columns and reading options”, set one to “Ignore”.',
  },
  unusableColumn: {
    sentence: 'This cannot be read as decisions or answers. Check your choices, and the “Columns and reading options”.',
  },
  existingDecision: {
    sentence:
      'This reviewer has the opposite decision in another row or file. Correct the file, or undo the other one.',
  },
  unmappedReviewer: {
    sentence:
      'It is not clear whose work this is. Choose a member for each name, under “Who is who”. Add any that are missing.',
  },
  unmatchedRow: { sentence: 'No study in the project matches this row.', remedies: [manage('Import it', 'import')] },
};

/** A response, or the part of one that says why it failed. */
export type Refusal = { outcome: string; reason?: string | null; errors?: { code: string }[] };

const rowOf = (code?: string | null) => REFUSALS[code as Code];

export const sentenceOf = (code?: string | null): string | undefined => rowOf(code)?.sentence;

/** For the cause `apiMisuse`, whose detail is in the API's terms. */
export const UNUSABLE = 'The server could not use this. Check what you entered, or reload the page and try again.';

/** The first page that somebody with these roles can resolve the refusal on. */
export function remedyOf(refusal: Refusal, hasRole: (...roles: Schemas['Role'][]) => boolean): Remedy | undefined {
  return [refusal.errors?.[0]?.code, refusal.reason, refusal.outcome]
    .flatMap((code) => rowOf(code)?.remedies ?? [])
    .find(({ roles }) => !roles || hasRole(...roles));
}

type Stage = Pick<Schemas['StageView'], 'id' | 'status'>;

/** The stage whose settings resolve a refusal on the page at `address`, since the refusal itself names none. */
export function stageOf({ outcome }: Refusal, stages: Stage[], address: string): string | undefined {
  const isOnPage = ({ id }: Stage) => address.includes(id);
  if (outcome !== 'StageCompleted') return stages.find(isOnPage)?.id;
  const completed = stages.filter(({ status }) => status === 'Completed');
  return (completed.find(isOnPage) ?? completed[0] ?? stages.find(isOnPage))?.id;
}
