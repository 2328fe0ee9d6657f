// A form's sections with their questions and outcome tables, and what each still lacks. Pure.
import { doubtsIn } from '../../rules/doubts';
import { count } from '../../rules/format';
import { keyOf, placeOf, type FormTree, type Node } from '../../rules/tree';
import type { Comparison } from './editor';
import { nestsByOutcome, outcomesOf } from './outcomes/by-outcome';
import type { Outcome } from './outcomes/outcome';
import { isNumeric, readCell, type Row } from './table/cells';

export type OutlineEntry = {
  label: string;
  /** The key of its question at the top level. */
  key: string;
  /** Set for one of that question's outcome tables. */
  outcome?: string;
  isAnswered: boolean;
  /** What it lacks, such as "2 empty rows". An optional question lacks nothing. */
  lacks?: string;
  /** How many differences it has left. */
  differences?: number;
  /** The key of the first node in it that needs an answer or a choice. */
  firstOpen?: string;
};

export type OutlineSection = { title: string; entries: OutlineEntry[] };

/** Where the reviewers differ, and nobody has chosen yet. */
type Undecided = Pick<Comparison, 'isOpen' | 'countOpen'>;
const NOTHING_UNDECIDED: Undecided = { isOpen: () => false, countOpen: () => 0 };

const hasAnswer = ({ answer, elements }: Node): boolean => answer !== undefined || elements.length > 0;

const withDescendants = (nodes: Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...withDescendants(node.elements.flatMap(({ children }) => children))]);

/** Differences hide the rest, since a choice may fill what is empty. The outline leads to the first gap that is named. */
function gapsOf(
  nodes: Node[],
  undecided: Undecided,
  rows?: string,
): Pick<OutlineEntry, 'lacks' | 'differences' | 'firstOpen'> {
  const open = nodes.find(undecided.isOpen);
  if (open) {
    const differences = undecided.countOpen(nodes);
    return {
      lacks: differences > 1 ? `${differences} to decide` : 'to decide',
      differences,
      firstOpen: keyOf(placeOf(open)),
    };
  }
  const doubted = nodes.find(({ answer }) => doubtsIn(answer?.notes).length > 0);
  const unanswered = nodes.filter((node) => node.question.required && !hasAnswer(node));
  const required = nodes.length === 1 ? 'required' : `${count(unanswered.length, 'answer')} required`;
  const first = doubted ?? (rows ? undefined : unanswered[0]);
  return {
    lacks: [doubted && 'to check', rows, unanswered[0] && required].filter(Boolean).join(', ') || undefined,
    firstOpen: first && keyOf(placeOf(first)),
  };
}

/** A row can have its arm's n without a result. */
const isResult = ({ question }: Node): boolean => isNumeric(question) && question.measures !== 'participants';

/** Events, and an arm's mean or median, cannot be analysed without it. */
const NEEDS_SIZE: (string | undefined)[] = ['events', 'cases', 'mean', 'median', 'correlation'];

function gapsInRows(tree: FormTree, { times }: Outcome): string | undefined {
  const isFilled = (row: Row) => (node: Node) => readCell(tree, row, node).value !== undefined;
  const hasResult = (row: Row) => row.nodes.filter(isResult).some(isFilled(row));
  // A paper that gives its subgroups need not give all participants too.
  const rows = times.flatMap(({ rows: own }) =>
    own.some((row) => row.subgroup && hasResult(row)) ? own.filter((row) => row.subgroup || hasResult(row)) : own,
  );
  const empty = rows.filter((row) => !hasResult(row));
  if (empty.length === rows.length) return 'no numbers';
  const unsized = rows.filter(
    (row) =>
      row.nodes.some(({ question, answer }) => answer && NEEDS_SIZE.includes(question.measures)) &&
      row.nodes.some((node) => node.question.measures === 'participants' && !isFilled(row)(node)),
  );
  const gaps = [
    empty[0] && count(empty.length, 'empty row'),
    unsized[0] && `${count(unsized.length, 'row')} without n`,
  ];
  return gaps.filter(Boolean).join(', ') || undefined;
}

function entriesOf(tree: FormTree, node: Node, undecided: Undecided): OutlineEntry[] {
  const own = { label: node.question.label, key: keyOf(placeOf(node)), isAnswered: hasAnswer(node) };
  if (!nestsByOutcome(tree, node.question)) return [{ ...own, ...gapsOf(withDescendants([node]), undecided) }];
  const tables = outcomesOf(tree, node, { needsAttention: undecided.isOpen, addedSubgroups: {} }).map((outcome) => {
    const { children } = node.elements.find(({ answer }) => keyOf(answer) === outcome.key)!;
    const gaps = gapsOf(withDescendants(children), undecided, gapsInRows(tree, outcome));
    return { ...own, label: outcome.name, outcome: outcome.name, ...gaps };
  });
  return [{ ...own, ...gapsOf([node], undecided) }, ...tables];
}

export function outlineOf(tree: FormTree, undecided = NOTHING_UNDECIDED): OutlineSection[] {
  const sections: OutlineSection[] = [];
  for (const node of tree.roots) {
    if (node.heading || sections.length === 0) sections.push({ title: node.heading ?? 'Questions', entries: [] });
    sections.at(-1)!.entries.push(...entriesOf(tree, node, undecided));
  }
  return sections;
}

/** Each difference counts, as it does beside Finalise. Any other entry that lacks something counts once. */
export const countToDo = (entries: OutlineEntry[]): number =>
  entries.reduce((sum, { lacks, differences }) => sum + (differences || (lacks ? 1 : 0)), 0);
