// A stage's settings as one card shows them, and what the card proposes before the first vote. Pure.
import type { Schemas } from '@evidenced/client';
import type { StageTeam } from './team-size';

type Stage = Schemas['StageView'];

export type Setup = {
  name: string;
  /** Null for a rule that is none of the three. */
  size: StageTeam | null;
  /** Whether saving opens no further study, a random batch, or all. */
  opens: 'none' | 'batch' | 'all';
  batchSize: string;
  /** A member's id, or empty for all reviewers. */
  batchFor: string;
  isRanked: boolean;
  secondVotesFirst: boolean;
  requiresInclude: string;
  maxUnfinished: string;
  timeoutMinutes: string;
  /** Of the form, if there is one. */
  cap: string;
  importedSuffices: boolean;
};

/** Below this many records, a pilot and the ranking save too little to be worth explaining. */
const MANY_RECORDS = 500;
const PILOT_SIZE = 50;

export const setupOf = (stage: Stage, size: StageTeam | null, capacity?: Schemas['Capacity']): Setup => ({
  name: stage.name,
  size,
  opens: 'none',
  batchSize: String(PILOT_SIZE),
  batchFor: '',
  isRanked: stage.order === 'priority',
  secondVotesFirst: Boolean(stage.secondVotesFirst),
  requiresInclude: stage.requiresInclude ?? '',
  maxUnfinished: String(stage.maxUnfinishedStudies || ''),
  timeoutMinutes: String(stage.sessionTimeoutMinutes),
  cap: String(capacity?.cap || (capacity?.target ?? '')),
  importedSuffices: Boolean(capacity?.importedSuffices),
});

export function proposedSetup(records: number, size: StageTeam | null): Partial<Setup> {
  const [isLarge, isTeam] = [records >= MANY_RECORDS, size !== 'solo'];
  return { secondVotesFirst: isTeam, ...(isLarge && { isRanked: true, opens: isTeam ? 'batch' : 'none' }) };
}

export const changesOf = (base: Setup, edits: Partial<Setup>): Partial<Setup> =>
  Object.fromEntries(Object.entries(edits).filter(([name, value]) => value !== base[name as keyof Setup]));

/** The members of a settings request, for those of the `changes` that it takes. */
export function settingsOf(changes: Partial<Setup>): Omit<Schemas['StageSettingsRequest'], 'baseVersion'> {
  const { isRanked, secondVotesFirst, requiresInclude, maxUnfinished, timeoutMinutes } = changes;
  const clearable = Object.entries({
    secondVotesFirst,
    requiresInclude,
    maxUnfinishedStudies: maxUnfinished && Number(maxUnfinished),
  }).filter(([, value]) => value !== undefined);
  return {
    ...Object.fromEntries(clearable.filter(([, value]) => value)),
    clear: clearable.filter(([, value]) => !value).map(([name]) => name),
    ...(isRanked !== undefined && { order: isRanked ? 'priority' : 'random' }),
    ...(timeoutMinutes !== undefined && { sessionTimeoutMinutes: Number(timeoutMinutes) }),
  };
}

/** The first screening, whose settings nobody has saved yet. */
export const isUnconfigured = ({ profileId, requiresInclude, settingsVersion, status, source }: Stage): boolean =>
  Boolean(profileId) && !requiresInclude && settingsVersion === 1 && status === 'Active' && source !== 'external';

/** The stages that need an inclusion by `first`, directly or through others, and can still be changed. */
export function laterStages(first: Stage, stages: Stage[]): Stage[] {
  const reached = new Set([first]);
  for (const { profileId } of reached)
    for (const stage of stages) if (profileId && stage.requiresInclude === profileId) reached.add(stage);
  return [...reached].filter(
    ({ id, status, source }) => id !== first.id && status === 'Active' && source !== 'external',
  );
}

export function hasWork({
  screening,
  extraction,
}: Partial<Pick<Schemas['StageProgress'], 'screening' | 'extraction'>>): boolean {
  const { included = 0, excluded = 0, conflict = 0, pending = 0 } = screening ?? {};
  return included + excluded + conflict + pending + (extraction?.ready ?? 0) + (extraction?.inProgress ?? 0) > 0;
}

/** Has the lead voted, or opened a batch? A colleague's vote does not decide the settings for her. */
export const hasStarted = ({ ownScreening, unopened }: Schemas['StageProgress']): boolean =>
  Boolean(ownScreening?.screened || ownScreening?.batched || unopened);

/** Does the stage have records for a lead who has not started? Undefined while they are being counted. */
export function awaitsStart(progress: Schemas['StageProgress']): boolean | undefined {
  if (hasStarted(progress)) return false;
  return progress.complete || progress.foldOff ? (progress.ownScreening?.left ?? progress.studies) > 0 : undefined;
}

/** The studies of the open batches that still need a reviewer. Conflicts do not count. */
export function leftToReview({ screening, extraction, unopened = 0 }: Schemas['StageProgress']): number {
  const left = screening
    ? screening.untouched + screening.pending
    : (extraction?.untouched ?? 0) + (extraction?.inProgress ?? 0);
  return Math.max(0, left - unopened);
}

/** `batches` are the ledger's, newest first. Empty while every study is open. */
export function openBatches(batches: Schemas['PoolEventView'][]): Schemas['PoolEventView'][] {
  return batches[0]?.all ? [] : batches.filter(({ all }) => !all);
}
