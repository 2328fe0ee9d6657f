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
