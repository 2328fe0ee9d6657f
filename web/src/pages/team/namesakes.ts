// Members who share a name, and so may be one person with two accounts. Pure.
import type { Schemas } from '@evidenced/client';

type Member = Schemas['MemberView'];

export const hasNamesake = ({ investigatorId, nameKey }: Member, members: Member[]): boolean =>
  members.some((other) => nameKey && other.nameKey === nameKey && other.investigatorId !== investigatorId);

/** Each name that several current members have, once. */
export function sharedNames(members: Member[]): string[] {
  const current = members.filter(({ roles }) => roles.length > 0);
  const namesakes = current.filter((member) => hasNamesake(member, current));
  return [...new Map(namesakes.map(({ nameKey, name }) => [nameKey, name!])).values()];
}
