// A screening stage with priority order.
import { setTimeout } from 'node:timers/promises';
import { until } from '../locks/cluster.js';
import type { Caller, Schemas } from './caller.js';
import { body, type Screening } from './screening.js';

/** The ranking once it reflects every change so far. */
export async function ranked({ review, path }: Screening, query = ''): Promise<Schemas['RankingView']> {
  for (const deadline = Date.now() + 300_000; Date.now() < deadline; await setTimeout(15)) {
    const ranking: Schemas['RankingView'] = await body(review.admin.get(`${path}/ranking${query}`));
    if (ranking.current) return ranking;
  }
  throw new Error('timed out waiting for the ranking');
}

/** Retries while it is Fenced, because the pool can open, and outdate the ranking, just after `ranked`. */
export async function closeScreening(
  { review, path }: Screening,
  request: Schemas['CloseScreeningRequest'],
): Promise<void> {
  await body(
    until('a current ranking', async () => {
      const reply = await review.admin.finish(`${path}/ranking/close`, { body: request });
      return reply.problem.outcome === 'Fenced' ? undefined : reply;
    }),
  );
}

/** Votes on the study that Next offers, and returns it. */
export async function screenNext(
  screening: Screening,
  reviewer: Caller,
  includes: (study: string) => boolean,
): Promise<string> {
  const { study, reason } = await screening.next(reviewer);
  if (study === null) throw new Error(`no study: ${reason}`);
  await body(screening.decide(reviewer, study, includes(study) ? 'include' : 'exclude'));
  return study;
}
