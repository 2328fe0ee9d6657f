// Linking accounts to members.
import { Caller, asOperator } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export const link = ({ daemon, path }: Review, member: string, accountId: string) =>
  asOperator(daemon, 'POST', `${path}/members/${member}/link`, { accountId });
export const unlink = ({ daemon, path }: Review, member: string) =>
  asOperator(daemon, 'POST', `${path}/members/${member}/unlink`);

/** A new account that signs in as this member. */
export async function linked(review: Review, member: Caller): Promise<Caller> {
  const account = new Caller(review.daemon);
  await body(link(review, member.id, account.id));
  return account;
}

/** Sets a member's roles on the version that is current, as one must to bring back a former member. */
export async function setRolesOnPurpose({ admin, path }: Review, investigatorId: string, roles: readonly string[]) {
  const { items } = await body(admin.get(`${path}/members`));
  const { version } = items.find((each: { investigatorId: string }) => each.investigatorId === investigatorId);
  return body(admin.post(`${path}/members`, { investigatorId, roles, base: { version } }));
}
