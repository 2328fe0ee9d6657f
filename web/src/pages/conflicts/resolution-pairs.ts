// Which differently named instances are probably the same, judged by their roles and numbers. Pure.
import { elementOf, groupBy, nodeKeyOf, type Question } from '../../rules/tree';
import type { Row } from '../../rules/resolution';
import { ComparedArms } from './compared-arms';

type Match = { row: Row; other: Row; score: number };

/** They tell arms apart, but are the same for all outcomes and time points. */
const SIZES: Question['measures'][] = ['participants', 'personTime'];

const numbersOf = ({ question, values }: Row): string[] =>
  values
    .filter(({ value }) => typeof value !== 'object' && /^-?\d+(\.\d+)?$/.test(String(value)))
    .map(({ value }) => `${question} ${Number(value)}`);

/** By instance id, the numbers below it and those beside a reference to it. */
function numbersByInstance(rows: Row[]): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  for (const siblings of groupBy(rows, ({ path }) => JSON.stringify(path ?? [])).values()) {
    const enclosing = siblings[0]!.path?.map(({ element }) => element) ?? [];
    const targets = siblings.flatMap(({ values }) =>
      values.flatMap(({ value }) => (Array.isArray(value) ? value.map(String) : [])),
    );
    const numbers = siblings.flatMap(numbersOf);
    for (const id of [...enclosing, ...targets]) {
      const known = found.get(id) ?? new Set<string>();
      numbers.forEach((number) => known.add(number));
      found.set(id, known);
    }
  }
  return found;
}

const shareCandidate = (row: Row, other: Row): boolean =>
  row.values.some((a) => other.values.some((b) => a.candidate === b.candidate));

const firstLabel = (row: Row): string => row.values[0]!.candidate;

/** The share of the smaller set that the other has too. */
const overlap = (a = new Set<string>(), b = new Set<string>()): number =>
  [...a].filter((number) => b.has(number)).length / Math.max(1, Math.min(a.size, b.size));

/** Whether both would give one instance two partners of the same candidate. */
const compete = (a: Match, b: Match): boolean =>
  (a.row === b.row && shareCandidate(a.other, b.other)) || (a.other === b.other && shareCandidate(a.row, b.row));

/**
 * Arguments for `pair`: instances that share at least half their numbers, and match nothing else as well. A control is
 * never offered for a treatment. Arms whose numbers seem swapped are offered by their roles.
 */
export function suggestPairs(rows: Row[], questions: Question[]): [Row, Row][] {
  const measures = new Map(questions.map(({ id, measures }) => [id, measures]));
  const all = numbersByInstance(rows);
  const results = numbersByInstance(rows.filter(({ question }) => !SIZES.includes(measures.get(question))));
  const evidenceOf = (row: Row) => (measures.get(row.question) === 'arm' ? all : results).get(elementOf(row)!);
  const arms = new ComparedArms(questions, rows);
  const swapped = arms.swaps().flatMap(({ treated, control }) => [treated, control]);
  const scoreOf = (row: Row, other: Row) =>
    swapped.some((both) => both.every((arm) => arm.row === row || arm.row === other) && both[0].row !== both[1].row)
      ? 1
      : overlap(evidenceOf(row), evidenceOf(other));
  const instances = rows.filter((row) => elementOf(row) && !row.agreed && typeof row.values[0]?.value === 'string');
  const matches = [...groupBy(instances, nodeKeyOf).values()].flatMap((siblings) =>
    siblings.flatMap((row) =>
      siblings
        .filter((other) => firstLabel(other) < firstLabel(row) && !shareCandidate(row, other))
        // Namesakes that stand apart were separated, or belong to arms that are not paired yet.
        .filter((other) => other.values[0]!.value !== row.values[0]!.value)
        .filter((other) => arms.isControl(other) === arms.isControl(row))
        .map((other) => ({ row, other, score: scoreOf(row, other) }))
        .filter(({ score }) => score >= 0.5),
    ),
  );
  const clear = matches.filter((a) => !matches.some((b) => a !== b && b.score >= a.score && compete(a, b)));
  // With three candidates, all join one instance: pairs do not chain.
  const direct = clear.filter(({ other }) => !clear.some(({ row }) => row === other));
  const pairs = [...new Map(direct.map(({ row, other }) => [row, other]))];
  // The second name is kept, and a name on the form's list is the one that other studies have.
  const listed = questions.flatMap(({ options = [] }) =>
    options.flatMap(({ label, outcome }) => (outcome ? [label, ...(outcome.times ?? [])] : [])),
  );
  const isListed = ({ values }: Row) => listed.includes(String(values[0]!.value));
  const hasOnePartner = (row: Row) => pairs.filter(([, other]) => other === row).length === 1;
  return pairs.map(([row, other]) =>
    isListed(row) && !isListed(other) && hasOnePartner(other) ? [other, row] : [row, other],
  );
}
