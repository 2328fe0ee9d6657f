import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useMembers } from '../../components/members/members';
import { candidateLabel } from '../../rules/resolution';

/** `avatar` is the text whose first letter stands for the voter. */
export type Voter = { vote: Schemas['DecisionView']; label: string; avatar: string };

/**
 * Labels the votes, in an order that does not depend on who voted first. A voter comes first, and gets the names of
 * those to discuss it with. A third person decides without names.
 */
export function useVoters({ votes = [], own }: Partial<Schemas['ScreeningView']> = {}): Voter[] {
  const { me } = useProject();
  const members = useMembers();
  const nameOf = (id: string) => members.find((member) => member.investigatorId === id)?.name;
  return [...votes]
    .sort((a, b) => Number(b.authorId === me) - Number(a.authorId === me) || a.authorId.localeCompare(b.authorId))
    .map((vote, index) => {
      const [name, letter] = [own && nameOf(vote.authorId), candidateLabel(index)];
      return { vote, label: vote.authorId === me ? 'You' : name || `Reviewer ${letter}`, avatar: name || letter };
    });
}
