// Repeating a request that uses up a link or an invitation, also after a reload.
import { SignInRefused } from '@evidenced/client';

const keyOf = (secret: string) => `evidenced:retry:${secret}`;

/** Has this tab used the secret without getting a response? */
export const isUnanswered = (secret: string): boolean => sessionStorage.getItem(keyOf(secret)) !== null;

export async function sendRepeatably(secret: string, send: (retrySecret: string) => Promise<unknown>): Promise<void> {
  const earlier = sessionStorage.getItem(keyOf(secret)),
    retrySecret = earlier ?? crypto.randomUUID();
  sessionStorage.setItem(keyOf(secret), retrySecret);
  try {
    await send(retrySecret);
  } catch (error) {
    if (error instanceof SignInRefused && !earlier) sessionStorage.removeItem(keyOf(secret));
    throw error;
  }
  sessionStorage.removeItem(keyOf(secret));
}
