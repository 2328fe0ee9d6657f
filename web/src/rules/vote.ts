// A vote as reviewers name it. Maybe is an Include that is marked as unsure.
import type { Schemas } from '@evidenced/client';

export type VoteChoice = 'include' | 'maybe' | 'exclude';
export type Decision = Omit<Schemas['DecideRequest'], 'dependentStage'>;
type Vote = Pick<Decision, 'decision' | 'unsure' | 'reason' | 'subReasons'>;

export const choiceOf = ({ decision, unsure }: Vote): VoteChoice => (unsure ? 'maybe' : decision);

/** The exclusion reason and its details, in the profile's current words. Empty without one. */
export function reasonText({ reason, subReasons }: Vote, profile?: Schemas['ProfileView']): string {
  if (!reason) return '';
  const known = profile?.definition?.exclusionReasons?.find(({ id }) => id === reason);
  const details = (subReasons ?? []).flatMap(
    (id) => known?.subReasons?.find((option) => option.id === id)?.label ?? [],
  );
  return [known?.label ?? 'A reason that is no longer on the list', ...details].join(' · ');
}

/** The reason for exclusion, if all who gave one gave the same. */
export function sharedReason(votes: Vote[]): Pick<Vote, 'reason' | 'subReasons'> | undefined {
  const [first, ...others] = votes.filter(({ reason }) => reason);
  if (!first || others.some(({ reason }) => reason !== first.reason)) return undefined;
  return { reason: first.reason, subReasons: first.subReasons };
}
