// Reads a PRISMA flow, and checks that it adds up.
import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

const equations = [
  'database_results register_results = duplicates excluded_automatic excluded_other dbr_awaiting_screening records_screened',
  'website_results organisation_results citations_results = other_duplicate_records other_removed other_awaiting_screening other_screened_out other_sought_reports',
  'records_screened = records_excluded dbr_sought_reports',
  ...['dbr', 'other'].flatMap((column) =>
    [
      '*_sought_reports = *_notretrieved_reports *_awaiting_assessment *_assessed',
      '*_assessed = *_excluded *_included',
    ].map((equation) => equation.replaceAll('*', column)),
  ),
  'new_reports = dbr_included other_included',
  'total_reports dropped_reports = previous_reports new_reports',
  'total_studies dropped_studies = previous_studies new_studies',
];

/** `expected` has counts by key, and parts as `key/label`. */
export async function expectFlow(
  review: Review,
  expected: Record<string, number>,
  query = '',
): Promise<Schemas['Flow']> {
  const { flow }: Schemas['FlowView'] = await body(review.admin.get(`${review.path}/prisma${query}`));
  const numbers = new Map<string, number>(
    flow.counts.flatMap(({ key, n, parts }) => [
      [key, n] as const,
      ...parts.map((part) => [`${key}/${part.label}`, part.n] as const),
    ]),
  );
  for (const key of ['dropped_studies', 'dropped_reports']) if (!numbers.has(key)) numbers.set(key, 0);
  for (const equation of equations) {
    const [left, right] = equation
      .split(' = ')
      .map((side) => side.split(' ').reduce((sum, key) => sum + numbers.get(key)!, 0));
    assert.ok(left === right, equation);
  }
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map((key) => [key, numbers.get(key)])), expected);
  return flow;
}

export const importCsv = (review: Review, text: string, query = ''): Promise<Schemas['OperationView']> =>
  body(review.admin.finish(`${review.path}/imports${query}`, { text, headers: { 'Content-Type': 'text/csv' } }));
