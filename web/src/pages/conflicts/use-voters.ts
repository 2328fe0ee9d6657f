import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useMembers } from '../../components/members/members';
import { candidateLabel } from '../../rules/resolution';

/**
 * Labels the votes, in an order that does not depend on who voted first. A voter comes first, and gets the names of
 * those to discuss it with. A third person decides without names.
 */
export function useVoters({ votes = [], own }: Partial<Schemas['ScreeningView']> = {}) {
  const { me } = useProject();
  const members = useMembers();
  const nameOf = (id: string) => (id === me ? 'You' : members.find((member) => member.investigatorId === id)?.name);
  return [...votes]
    .sort((a, b) => Number(b.authorId === me) - Number(a.authorId === me) || a.authorId.localeCompare(b.authorId))
    .map((vote, index) => ({ vote, label: (own && nameOf(vote.authorId)) || `Reviewer ${candidateLabel(index)}` }));
}
