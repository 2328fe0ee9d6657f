// The protocol's mark and history in words. Pure.
import type { Schemas } from '@evidenced/client';
import { dateTime } from './format';

type Protocol = Schemas['Protocol'];

const MINUTE_MS = 60_000;

/** As a `datetime-local` field takes it. */
export const localMinute = (time: Date): string =>
  new Date(time.getTime() - time.getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 16);

/** The end of a chosen minute, so that the mark covers what the history shows for it. Undefined means now. */
export const markTime = (minute: string, now: Date): string | undefined =>
  minute === localMinute(now) ? undefined : new Date(new Date(minute).getTime() + MINUTE_MS - 1).toISOString();

export function markStatus({ registeredAt, fixed }: Protocol): string {
  if (registeredAt) return `Registered as of ${dateTime(registeredAt)}. What differs from then is an amendment.`;
  if (fixed) return 'Not marked as registered. What differs from a saved version is an amendment.';
  return 'Not marked as registered. Amendments are counted from that mark.';
}

/** What a person must confirm beside the history before the paper's section is complete. */
export function confirmationOf({ needsConfirmation, amendments, statements }: Protocol) {
  if (!needsConfirmation) return undefined;
  if (amendments.length > 0)
    return {
      question: 'The protocol has changed in other ways too. Is any of these changes a further amendment?',
      answer: 'Confirm that there are no others',
    };
  if (!statements.noAmendments) return undefined;
  return {
    question: 'You stated that the plan was not amended, but it has changed. Is any of these changes an amendment?',
    answer: 'Confirm that none is',
  };
}

/** A protocol without a mark is a gap until something is said about its amendments. */
export function amendmentGaps(protocol: Protocol): number {
  const { amendments, registeredAt, statements } = protocol;
  const isSettled = registeredAt || statements.noAmendments || (statements.noProtocol && statements.notRegistered);
  const isOpen = confirmationOf(protocol) || (amendments.length === 0 && !isSettled);
  return amendments.filter(({ reason }) => !reason).length + (isOpen ? 1 : 0);
}

function markText({ action, registeredAt }: Schemas['MarkEvent']): string {
  if (action === 'marked') return `marked the protocol as registered as of ${dateTime(registeredAt!)}`;
  return action === 'withdrawn' ? 'withdrew the mark' : 'confirmed that there is no further amendment';
}

/** It has either a text or a change. */
export type HistoryEntry = { key: string; at: string; text?: string; change?: Schemas['Amendment'] };

/** Newest first. */
export function timelineOf(
  { changes, marks, versions }: Schemas['ProtocolHistory'],
  nameOf: (id: string) => string,
): HistoryEntry[] {
  const entries: HistoryEntry[] = [
    ...changes.map((change) => ({ key: change.id, at: change.at, change })),
    ...marks.map((mark, at) => ({
      key: `mark ${at}`,
      at: mark.at,
      text: `${nameOf(mark.actorId)} ${markText(mark)}.`,
    })),
    ...versions.map(({ id, name, at }) => ({ key: id, at, text: `The version “${name}” fixed the protocol.` })),
  ];
  return entries.sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).reverse();
}
