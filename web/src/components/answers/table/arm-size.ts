// Copies an arm's n into its results while a reviewer types, so that each row is stored whole. Pure.
import type { Place } from '@evidenced/client';
import { armSize, isCopy } from '../../../rules/arm-copies';
import { amountOf } from '../../../rules/printed/statements';
import { tokensOf } from '../../../rules/printed/tokens';
import {
  elementOf,
  keyOf,
  placeOf,
  type Answer,
  type Edit,
  type FormTree,
  type Node,
  type Question,
} from '../../../rules/tree';
import type { Row } from './cells';

const isSize = ({ measures, kind }: Question) => measures === 'participants' && kind === 'integer';

type Result = Pick<Row, 'nodes' | 'creation'>;

/** The arm whose participants the row describes. A subgroup has only some of them. */
function armOf(tree: FormTree, { nodes, creation }: Result): Place | undefined {
  const valueOf = (node: Node) =>
    (creation?.find((edit) => keyOf(edit) === keyOf(placeOf(node))) ?? tree.answerAt(placeOf(node)))?.value;
  if (nodes.some((node) => node.question.measures === 'subgroup' && valueOf(node))) return undefined;
  const link = nodes.find(({ question }) => question.measures === 'arm' && question.kind === 'reference');
  if (link) return tree.instances(link.question.target!).find((arm) => elementOf(arm) === String(valueOf(link)));
  const path = nodes[0]?.path.slice(0, -1) ?? [];
  const unit = tree.questions.get(path.at(-1)?.question ?? '');
  return unit?.measures === 'arm' ? { question: unit.id, path } : undefined;
}

/** The n that this cell of a result would take from its arm. */
export function offeredSize(tree: FormTree, row: Row, node: Node): Answer | undefined {
  const arm = isSize(node.question) && !row.makesNoCopies ? armOf(tree, row) : undefined;
  const size = arm && armSize(tree, arm);
  return typeof size?.value === 'number' ? size : undefined;
}

/** A final answer has the quotes of all reviewers, and a copy takes those that have its number. */
export function copyOf({ value, quotes }: Pick<Edit, 'value' | 'quotes'>): Omit<Edit, keyof Place> {
  const own = quotes?.filter(({ text }) => tokensOf(text).some((token) => amountOf(token) === value));
  return { value, marks: { fromArm: true }, quotes: own?.[0] ? own : (quotes ?? []) };
}

/**
 * The edit that a row's n needs after `edits`: a copy if the row then has a number, and no copy if it has none.
 * An n of its own and “not reported” stay.
 */
function sizeEdit(
  tree: FormTree,
  { nodes }: Result,
  size?: Pick<Edit, 'value' | 'quotes'>,
  edits: Edit[] = [],
): Edit[] {
  const after = (node: Node) =>
    edits.find((edit) => keyOf(edit) === keyOf(placeOf(node))) ?? tree.answerAt(placeOf(node));
  const cell = nodes.find(({ question }) => isSize(question));
  const old = cell && tree.answerAt(placeOf(cell));
  const isUnreported = nodes.some(
    (node) => node.question.measures === 'notReported' && [after(node)?.value].flat().includes('participants'),
  );
  if (!cell || isUnreported || (old && !isCopy(old))) return [];
  const hasNumber = nodes.some(
    (node) => node !== cell && ['integer', 'decimal'].includes(node.question.kind) && after(node)?.value !== undefined,
  );
  if (!hasNumber || typeof size?.value !== 'number') return old ? [placeOf(cell)] : [];
  return [{ ...placeOf(cell), ...copyOf(size), ...(old && { notes: old.notes }) }];
}

/** What `edits` to a row's other cells do to its n. */
export function copyEdits(tree: FormTree, row: Row, edits: Edit[]): Edit[] {
  const cell = row.nodes.find(({ question }) => isSize(question));
  const size = cell && offeredSize(tree, row, cell);
  if (!size || edits.some(({ question }) => question === cell.question.id)) return [];
  return sizeEdit(tree, row, size, edits).filter((edit) => edit.value !== tree.answerAt(edit)?.value);
}

const resultsIn = (nodes: Node[]): Result[] =>
  nodes.flatMap(({ elements }) => elements.flatMap(({ children }) => [{ nodes: children }, ...resultsIn(children)]));

/** What a new n of the arm, or its withdrawal, does to the copies in its results. */
export function resultSizeEdits(tree: FormTree, arm: Place, size: Pick<Edit, 'value' | 'quotes'>): Edit[] {
  const isOwn = (row: Result) => {
    const other = armOf(tree, row);
    return other !== undefined && keyOf(other) === keyOf(arm);
  };
  return resultsIn(tree.roots)
    .filter(isOwn)
    .flatMap((row) => sizeEdit(tree, row, size));
}
