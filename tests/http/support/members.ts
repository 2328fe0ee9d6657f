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
