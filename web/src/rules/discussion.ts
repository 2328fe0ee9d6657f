// A study's discussion in the order in which it is shown. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from './format';

type Stage = Schemas['StageView'];
type Discussion = Schemas['DiscussionView'];

export type Entry = { id: string; at: string; stageId?: string } & (
  { message: Schemas['MessageView'] } | { query: Schemas['DiscussedQuery'] } | { request: Schemas['ChangeRequestView'] }
);

/** `stage` is missing for the entries of stages that were deleted. */
export type Section = { stage?: Stage; entries: Entry[] };

export function entriesOf({ messages, queries, changeRequests }: Discussion, stages: Stage[]): Entry[] {
  const stageOf = (form: string) => stages.find(({ formId }) => formId === form)?.id;
  return [
    ...messages.map((message) => ({ id: message.id, at: message.writtenAt, stageId: message.stageId, message })),
    ...queries.map((query) => ({ id: query.query.id, at: query.raisedAt, stageId: stageOf(query.formId), query })),
    ...changeRequests.map((request) => ({
      id: request.id,
      at: request.requestedAt,
      stageId: request.stageId,
      request,
    })),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
}

/** By stage, in the order of `stages`, and oldest first in each. */
export function sectionsOf(discussion: Discussion, stages: Stage[]): Section[] {
  const entries = entriesOf(discussion, stages);
  const isIn = (stage: Stage) => (entry: Entry) => entry.stageId === stage.id;
  return [
    { entries: entries.filter((entry) => !stages.some((stage) => isIn(stage)(entry))) },
    ...stages.map((stage) => ({ stage, entries: entries.filter(isIn(stage)) })),
  ].filter((section) => section.entries.length > 0);
}

const DAY_MS = 86_400_000;

/** What a contact with the authors still waits for. Nothing once a reply is logged. */
export function waitText(contact: Schemas['MessageView'], messages: Schemas['MessageView'][], now: number) {
  if (messages.some(({ contactId, removed }) => contactId === contact.id && !removed)) return undefined;
  const days = Math.floor((now - Date.parse(contact.writtenAt)) / DAY_MS);
  return days < 1 ? 'No reply yet' : `No reply for ${count(days, 'day')}`;
}

/** "today", "9 Dec", or "9 Dec 2025" in another year. */
export function dayText(instant: string, now: number): string {
  const [day, today] = [new Date(instant), new Date(now)];
  if (day.toDateString() === today.toDateString()) return 'today';
  const year = day.getFullYear() === today.getFullYear() ? undefined : 'numeric';
  return day.toLocaleDateString('en-GB', { day: 'numeric', month: 'short', year });
}
