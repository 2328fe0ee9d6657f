// The audit log in words. Pure.
import type { Schemas } from '@evidenced/client';
import { words } from './format';

export type AuditEntry = Schemas['AuditEntry'];

/** The members of requests that are shown. */
type Request = {
  dryRun?: boolean | string;
  name?: string;
  source?: string;
  reason?: string;
  investigatorId?: string;
  memberId?: string;
  roles?: string[];
  awaitsConfirmation?: boolean;
  enrolled?: boolean;
  mainReportId?: string;
  stage?: string;
  study?: string;
  wholeProject?: boolean;
  set?: object;
  clear?: string[];
};

/** Null for a command that changes nothing. */
const ACTIONS: Record<string, string | null> = {
  CreateProject: 'Created the project',
  RenameProject: 'Renamed the project',
  SetBlinding: 'Turned on strict blinding',
  RequestDisclosure: 'Asked to see colleagues’ work',
  RequestProjectDump: 'Requested a complete copy',
  LoadProject: 'Loaded the project from a complete copy',
  SetMember: 'Changed a member’s roles',
  LinkMember: 'Linked an account to a member',
  UnlinkMember: 'Unlinked a member’s account',
  ReleaseMember: 'Began freeing the unfinished work of a member who leaves',
  WithdrawMemberWork: 'Began withdrawing a member’s work',
  CreateInvitation: 'Created an invitation',
  DeleteFile: 'Deleted a colleague’s file',
  RevokeInvitation: 'Revoked an invitation',
  AcceptInvitation: 'Joined the project',
  ConfirmLink: 'Confirmed a member’s account',
  DeclineLink: 'Declined a request to continue a member’s work',
  SignUp: 'Joined the project',
  CreateForm: 'Created a form',
  EditForm: 'Saved a draft of a form',
  PreviewForm: null,
  PublishForm: 'Published a form',
  RenameForm: 'Renamed a form',
  DeleteForm: 'Deleted a form',
  ReviseFormPolicy: 'Changed which earlier forms count',
  SetFormConsensus: 'Changed who may compare extractions',
  CreateProfile: 'Created screening criteria',
  EditProfile: 'Saved a draft of screening criteria',
  PreviewProfile: null,
  PublishProfile: 'Published screening criteria',
  DeleteProfile: 'Deleted screening criteria',
  ReviseProfilePolicy: 'Changed which earlier votes count',
  SetHighlights: 'Changed the highlighted terms',
  AcceptFinding: 'Dismissed a problem',
  ReopenFinding: 'Reopened a problem',
  SetUpProject: 'Added the first stages',
  CreateStage: 'Added a stage',
  RenameStage: 'Renamed a stage',
  DeleteStage: 'Deleted a stage',
  PublishStageSettings: 'Changed a stage’s settings',
  CompleteStage: 'Began completing a stage',
  ReopenStage: 'Reopened a stage',
  OpenBatch: 'Opened a batch',
  CloseScreening: 'Closed screening',
  ReopenScreening: 'Reopened screening',
  AddStudies: 'Added studies',
  CreateImport: 'Began an import',
  UndoImport: 'Began undoing an import',
  SetImportSource: 'Changed an import’s source',
  CreateBulkUpdate: 'Began a bulk update',
  UndoBulkUpdate: 'Began undoing a bulk update',
  LoadExternalData: 'Began loading work from another tool',
  AdoptStage: 'Finished moving in',
  CorrectStudy: 'Corrected a study',
  MergeStudy: 'Merged a study',
  SplitStudy: 'Split a study',
  RemoveStudy: 'Removed a study',
  RestoreStudy: 'Restored a study',
  FindDuplicates: 'Searched for duplicates',
  ConfirmDuplicate: 'Merged a pair of duplicates',
  SplitCitation: 'Split off an imported record',
  ApproveMerge: 'Checked an automatic merge',
  ReopenDuplicate: 'Put a pair back among the possible duplicates',
  DismissLinkSuggestion: 'Dismissed or restored a suggested link',
  RejectDuplicate: 'Kept both studies of a pair',
  LinkReport: 'Linked a report',
  UnlinkReport: 'Unlinked a report',
  ReleaseClaim: 'Released an open study',
  ReleasePlace: 'Withdrew a reviewer’s form',
  ReleaseDraft: 'Unlocked a reviewer’s draft',
  DiscardAbandonedDraft: 'Discarded a former reviewer’s draft',
  AssignTask: 'Assigned a comparison',
  ApproveUnanimous: 'Finalised the extractions that agree',
  ApproveChange: 'Accepted a change request',
  ReportMissingFiles: 'Could not import a file',
  DismissMissingFiles: 'Dismissed a file that was not imported',
  FreezeFlow: 'Froze a PRISMA report',
  SaveVersion: 'Saved a version',
  StartUpdate: 'Started an update',
  StopUpdate: 'Stopped an update',
  SetProtocol: 'Changed the protocol',
  DescribeSearch: 'Described a search',
  ExplainAmendment: 'Gave the reason for an amendment',
  CreateAnalysis: 'Created an analysis',
  UpdateAnalysis: 'Changed an analysis',
  DeleteAnalysis: 'Deleted an analysis',
  SortArms: 'Grouped the arms',
  SortOutcomes: 'Grouped the outcomes and times',
  CreateGradeTable: 'Made a summary of findings',
  UpdateGradeTable: 'Changed a summary of findings',
  DeleteGradeTable: 'Deleted a summary of findings',
  CreateSynthesis: 'Created a synthesis',
  UpdateSynthesis: 'Changed a synthesis',
  DeleteSynthesis: 'Deleted a synthesis',
  UploadOutsideFigure: 'Uploaded the figure of an outside result',
  RateCertainty: 'Rated the certainty of an outcome',
  ConfirmRating: 'Confirmed a rating',
  WithdrawRating: 'Withdrew a rating',
  RejectChange: 'Rejected a change request',
  RetractGold: 'Retracted final answers',
  RecordExternalStep: 'Entered a step done elsewhere',
};

export const requestOf = ({ request }: AuditEntry): Request => JSON.parse(request) as Request;

/** The id that follows `collection` in the entry's path. */
export const idIn = (
  { path }: AuditEntry,
  collection: 'studies' | 'stages' | 'forms' | 'profiles' | 'members',
): string | undefined => new RegExp(`/${collection}/([0-9a-f-]{36})`).exec(path)?.[1];

/** The stage and study of a request to see colleagues' work. */
export const askedFor = (entry: AuditEntry): Pick<Request, 'stage' | 'study'> =>
  entry.command === 'RequestDisclosure' ? requestOf(entry) : {};

/** Null for a check or a preview. */
export function actionOf(entry: AuditEntry): string | null {
  const { dryRun, enrolled, awaitsConfirmation } = requestOf(entry);
  if (String(dryRun) === 'true') return null;
  if (entry.command === 'SetEnrolment') return enrolled ? 'Unarchived the project' : 'Archived the project';
  if (awaitsConfirmation) return 'Asked to continue a member’s work';
  const action = ACTIONS[entry.command];
  return action === undefined ? words(entry.command) : action;
}

/** The actor, unless that is a member. */
export function outsiderOf(entry: AuditEntry): string | undefined {
  if (entry.byOperator) return 'The server’s operator';
  if (['ConfirmLink', 'DeclineLink'].includes(entry.command)) return `Server administrator ${entry.actorId}`;
  return requestOf(entry).awaitsConfirmation ? `Account ${entry.actorId}` : undefined;
}
