// Reads what each page says about the sources of a review's studies.
import assert from 'node:assert/strict';
import type { Schemas } from './caller.js';
import { parseRecords } from './csv.js';
import { expectFlow, importCsv } from './flow.js';
import { read } from './merging.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** Imports a record for each number. Records with equal numbers match. */
export async function search(review: Review, source: string, numbers: number[], query = ''): Promise<string> {
  const file = `pmid,title\n${numbers.map((n) => `${n},Study ${n}\n`).join('')}`;
  return (await importCsv(review, file, `?source=${source}${query}`)).id;
}

export async function studyIds(review: Review): Promise<(n: number) => string> {
  const { items }: Schemas['StudyPage'] = await read(review, 'studies');
  return (n) => items.find(({ pmid }) => pmid === `${n}`)!.id;
}

export const exported = async (review: Review, name: string) =>
  parseRecords((await review.admin.get(`${review.path}/exports/${name}`)).text);

/** Undoes the import, checks that it did what its preview said, and returns the preview's numbers that are not 0. */
export async function undoAsPreviewed(review: Review, id: string): Promise<Partial<Schemas['UndoPreview']>> {
  const plan: Schemas['UndoPreview'] = await read(review, `imports/${id}/undo-preview`);
  const { counts }: Schemas['OperationView'] = await body(review.admin.finish(`${review.path}/imports/${id}/undo`));
  assert.equal(counts.removed, plan.removed);
  assert.equal(counts.stayed, plan.workedOn + plan.matchedSince + plan.locked);
  return Object.fromEntries(Object.entries(plan).filter(([, value]) => typeof value === 'number' && value > 0));
}

/** PRISMA, Sources, the methods and the export must all give these sources, with these numbers of records. */
export async function expectSources(review: Review, records: Record<string, number>): Promise<void> {
  const { counts } = await expectFlow(review, {});
  const { parts } = counts.find(({ key }) => key === 'database_results')!;
  assert.deepEqual(Object.fromEntries(parts.map(({ label, n }) => [label, n])), records);

  const { items }: Schemas['SearchedSources'] = await read(review, 'update/sources');
  assert.deepEqual(items.map(({ source }) => source).sort(), Object.keys(records).sort());

  const { text } = await review.admin.get(`${review.path}/exports/methods.txt`);
  const [sources] = /Records were identified from .*?\)\. /.exec(text) ?? [''];
  const printed = [...sources.matchAll(/(\w+) \(n = (\d+)[;)]/g)];
  assert.deepEqual(Object.fromEntries(printed.map(([, name, n]) => [name, Number(n)])), records);
  assert.doesNotMatch(text, /searches (also )?covered/);

  const counted: Record<string, number> = {};
  for (const row of await exported(review, 'study-sources.csv'))
    if (row['counted'] === 'true') counted[row['source']!] = (counted[row['source']!] ?? 0) + 1;
  assert.deepEqual(counted, records);
}
