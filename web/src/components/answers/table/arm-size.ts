// The n that is asked once for an arm. Pure.
//
// It needs no question in the form: the arm's own answer keeps it as a line of its note, with its quotes. Each of the
// arm's results stores a copy, so analyses, exports and comparisons read it as they read any other n.
import type { Place } from '@evidenced/client';
import { linesOf } from '../../../rules/doubts';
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
  type Value,
} from '../../../rules/tree';
import type { Row } from './cells';

/** The column in the table of arms. */
export const ARM_SIZE = {
  id: '[n]',
  label: 'n',
  kind: 'integer',
  measures: 'participants',
  min: '1',
  help: 'Goes into each result of this arm that has no n of its own.',
} as Question;

const SIZE_PREFIX = 'n = ';
/** The note of a copy. */
export const COPY_NOTE = 'The arm’s n';

const isSize = ({ measures, kind }: Question) => measures === 'participants' && kind === 'integer';
const isSizeLine = (line: string) => line.startsWith(SIZE_PREFIX);

export const isCopy = (answer?: Pick<Edit, 'notes'>): boolean => linesOf(answer?.notes).includes(COPY_NOTE);

export const withoutCopyNote = (notes: Edit['notes']): string | null =>
  linesOf(notes)
    .filter((line) => line !== COPY_NOTE)
    .join('\n') || null;

/** An arm's note, with the line for its n apart. */
export const splitSize = (notes: Edit['notes']) => ({
  size: linesOf(notes).filter(isSizeLine).join(', '),
  note: linesOf(notes)
    .filter((line) => !isSizeLine(line))
    .join('\n'),
});

/** False if the results have no n, or the form has its own question for an arm's. */
export const hasArmSizes = (tree: FormTree, arms: Question): boolean =>
  !tree.inside(arms.id).some(isSize) &&
  [...tree.questions.values()].some((question) => isSize(question) && tree.frame(question).length > 0);

/** As the answer of ARM_SIZE. A final answer has the notes of all reviewers, and no n while theirs differ. */
export function armSize(tree: FormTree, { question, path }: Place): Answer | undefined {
  const { notes, quotes } = tree.answerAt({ question, path }) ?? {};
  const [line, other] = new Set(linesOf(notes).filter(isSizeLine));
  if (!line || other) return undefined;
  const text = line.slice(SIZE_PREFIX.length);
  return {
    question: ARM_SIZE.id,
    path,
    value: /^\d+$/.test(text) ? Number(text) : text,
    notes: splitSize(notes).note,
    quotes,
  };
}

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
  const arm = isSize(node.question) && !row.needsOwnSize ? armOf(tree, row) : undefined;
  const size = arm && armSize(tree, arm);
  return typeof size?.value === 'number' ? size : undefined;
}

/** A final answer has the quotes of all reviewers, and a copy takes those that have its number. */
export function copyOf({ value, quotes }: Pick<Edit, 'value' | 'quotes'>): Omit<Edit, keyof Place> {
  const own = quotes?.filter(({ text }) => tokensOf(text).some((token) => amountOf(token) === value));
  return { value, notes: COPY_NOTE, quotes: own?.[0] ? own : (quotes ?? []) };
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

/** Sets or withdraws the arm's n, and brings the copies up to date. `notes` are the arm's other lines. */
export function armSizeEdits(
  tree: FormTree,
  arm: Answer,
  value: Value | undefined,
  quotes: Edit['quotes'],
  notes: Edit['notes'] = tree.answerAt(arm)?.notes,
  settlesSize: Row['settlesSize'] = () => true,
): Edit[] {
  // Until the arm has an n, its cell shows neither its note nor its quotes, so they must not be lost unseen.
  const hidden = armSize(tree, arm) ? undefined : tree.answerAt(arm);
  const kept = quotes?.[0] ? quotes : (hidden?.quotes ?? []);
  const lines = [...new Set([...linesOf(hidden?.notes), ...linesOf(notes)])].filter((line) => !isSizeLine(line));
  if (value !== undefined) lines.unshift(SIZE_PREFIX + String(value));
  const isOwn = (row: Result) => {
    const other = armOf(tree, row);
    return other !== undefined && keyOf(other) === keyOf(arm);
  };
  return [
    { ...(tree.answerAt(arm) ?? arm), notes: lines.join('\n') || null, quotes: kept },
    ...resultsIn(tree.roots)
      .filter(isOwn)
      .filter(({ nodes }) => nodes.every((node) => !isSize(node.question) || node.answer || settlesSize(node)))
      .flatMap((row) => sizeEdit(tree, row, { value, quotes: kept })),
  ];
}
