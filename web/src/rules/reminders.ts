// Whom a lead may remind. Pure.
import type { Schemas } from '@evidenced/client';
import type { Step } from './overview';

type Member = Schemas['MemberView'];

const DOERS: Partial<Record<Schemas['WaitingKind'], Schemas['Role'][]>> = {
  votes: ['reviewer'],
  unfinished: ['reviewer'],
  additions: ['reviewer'],
  forms: ['reviewer'],
  conflicts: ['reconciler', 'admin'],
  comparisons: ['reconciler', 'admin'],
  queries: ['queryReviewer', 'reconciler', 'admin'],
};

/** Has the member a role, and an account with which to read a reminder? */
export const isReachable = ({ roles, unlinked, disabled }: Member): boolean =>
  roles.length > 0 && !unlinked && !disabled;

/** The colleagues whose roles fit work that waits for others. The overview does not say which of them has done her share. */
export function colleaguesAwaited(steps: Step[], members: Member[], me: string): Member[] {
  const roles = steps
    .flatMap(({ waiting }) => waiting)
    .filter(({ forOthers, forNobody = 0 }) => forOthers > forNobody)
    .flatMap(({ kind }) => DOERS[kind] ?? []);
  return members.filter(
    (member) =>
      member.investigatorId !== me && isReachable(member) && member.roles.some((role) => roles.includes(role)),
  );
}
