export { Client, type ClientOptions } from './client.js';
export { type Patience } from './attempts.js';
export { Autosave, type AutosaveOptions } from './autosave.js';
export { ChangeFeed, type ChangeFeedOptions } from './change-feed.js';
export { Claim, Claims, type ClaimOptions, type StagePath } from './claims.js';
export {
  Commands, type CommandOptions, type Done, type Pending, type Refusal, type Result, type Unanswered, type Unexpected,
} from './commands.js';
export { Draft, type DraftContext, type DraftOptions, type Opened } from './draft/draft.js';
export { type Place } from './draft/content.js';
export { Copies, type Copy } from './draft/copies.js';
export { type Shown } from './draft/desk.js';
export {
  type Blocked, type Fetched, type NoRoom, type NotSent, type ReadFailure, type SaveProblem, type SaveResult, type StepResult,
} from './draft/outcomes.js';
export { type SessionPath } from './draft/server.js';
export { type DraftState, type DraftStatus } from './draft/state.js';
export { type SubmitOptions } from './draft/submit.js';
export { claimTab, type Channel, type Locks, type Tab, type TabOptions } from './draft/tabs.js';
export { UnsentDrafts, type UnsentDraft } from './draft/unsent.js';
export { memoryStore, pause, systemTimers, webStore, type TextStore, type Timers } from './environment.js';
export { Events, type Hint, type WatchOptions } from './events.js';
export { Notices } from './notices.js';
export { People } from './people.js';
export { Account } from './account.js';
export { PersonalTokens } from './personal-tokens.js';
export { Server } from './server.js';
export { SignIn, SignInRefused } from './sign-in.js';
export { IncompleteDownload, wholeBlob } from './downloads.js';
export { Exports, type Exported, type ExportResult } from './exports.js';
export { Files, type ByteRange, type Downloaded, type UploadOptions } from './files.js';
export { Operations, type ImportOptions, type LoadOptions, type OperationResult, type OperationView } from './operations.js';
export { StudyLocks, type LockResult, type StudyPath } from './locks.js';
export { watchPage } from './page.js';
export { ProjectImports, type ProjectImportOptions } from './project-imports.js';
export { ReadFailed, Reads, type Read, type ReadResult } from './reads.js';
export { type Recipe, type RecipeOptions, type RecipePart, type RecipeSlots } from './recipes.js';
export { Reconciliation } from './reconciliation.js';
export {
  type AnswerOf, type AnyProblem, type OperationOf, type PathOf, type ProblemOf, type RequestOf, type Schemas,
  type components, type operations, type paths,
} from './types.js';
export { Votes, type QueuedVote, type VoteInput } from './votes.js';
export { pathOf, Wire, type WireOptions } from './wire.js';
