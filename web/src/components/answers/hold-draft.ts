// Ties a draft, of an extraction or a reconciliation, to the page that shows it.
import { watchPage } from '@evidenced/client';
import { onAbort } from '../../ui/hooks';

type Held = Parameters<typeof watchPage>[0] & { close: () => void };

let closing: Promise<void> = Promise.resolve();

/** Await this before reading a draft: the last write of a page that was left must arrive first. */
export const draftsClosed = (): Promise<void> => closing;

async function close(draft: Held): Promise<void> {
  await draft.flush().finally(() => draft.close());
  // A retry that waited behind that write may have begun. A closed draft's flush only waits for it.
  await draft.flush();
}

/** When `signal` aborts, the draft is sent once more and closed. */
export function holdDraft(draft: Held, signal: AbortSignal): void {
  const unwatch = watchPage(draft);
  onAbort(signal, () => {
    unwatch();
    closing = Promise.allSettled([closing, close(draft)]).then(() => undefined);
  });
}
