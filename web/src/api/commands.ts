// How pages write: through the signed-in person's outbox, after which the visible reads are fetched again.
import type { Client, Patience } from '@evidenced/client';
import { bodyOf, Failure, ok, type Fate } from './failure';
import { Outbox, RETRY_MS, type Command, type Problem } from './outbox';
import { refreshAfterVote, refreshReads } from './query';
import { isWorkAtRisk } from './storage';

/** A step that takes longer is shown in the banner. */
export const SLOW_MS = 2000;

/** A write with a protocol of its own. `error` is set if it ended badly after its page was left. */
export type Transfer = { label: string; page: string; addedAt: number; isRetrying?: boolean; error?: unknown };
/** `refresh: false` is for a page that is left next, and for all but the last of several writes. */
export type WriteOptions = { refresh?: boolean };
export type CommandOptions = WriteOptions & {
  /** The idempotency key, for a step that must take effect once however often the user takes it. */
  key?: string;
  /** The page that shows the result, if this one does not. */
  resultPage?: string;
};

export let outbox: Outbox;
export const transfers = new Set<Transfer>();
export const outboxListeners = new Set<() => void>();
const onChange = () => outboxListeners.forEach((listener) => listener());

export function openOutbox(client: Client): void {
  const onSettled = ({ vote, project }: Command) => void (vote ? refreshAfterVote(true) : refreshReads(project));
  outbox = new Outbox(client, { onChange, onSettled });
}

export function pollOutbox(minAgeMs = 0): void {
  void outbox.poll(minAgeMs).finally(() => setTimeout(pollOutbox, RETRY_MS, RETRY_MS));
}

/** Whether closing the tab would interrupt a step or lose input. Votes are safe in the browser's storage. */
export const needsThisTab = (): boolean =>
  isWorkAtRisk() ||
  [...transfers].some(({ error }) => !error) ||
  Boolean(outbox?.list().some(({ state, vote }) => state === 'waiting' && !vote));

export function askBeforeClosing(event: Event): void {
  if (needsThisTab()) event.preventDefault();
}

/** Resolves to the receipt. Rejects if the command is refused or discarded. */
export async function command<T>(
  request: Command,
  { refresh = true, key, resultPage }: CommandOptions = {},
): Promise<T> {
  if (outbox.has(request)) throw new Failure({ outcome: 'AlreadyWaiting' });
  const page = location.hash;
  const addedAt = Date.now();
  const { id, sent } = outbox.add<T>({ page: resultPage ?? page, ...request }, undefined, key);
  const result = await sent;
  // The caller shows a prompt refusal. By the time of a late one, its dialog or page may be gone.
  const isRefused = outbox.list().some((entry) => entry.id === id && entry.state === 'refused');
  if (isRefused && location.hash === page && Date.now() - addedAt < SLOW_MS) outbox.dismiss(id);
  if (result.outcome === 'Done' ? refresh || location.hash !== page : result.outcome === 'StaleBase')
    await refreshReads(request.project);
  return ok(result).receipt;
}

/** Lists a write that cannot be stored, such as an upload, a draft or one with a secret, while it runs. */
export async function tracked<T>(
  label: string,
  write: (patience: Patience) => Promise<T>,
  { refresh = true }: WriteOptions = {},
): Promise<T> {
  const transfer: Transfer = { label, page: location.hash, addedAt: Date.now() };
  transfers.add(transfer);
  onChange();
  try {
    const result = await write({ onWait: () => (transfer.isRetrying = true) });
    const { outcome } = (result ?? {}) as Partial<Problem>;
    if (outcome && (outcome === 'Unanswered' || location.hash !== transfer.page)) ok(result as Problem);
    return result;
  } catch (error) {
    if (location.hash !== transfer.page) transfer.error = error;
    throw error instanceof Failure && error.result.outcome === 'Unanswered'
      ? new Failure({ outcome: 'Unconfirmed' })
      : error;
  } finally {
    if (!transfer.error) transfers.delete(transfer);
    onChange();
    if (refresh) await refreshReads();
  }
}

/** For the account's and the inbox's calls, which have no idempotency key. */
export const trackedCall = <T>(label: string, call: () => Promise<Fate>, options?: WriteOptions): Promise<T> =>
  tracked(label, () => call().then(bodyOf<T>), options);
