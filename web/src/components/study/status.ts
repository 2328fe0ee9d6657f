// A study's state in words, from what the server lets the user see.
import { choiceOf } from '../../rules/vote';
import { count } from '../../rules/format';
import type { Tone } from '../../ui/layout';
import { RESULTS, type Stage, type Study } from './filters';

export type Status = { label: string; tone?: Tone };

const TONES = { Included: 'good', Excluded: 'bad', Conflict: 'warn', Pending: 'info' } as const;

const GOLD = {
  current: { label: 'Final answers', tone: 'good' },
  outdated: { label: 'Comparison due', tone: 'warn' },
  queried: { label: 'Answers queried', tone: 'warn' },
} as const;

export const OUTSIDE: Record<string, string> = {
  gone: 'Not in the review',
  excluded: 'Excluded earlier',
  waiting: 'Not reached yet',
  notRetrieved: 'Full text not retrieved',
  setAside: 'Set aside unscreened',
  linked: 'Part of another study',
};

export const positionIn = (study: Study, stage: Stage) => study.stages?.find(({ stageId }) => stageId === stage.id);
export const screeningIn = (study: Study, stage: Stage) =>
  study.screening?.find(({ profileId }) => profileId === stage.profileId);

export function isIn(study: Study, stage: Stage): boolean {
  const entry = positionIn(study, stage);
  return entry !== undefined && !OUTSIDE[entry.position];
}

function screeningStatus(study: Study, stage: Stage): Status {
  const { outcome, own, voteCount = 0 } = screeningIn(study, stage) ?? {};
  const result = outcome?.finalResult;
  if (result && result !== 'Pending') return { label: RESULTS[result], tone: TONES[result] };
  if (own) return { label: `You voted ${choiceOf(own)}`, tone: 'info' };
  return voteCount > 0 ? { label: count(voteCount, 'vote'), tone: 'info' } : { label: 'Not screened' };
}

function formStatus(study: Study, stage: Stage): Status {
  const form = study.forms.find(({ formId }) => formId === stage.formId);
  const { hasGold, goldState } = positionIn(study, stage) ?? {};
  if (hasGold) return goldState ? GOLD[goldState] : { label: 'Final answers', tone: 'info' };
  if (form?.ready) return { label: 'Extracted', tone: 'info' };
  return form?.places ? { label: 'Being extracted', tone: 'info' } : { label: 'Not extracted' };
}

export function statusIn(study: Study, stage: Stage): Status {
  if (!isIn(study, stage)) return { label: OUTSIDE[positionIn(study, stage)?.position ?? ''] ?? 'Not in this stage' };
  return stage.profileId ? screeningStatus(study, stage) : formStatus(study, stage);
}

/** The last stage that the study has reached. `stages` are in workflow order. */
export const furthestStage = (study: Study, stages: Stage[]): Stage | undefined =>
  stages.filter((stage) => isIn(study, stage) || positionIn(study, stage)?.position === 'notRetrieved').at(-1);
