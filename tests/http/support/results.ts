// Nested answers, and the exports for analysis.
import { randomUUID } from 'node:crypto';
import type { Caller, Schemas } from './caller.js';
import { parseRecords } from './csv.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** Answers by question. A unit's answer is `{ instances }`: each instance's answers, with its name under the unit's id.
 * `$id` sets an instance's id, for references. */
export type Tree = { [question: string]: Schemas['AnswerValue'] | { instances: Tree[] } };
type Change = Schemas['SaveRequest']['answers'];

const scale = [
  { id: 'a', label: 'Low risk' },
  { id: 'b', label: 'High risk' },
];
/** A form that every export for analysis can be made of. */
export const questions: Schemas['QuestionInput'][] = [
  { id: 'blinding', label: 'Blinding <b> & co', kind: 'choice', options: scale, measures: 'biasDomain' },
  { id: 'overall', label: 'All in all', kind: 'choice', options: scale, measures: 'biasOverall' },
  { id: 'arm', label: 'Arms', kind: 'unit', measures: 'arm' },
  { id: 'control', label: 'Control?', kind: 'boolean', unit: 'arm', measures: 'control' },
  { id: 'n', label: 'Size', kind: 'integer', unit: 'arm', measures: 'participants' },
  { id: 'deaths', label: 'Deaths', kind: 'integer', unit: 'arm', measures: 'events' },
  { id: 'pain', label: 'Pain', kind: 'series', unit: 'arm', measures: 'se' },
];

export function flatten(tree: Tree, path: Schemas['PathStep'][] = []): NonNullable<Change> {
  return Object.entries(tree).flatMap(([question, value]) =>
    typeof value === 'object' && 'instances' in value
      ? value.instances.flatMap(({ $id = randomUUID(), ...instance }) =>
          flatten(instance, [...path, { question, element: $id as string }]),
        )
      : [{ question, path, value, baseRevision: null }],
  );
}

/** For the outcomes template: an outcome's own answers, and its rows. Two rows are those of Drug and Placebo. */
export type OutcomeTable = [outcome: Tree, ...rows: Tree[]];

export function outcomeTables(tables: OutcomeTable[], study: Tree = {}): Tree {
  const arms = ['Drug', 'Placebo'].map((arm, at) => ({ $id: randomUUID(), arm, control: at === 1 }));
  const results = (rows: Tree[]) =>
    rows.map((row, at) => ({ result: 'Result', ...(rows.length === 2 && { resultArm: [arms[at]!.$id] }), ...row }));
  const instances = tables.map(([outcome, ...rows]) => ({
    outcome: 'Pain',
    ...outcome,
    time: { instances: [{ time: '1 year', result: { instances: results(rows) } }] },
  }));
  return { design: 'parallel', arm: { instances: arms }, outcome: { instances }, ...study };
}

export async function complete(
  review: Review,
  person: Caller,
  study: string,
  tree: Tree,
  formVersion = 1,
): Promise<void> {
  await body(
    person.post(`${review.session(study)}/complete`, review.body({}, { answers: flatten(tree), formVersion })),
  );
}

export async function exported(review: Review, name: string, query = ''): Promise<string> {
  const reply = review.admin.get(`${review.path}/forms/${review.form}/exports/${name}${query}`);
  await body(reply);
  return (await reply).text;
}

/** These columns of each row, joined by `|`. */
export const cells = (csv: string, ...columns: string[]) =>
  parseRecords(csv).map((row) => columns.map((name) => row[name]).join('|'));
