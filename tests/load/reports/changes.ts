// A version with every proposed analysis, and a review that has changed since.
import assert from 'node:assert/strict';
import type { Review } from './review.js';

type Proposals = { proposals: { definition: object }[]; sorting: object };
type Changes = { analyses: { steps: unknown[] }[] };

export async function createAnalyses({ admin, path }: Review): Promise<void> {
  const { proposals, sorting } = JSON.parse(
    (await admin.get(`${path}/analysis-proposals?withProtocol=false`)).toString(),
  ) as Proposals;
  await admin.post(`${path}/interventions`, { sorting });
  for (const { definition } of proposals) await admin.post(`${path}/analyses`, { definition });
}

/** After createAnalyses. Returns a function that reads the changes uncached. Fails unless an analysis has a step. */
export async function publishAndChange(review: Review): Promise<() => Promise<Buffer>> {
  const { admin, path } = review;
  const read = async <T>(part: string) => JSON.parse((await admin.get(`${path}/${part}`)).toString()) as T;
  const { id } = await admin.post(`${path}/versions`, { name: 'Published' });
  const { items } = await read<{ items: { studyId: string }[] }>('prisma/studies?count=total_studies_ma&limit=1');
  await admin.post(`${path}/studies/${items[0]!.studyId}/remove`, { reason: 'Retracted' });
  const { analyses } = await read<Changes>(`versions/${id}/changes`);
  assert.ok(analyses.some(({ steps }) => steps.length > 0));
  return () => admin.get(`${path}/versions/${id}/changes?uncached=true`);
}
