// A review with a summary of findings, and ratings for it.
import { confirm, proposed } from './analyses.js';
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { reviewOf } from './outcome-form.js';
import { means, trial } from './pooling.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export type Row = Schemas['GradeRowView'];
type Steps = Partial<Record<Schemas['GradeDomain'], [levels: number, reason?: string]>>;

/** A trial with 100 participants in each arm. */
export const deaths =
  (drug: number, placebo: number, biasOverall = 'Low') =>
  () => ({
    ...trial(
      { outcome: 'Death', format: 'events', direction: 'lower' },
      { Drug: { events: drug, participants: 100 }, Placebo: { events: placebo, participants: 100 } },
    )(),
    biasOverall,
  });

export const TRIALS = [
  deaths(20, 30),
  deaths(24, 40, 'High'),
  deaths(21, 30),
  deaths(0, 0),
  means({ Drug: 30, Placebo: 40 }, { listed: 'pain' }),
];

/** Stores every proposed analysis: Death, then Pain. */
export async function analyseAll(review: Review): Promise<Review> {
  while ((await proposed(review)).proposals.length > 0) await confirm(review);
  return review;
}

/** Replaces the protocol's statements. */
export async function stateKind(review: Review, kind = 'intervention', subjects = 'people'): Promise<Review> {
  const { version = 0, statements } = await body(review.admin.get(`${review.path}/protocol`));
  await body(
    review.admin.post(`${review.path}/protocol`, {
      baseVersion: version,
      statements: { ...statements, kind, subjects },
    }),
  );
  return review;
}

export const gradedReview = async (daemon: Daemon): Promise<Review> =>
  analyseAll(await stateKind(await reviewOf(daemon, TRIALS)));

export const summaryOf = (review: Review, query = ''): Promise<Schemas['GradeSummary']> =>
  body(review.admin.get(`${review.path}/summary-of-findings${query}`));

export function judgement(steps: Steps = {}, design: Schemas['GradeDesign'] = 'randomised') {
  const all = {
    riskOfBias: [0],
    inconsistency: [0],
    indirectness: [0],
    imprecision: [0],
    publicationBias: [0],
    ...steps,
  };
  return { design, steps: Object.entries(all).map(([domain, [levels, reason]]) => ({ domain, levels, reason })) };
}

/** What a request says about the row that its sender saw. */
export const seen = (row: Row) => ({ rowId: row.id, baseVersion: row.rating?.version ?? 0, resultId: row.result!.id });

/** Stores the proposed table with these members in its rows, and rates each row. Returns the rows. */
export async function rateAll(
  review: Review,
  rating: object = {},
  members: object = {},
  table: object = {},
): Promise<Row[]> {
  const post = (path: string, request: object) => body(review.admin.post(`${review.path}/${path}`, request));
  const { definition } = (await summaryOf(review)).proposals[0]!;
  const rows = definition.rows.map((row) => ({ ...row, ...members }));
  const { id } = await post('grade-tables', { definition: { ...definition, ...table, rows } });
  for (const row of (await summaryOf(review)).tables[0]!.rows)
    await post(`grade-tables/${id}/rate`, { ...seen(row), judgement: { ...judgement(), ...rating } });
  return (await summaryOf(review)).tables[0]!.rows;
}
