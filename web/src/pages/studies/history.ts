// What happened to a study, gathered from the histories that the user may read.
import type { Schemas } from '@evidenced/client';
import { problemOf, type ProjectApi } from '../../api/project-api';
import type { Project } from '../../api/context';
import { RESULTS, type Stage, type Study } from '../../components/study/filters';
import { cameWithProject } from '../../components/study/imported-answers';
import { screeningIn } from '../../components/study/status';
import { MARKS } from '../../rules/blinding';
import { STUDY_FIELDS } from '../../rules/file-options';
import { words } from '../../rules/format';
import { readFinalHistory } from './final-history';

export type Entry = {
  at: string;
  text: string;
  actor?: string;
  note?: string;
  otherStudy?: string;
  changes?: string[];
};

const EVENTS: Record<Schemas['StudyEventKind'], string> = {
  merged: 'Merged into another study',
  split: 'Split from another study',
  aliasAdded: 'A duplicate was merged into it',
  aliasRemoved: 'A duplicate was split from it',
  removed: 'Removed',
  restored: 'Restored',
  sought: 'Full text requested',
  retrieved: 'Full text retrieved',
  notRetrieved: 'Full text not retrieved',
};

const VERSIONS: Record<Schemas['VersionKind'], string> = {
  Save: 'saved',
  Complete: 'completed',
  Fix: 'corrected',
  Withdraw: 'withdrawn',
  Upgrade: 'moved to a new version of the form',
};

/** Blinding refuses a history as a whole. */
function noneIfHidden(error: unknown): never[] {
  if (problemOf(error, 'Refused')) return [];
  throw error;
}

async function readEvents(api: ProjectApi, study: string): Promise<Entry[]> {
  const events = await api.all('/studies/{study}/lifecycle', { study });
  return events.map(({ at, kind, actorId, automatic, reason, otherStudyId }) => ({
    at,
    text: EVENTS[kind] + (automatic ? ' by the duplicate search' : ''),
    actor: automatic ? undefined : actorId,
    note: reason,
    otherStudy: otherStudyId,
  }));
}

function voteText({ decision, unsure, exposureClass: mark }: Schemas['DecisionView']): string {
  return `vote ${unsure ? 'Maybe' : `to ${decision}`}${mark && mark !== 'independent' ? ` (${MARKS[mark]})` : ''}`;
}

const isImported = (cause: Schemas['DecisionView'] | null) => Boolean(cause?.overruleReason && cause.adoptedBy);

function causeOf(cause: Schemas['DecisionView'] | null): string {
  if (!cause) return 'the votes were counted again';
  if (cause.withdrawn && cause.inputs?.length) return 'the decision on the conflict was undone';
  if (cause.withdrawn) return cause.actorId ? 'vote withdrawn by an administrator' : 'vote withdrawn';
  if (isImported(cause)) return 'imported with the project';
  if (cause.overruleReason) return `overruled to ${cause.decision}`;
  return cause.inputs?.length ? `conflict resolved to ${cause.decision}` : voteText(cause);
}

async function readVotes(api: ProjectApi, study: string, stage: Stage): Promise<Entry[]> {
  const ids = { study, profile: stage.profileId! };
  const outcomes = await api.all('/studies/{study}/profiles/{profile}/history', ids).catch(noneIfHidden);
  return outcomes.map(({ at, cause, outcome }) => ({
    at,
    text: `${stage.name}: ${causeOf(cause)}. Result: ${RESULTS[outcome.finalResult].toLowerCase()}`,
    actor: isImported(cause) ? undefined : cause?.authorId,
    note: cause?.adoptedBy ? cause.notes : (cause?.overruleReason ?? cause?.notes),
  }));
}

async function readOwnVote(api: ProjectApi, study: string, stage: Stage): Promise<Entry[]> {
  const { own } = await api.get('/studies/{study}/profiles/{profile}', { study, profile: stage.profileId! });
  return own ? [{ at: own.at, text: `${stage.name}: your ${voteText(own)}`, note: own.notes }] : [];
}

function extractionEntries(rows: Schemas['HistoryRow'][], stages: Stage[]): Entry[] {
  return rows.flatMap(({ at, kind, formId, actorId }) => {
    const name = stages.find((stage) => stage.formId === formId)?.name ?? 'Extraction';
    return kind ? [{ at, text: `${name}: answers ${VERSIONS[kind]}`, actor: actorId }] : [];
  });
}

async function readBulkUpdates(api: ProjectApi, study: string): Promise<Entry[]> {
  const labels: Record<string, string> = STUDY_FIELDS;
  return (await api.all('/studies/{study}/bulk-updates', { study })).map(({ at, actorId, undoes, fields = [] }) => {
    const names = fields.map((field) => labels[field] ?? words(field)).join(', ');
    return { at, actor: actorId, text: (undoes ? 'Bulk update undone' : 'Bulk update') + (names && `: ${names}`) };
  });
}

export const newestFirst = (entries: Entry[]): Entry[] => entries.sort((a, b) => b.at.localeCompare(a.at));

export async function readHistory(project: Project, study: Study): Promise<Entry[]> {
  const { api, stages, hasRole } = project;
  // The votes of a removed or merged study cannot be read.
  const screened = stages.filter(
    (stage, at) =>
      !study.removed &&
      screeningIn(study, stage) &&
      stages.findIndex(({ profileId }) => profileId === stage.profileId) === at,
  );
  const extracted = study.forms.flatMap(({ formId }) => stages.find((stage) => stage.formId === formId) ?? []);
  const [{ origin }, rows] = await Promise.all([
    api.get('', {}),
    api.all('/studies/{study}/history', { study: study.id }),
  ]);
  // The first final answers stand for these.
  const imported = origin ? rows.filter(cameWithProject) : [];
  const wasImported = (stage: Stage) => imported.some(({ formId }) => formId === stage.formId);
  const parts = await Promise.all([
    hasRole('admin') ? readEvents(api, study.id) : [],
    extractionEntries(
      rows.filter((row) => !imported.includes(row)),
      stages,
    ),
    readBulkUpdates(api, study.id),
    ...extracted.map((stage) => readFinalHistory(api, study.id, stage, wasImported(stage)).catch(noneIfHidden)),
    ...screened.map((stage) => (screeningIn(study, stage)?.outcome ? readVotes : readOwnVote)(api, study.id, stage)),
  ]);
  return parts.flat();
}
