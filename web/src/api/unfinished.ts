// Actions of several requests, which a reload can cut off halfway. They stay listed until they are repeated or dismissed.
import { BrowserCopy } from './browser-copy';
import { outbox } from './commands';

/** `advice` says how to finish the action on `page`. A page has at most one. */
type Unfinished = { label: string; advice: string; page: string; addedAt: number };

const PREFIX = 'unfinished ';
const running = new Set<string>();
const copyOf = (page: string) => new BrowserCopy<Unfinished>(outbox.client.personalStore, PREFIX + page);

export function forgetUnfinished(page: string): void {
  copyOf(page).remove();
  outbox.events.onChange();
}

/** A failure is the caller's to show. */
export async function listedIfCutOff<T>(
  { label, advice, page = location.hash }: { label: string; advice: string; page?: string },
  action: () => Promise<T>,
): Promise<T> {
  running.add(page);
  copyOf(page).write({ label, advice, page, addedAt: Date.now() });
  try {
    return await action();
  } finally {
    running.delete(page);
    forgetUnfinished(page);
  }
}

/** Those that this tab is not running. */
export const unfinishedActions = (): Unfinished[] =>
  outbox.client.personalStore
    .names()
    .filter((name) => name.startsWith(PREFIX))
    .flatMap((name) => copyOf(name.slice(PREFIX.length)).read() ?? [])
    .filter(({ page }) => !running.has(page));
