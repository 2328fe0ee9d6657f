// Bulk updates over HTTP.
import type { Reply, Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export const fileOf = (text: string | Uint8Array) => ({
  text,
  headers: { 'Content-Type': 'application/octet-stream' },
});

/** The finished operation, with the members of its summary. */
export async function summaryOf(request: Promise<Reply>): Promise<Schemas['OperationView'] & Schemas['BulkReport']> {
  const operation = await body(request);
  return { ...operation, ...operation.result.bulkUpdate };
}

export const bulkUpdate = (review: Review, lines: string[], query = '') =>
  summaryOf(review.admin.finish(`${review.path}/bulk-updates${query}`, fileOf(lines.join('\n'))));

export const undoUpdate = (review: Review, id: string) =>
  summaryOf(review.admin.finish(`${review.path}/bulk-updates/${id}/undo`));

/** The review's studies in the order they were added, without the members that only move forward. */
export async function contents(review: Review): Promise<Schemas['StudyView'][]> {
  const { items } = await body(review.admin.get(`${review.path}/studies?limit=500`));
  return review.studies.map((id) => ({
    ...items.find((study: { id: string }) => study.id === id),
    version: 0,
    stamp: '',
    metadataVersion: 0,
  }));
}
