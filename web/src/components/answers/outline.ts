// A form's sections with their questions and outcome tables, and what each still lacks. Pure.
import { doubtsIn } from '../../rules/doubts';
import { count } from '../../rules/format';
import { keyOf, placeOf, type FormTree, type Node } from '../../rules/tree';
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
  /** The key of the first node in it that needs an answer or a choice. */
  firstOpen?: string;
};

export type OutlineSection = { title: string; entries: OutlineEntry[] };

/** Whether the reviewers differ at a node, and nobody has chosen yet. */
type IsUndecided = (node: Node) => boolean;

const hasAnswer = ({ answer, elements }: Node): boolean => answer !== undefined || elements.length > 0;

const withDescendants = (nodes: Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...withDescendants(node.elements.flatMap(({ children }) => children))]);

/** Differences hide the rest, since a choice may fill what is empty. The outline leads to the first gap that is named. */
function gapsOf(nodes: Node[], isUndecided: IsUndecided, rows?: string): Pick<OutlineEntry, 'lacks' | 'firstOpen'> {
  const undecided = nodes.find(isUndecided);
  if (undecided) return { lacks: 'to decide', firstOpen: keyOf(placeOf(undecided)) };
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

function entriesOf(tree: FormTree, node: Node, isUndecided: IsUndecided): OutlineEntry[] {
  const own = { label: node.question.label, key: keyOf(placeOf(node)), isAnswered: hasAnswer(node) };
  if (!nestsByOutcome(tree, node.question)) return [{ ...own, ...gapsOf(withDescendants([node]), isUndecided) }];
  const tables = outcomesOf(tree, node, { needsAttention: isUndecided, addedSubgroups: {} }).map((outcome) => {
    const { children } = node.elements.find(({ answer }) => keyOf(answer) === outcome.key)!;
    const gaps = gapsOf(withDescendants(children), isUndecided, gapsInRows(tree, outcome));
    return { ...own, label: outcome.name, outcome: outcome.name, ...gaps };
  });
  return [{ ...own, ...gapsOf([node], isUndecided) }, ...tables];
}

export function outlineOf(tree: FormTree, isUndecided: IsUndecided = () => false): OutlineSection[] {
  const sections: OutlineSection[] = [];
  for (const node of tree.roots) {
    if (node.heading || sections.length === 0) sections.push({ title: node.heading ?? 'Questions', entries: [] });
    sections.at(-1)!.entries.push(...entriesOf(tree, node, isUndecided));
  }
  return sections;
}
