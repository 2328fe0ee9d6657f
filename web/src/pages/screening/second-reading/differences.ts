// The exclusions that a run questions, and a person's second decision on one.
import type { Schemas } from '@evidenced/client';
import { useEffect } from 'preact/hooks';
import { useProject } from '../../../api/context';
import type { ProjectApi } from '../../../api/project-api';
import { OPEN_DIFFERENCES, queryClient, useGet } from '../../../api/query';
import type { Screening } from '../../../components/votes/screening';
import type { Decision } from '../../../rules/vote';

export type Difference = Schemas['QuestionedExclusion'];

export const ANSWER_LOOKS = {
  include: { tone: 'good', label: 'Would include' },
  unsure: { tone: 'warn', label: 'Unsure' },
  exclude: { tone: 'bad', label: 'Would exclude' },
} as const;

/** It reads the whole project, so commands do not repeat it. */
export function useRunReport(run: string) {
  const report = useGet('/model-runs/{run}', { run }, undefined, { meta: { isSnapshot: true } });
  return report.value?.run.id === run ? report : { ...report, value: undefined };
}

/** For the menu's badge. */
export function useOpenCount(open: number | undefined): void {
  const { api } = useProject();
  useEffect(() => void queryClient.setQueryData([api.project, OPEN_DIFFERENCES], open), [open]);
}

/** The next open one after `study`, starting over at the end of the list. */
export function openAfter(differences: Difference[], study?: string): string | undefined {
  const at = differences.findIndex(({ studyId }) => studyId === study);
  return [...differences.slice(at + 1), ...differences.slice(0, Math.max(at, 0))].find(({ state }) => state === 'open')
    ?.studyId;
}

const OVERRULE_REASON = 'Looked at again, after a language model questioned the exclusion.';

type Correction = { stage: string; screening: Screening; decision: Decision; isAdmin: boolean };

/** The user changes her own vote, unless she can settle the outcome herself among several. Otherwise she adjudicates. */
export function correctionKind({ state, profile }: Screening, isAdmin: boolean): 'vote' | 'adjudication' | 'overrule' {
  const { own, votes = [], outcome, adjudication } = state;
  const inForce = outcome?.adjudicationId ? adjudication : undefined;
  const isConflict = outcome?.finalResult === 'Conflict';
  const maySettle = isAdmin && profile.definition?.agreement.consensus && votes.length > 1 && !isConflict;
  if (own && !inForce && !maySettle) return 'vote';
  const overrules = inForce ? inForce.origin === 'overrule' || !inForce.inputs?.length : !isConflict;
  return overrules ? 'overrule' : 'adjudication';
}

/** What takes back a second look at an excluded study, if it changed the user's vote or the outcome. */
export function restoringDecision(before: Screening, now: Screening, isAdmin: boolean): Decision | undefined {
  const { outcome, adjudication, own, votes = [] } = before.state;
  const wasVote = correctionKind(before, isAdmin) === 'vote';
  if (wasVote ? now.state.own?.id === own?.id : now.state.outcome?.finalResult === outcome?.finalResult) return;
  const candidates = [outcome?.adjudicationId ? adjudication : undefined, own, ...votes];
  const earlier = wasVote ? own : candidates.find((each) => each?.decision === 'exclude');
  const { decision = 'exclude', reason, subReasons, notes, quotes } = earlier ?? {};
  return { decision, profileVersion: before.profile.publishedVersion, reason, subReasons, notes, quotes };
}

export async function correct(api: ProjectApi, { stage, screening, decision, isAdmin }: Correction): Promise<void> {
  const { own, outcome } = screening.state;
  const ids = { stage, study: screening.record.id };
  const kind = correctionKind(screening, isAdmin);
  const path = '/stages/{stage}/studies/{study}';
  if (kind === 'vote')
    return void (await api.post(`${path}/decision`, ids, { ...decision, baseDecision: own!.id }, { refresh: false }));
  const body = {
    ...decision,
    baseDecision: outcome?.adjudicationId ?? undefined,
    inputs: outcome?.inputs ?? [],
    ...(kind === 'overrule' && { overruleReason: OVERRULE_REASON }),
  };
  await api.post(`${path}/adjudication`, ids, body, { refresh: false });
}
