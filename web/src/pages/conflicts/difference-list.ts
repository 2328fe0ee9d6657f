// What a comparison lists: one entry for each thing to settle, pairings first and reworded texts last. Pure.
import { compareTimes } from '../../rules/time-order';
import { compareNames, groupBy, keyOf, type FormTree } from '../../rules/tree';
import type { Row } from '../../rules/resolution';
import { haveSameNumbers } from '../../rules/wording';
import { givenBy, type Differences } from './differences';

/**
 * pairing    instances with different names, which their numbers suggest are one
 * unmatched  an instance that some reviewers lack
 * name       one instance under different names
 * answer     any other answer
 * wording    a free text that everybody gave
 */
export type DifferenceKind = 'pairing' | 'unmatched' | 'name' | 'answer' | 'wording';

export type Difference = {
  id: string;
  kind: DifferenceKind;
  /** The rows of a group have the same answers, and are settled together. Only a pairing has several groups. */
  groups: Row[][];
  isOpen: boolean;
};

export type ListSource = {
  differences: Differences;
  /** The final answers so far. */
  tree: FormTree;
  /** Pairs of instances to offer as one. */
  suggested: [Row, Row][];
  isOpen: (row: Row) => boolean;
  isDisputed: (row: Row) => boolean;
};

export const firstRow = ({ groups }: Difference): Row => groups[0]![0]!;

/** The rows that hold the candidate's answer or blank. Undefined for somebody who has no part in a pairing. */
export const groupOf = ({ kind, groups }: Difference, candidate: string): Row[] | undefined =>
  kind === 'pairing' ? groups.find(([row]) => givenBy(row!, candidate)) : groups[0];

export const numbersDiffer = (difference: Difference): boolean =>
  !haveSameNumbers(firstRow(difference).values.map(({ value }) => String(value)));

/** The texts that Keep my wording settles. */
export const rewordings = (list: Difference[], own: string): Difference[] =>
  list.filter((each) => each.kind === 'wording' && each.isOpen && givenBy(firstRow(each), own) && !numbersDiffer(each));

/** The first open difference after the one with this id, going round at the end. */
export function nextOpen(list: Difference[], id?: string): Difference | undefined {
  const at = list.findIndex((each) => each.id === id) + 1;
  return [...list.slice(at), ...list.slice(0, at)].find(({ isOpen }) => isOpen);
}

const entry = ({ isOpen }: ListSource, kind: DifferenceKind, ...groups: Row[][]): Difference => ({
  id: keyOf(groups[0]![0]!),
  kind,
  groups,
  isOpen: groups.flat().some(isOpen),
});

function listInstances(source: ListSource, rows: Row[]): Difference[] {
  const { differences, suggested, isOpen } = source;
  const groups = differences.groups(rows);
  const groupWith = (row: Row) => groups.find((group) => group.includes(row));
  const partners = new Map<Row[], Set<Row[]>>();
  for (const [row, named] of suggested.filter((both) => both.every(isOpen))) {
    const [group, target] = [groupWith(row), groupWith(named)];
    if (group && target) partners.set(target, (partners.get(target) ?? new Set<Row[]>()).add(group));
  }
  const joining = new Set([...partners.values()].flatMap((others) => [...others]));
  return groups.flatMap((group) => {
    const { length } = group[0]!.values;
    if (partners.has(group)) return entry(source, 'pairing', group, ...partners.get(group)!);
    if (joining.has(group)) return [];
    return entry(source, length > 0 && length < differences.asked(group[0]!).length ? 'unmatched' : 'name', group);
  });
}

function listAnswers(source: ListSource, rows: Row[]): Difference[] {
  const { differences, tree, isOpen } = source;
  const identity = (row: Row) => JSON.stringify([differences.repeatKeyOf(row), isOpen(row), tree.answerAt(row)?.value]);
  return [...groupBy(rows, identity).values()].map((group) =>
    entry(source, differences.isWording(group[0]!) ? 'wording' : 'answer', group),
  );
}

/** As the form asks them: by its top question, then by the names of the instances, then by question. */
function inFormOrder({ differences, tree }: ListSource, list: Difference[]): Difference[] {
  const positions = new Map([...tree.questions.keys()].map((id, position) => [id, position]));
  const positionOf = (question: string) => positions.get(question) ?? positions.size;
  const compareName = (a = '', b = '') => compareTimes(a, b) || compareNames(a, b);
  return list.sort((left, right) => {
    const [a, b] = [firstRow(left), firstRow(right)];
    const others = differences.namesOf(b);
    return (
      positionOf(a.path?.[0]?.question ?? a.question) - positionOf(b.path?.[0]?.question ?? b.question) ||
      differences.namesOf(a).reduce((order, name, depth) => order || compareName(name, others[depth]), 0) ||
      differences.namesOf(a).length - others.length ||
      positionOf(a.question) - positionOf(b.question)
    );
  });
}

/** What lies in an instance or depends on an answer is listed once that is settled. */
export function listDifferences(source: ListSource): Difference[] {
  const { differences, tree, isDisputed } = source;
  const rows = differences.rows.filter((row) => isDisputed(row) && tree.asks(row));
  const isInstance = ({ question }: Row) => tree.questions.get(question)?.kind === 'unit';
  const answers = inFormOrder(
    source,
    listAnswers(
      source,
      rows.filter((row) => !isInstance(row)),
    ),
  );
  return [
    ...inFormOrder(source, listInstances(source, rows.filter(isInstance))),
    ...answers.filter(({ kind }) => kind === 'answer'),
    ...answers.filter(({ kind }) => kind === 'wording'),
  ];
}
