import type { Schemas } from '@evidenced/client';

export const looksLikeAddress = (text: string): boolean => /^[!-?A-~]+@[!-?A-~]+$/.test(text);

/** An address at which its owner would expect a sign-in link, although the account has none that can get one. */
export function unconfirmedAddress({
  address,
  pendingAddress,
  signInName = '',
}: Schemas['AccountView']): string | undefined {
  if (address) return undefined;
  return pendingAddress ?? (looksLikeAddress(signInName) ? signInName : undefined);
}
