// What a form lacks, with one gap for each answer. The outline counts the gaps, and Complete asks about them. Pure.
import type { Place } from '@evidenced/client';
import type { AnswerError } from '../../api/validation';
import { openDoubts } from '../../rules/doubts';
import { keyOf, placeOf, type FormTree, type Node } from '../../rules/tree';
import { armResults, outcomesAcross, resultsUnit } from './outcomes/by-arm';
import { nestsByOutcome, outcomesOf } from './outcomes/by-outcome';
import { measuring, type Outcome } from './outcomes/outcome';
import { offeredSize } from './table/arm-size';
import { isNumeric, readCell, type Row } from './table/cells';

/** The daemon refuses the form. */
type ErrorKind = 'required' | 'invalid' | 'leftover';
/** The daemon accepts the form, but the analyses may not be able to use it. */
type WarningKind = 'doubt' | 'noArms' | 'noResults' | 'noNumbers' | 'emptyCell' | 'noSize';

export type Gap = {
  kind: ErrorKind | WarningKind;
  place: Place;
  /** The name of its outcome or arm, or the text of its doubt. */
  subject?: string;
};

export const isError = ({ kind }: Gap): boolean => kind === 'required' || kind === 'invalid' || kind === 'leftover';

export const withDescendants = (nodes: Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...withDescendants(node.elements.flatMap(({ children }) => children))]);

/** A row can have its arm's n without a result. */
const isResult = ({ question }: Node): boolean => isNumeric(question) && question.measures !== 'participants';

/** Events, and an arm's mean or median, cannot be analysed without it. */
const NEEDS_SIZE: (string | undefined)[] = ['events', 'cases', 'mean', 'median', 'correlation'];

/** An empty row may not be stored yet, so the gaps of its cells are at the outcome. */
function tableGaps(tree: FormTree, { times, instances, name }: Outcome): Gap[] {
  const isFilled = (row: Row, node: Node) => readCell(tree, row, node).value !== undefined;
  const hasResult = (row: Row) => row.nodes.some((node) => isResult(node) && isFilled(row, node));
  // A paper that gives its subgroups need not give all participants too.
  const rows = times.flatMap(({ rows: own }) =>
    own.some((row) => row.subgroup && hasResult(row)) ? own.filter((row) => row.subgroup || hasResult(row)) : own,
  );
  const emptyCells = rows
    .filter((row) => !hasResult(row))
    .flatMap((row) => row.nodes.filter((node) => isNumeric(node.question) && !isFilled(row, node)));
  const atOutcome = (kind: WarningKind, length: number) =>
    Array.from({ length }, (): Gap => ({ kind, place: instances[0]!, subject: name }));
  if (!rows.some(hasResult)) return atOutcome('noNumbers', emptyCells.length || 1);
  const sizes = rows
    .filter((row) => row.nodes.some(({ question, answer }) => answer && NEEDS_SIZE.includes(question.measures)))
    .flatMap((row) => {
      const size = measuring(row.nodes, 'participants');
      return size && !isFilled(row, size) && !offeredSize(tree, row, size) ? size : [];
    });
  return [
    ...atOutcome('emptyCell', emptyCells.length),
    ...sizes.map((node): Gap => ({ kind: 'noSize', place: placeOf(node) })),
  ];
}

const needsAttention = () => false;

/** The gaps of each table of a list of outcomes, or of a list of arms that holds the results. */
function gapsByTable(tree: FormTree, list: Node): Gap[][] {
  if (nestsByOutcome(tree, list.question))
    return outcomesOf(tree, list, { needsAttention, addedSubgroups: {} }).map((outcome) => tableGaps(tree, outcome));
  const unit = list.question.measures === 'arm' ? resultsUnit(tree, list.question) : undefined;
  if (!unit || !tree.inside(unit.id).some(isNumeric)) return [];
  // In these forms an arm need not have every outcome, so a single empty row is no gap.
  return outcomesAcross(tree, armResults(list, unit), { needsAttention, isPerRow: () => false }).map((outcome) =>
    tableGaps(tree, outcome).filter(({ kind }) => kind !== 'emptyCell'),
  );
}

/** The gaps that the daemon would accept. */
export function warningsOf(tree: FormTree): Gap[] {
  const lists = withDescendants(tree.roots).filter(({ question }) => question.kind === 'unit');
  const arms = lists.filter(({ question }) => question.measures === 'arm');
  const outcomes = lists.filter(({ question }) => question.measures === 'outcome');
  const tables = lists.flatMap((list) => gapsByTable(tree, list));
  const ifAllEmpty = (kind: WarningKind, nodes: Node[]): Gap[] =>
    nodes[0] && nodes.every(({ elements }) => elements.length === 0) ? [{ kind, place: placeOf(nodes[0]) }] : [];
  // An effect estimate needs no arms.
  const hasNumbers = tables.some((gaps) => gaps[0]?.kind !== 'noNumbers');
  return [
    ...openDoubts(tree).map(({ answer, text }): Gap => ({ kind: 'doubt', place: answer, subject: text })),
    ...(hasNumbers ? [] : ifAllEmpty('noArms', arms)),
    ...ifAllEmpty('noResults', outcomes),
    ...tables.flat().filter(({ place }) => !tree.isUnderRemovedOutcome(place)),
  ];
}

/** `errors` are the daemon's. An answer that it refuses counts once, whatever else is wrong with it. */
export function gapsOf(tree: FormTree, errors: AnswerError[]): Gap[] {
  const refused = new Map(
    errors.map((error): [string, Gap] => {
      const kind = error.code === 'required' ? 'required' : tree.asks(error) ? 'invalid' : 'leftover';
      return [keyOf(error), { kind, place: error }];
    }),
  );
  return [...refused.values(), ...warningsOf(tree).filter(({ place }) => !refused.has(keyOf(place)))];
}
