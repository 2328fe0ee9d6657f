// Repeating a request that uses up a link or an invitation, also after a reload.
import { SignInRefused } from '@evidenced/client';
import { tabStore } from '../../api/storage';

const keyOf = (secret: string) => `retry:${secret}`;

/** Has this tab used the secret without getting a response? */
export const isUnanswered = (secret: string): boolean => tabStore.get(keyOf(secret)) !== null;

export async function sendRepeatably(secret: string, send: (retrySecret: string) => Promise<unknown>): Promise<void> {
  const earlier = tabStore.get(keyOf(secret)),
    retrySecret = earlier ?? crypto.randomUUID();
  tabStore.set(keyOf(secret), retrySecret);
  try {
    await send(retrySecret);
  } catch (error) {
    if (error instanceof SignInRefused && !earlier) tabStore.remove(keyOf(secret));
    throw error;
  }
  tabStore.remove(keyOf(secret));
}
