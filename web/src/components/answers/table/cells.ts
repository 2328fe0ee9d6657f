// The rows of a table of answers, and the edits that entering values into their cells makes. Pure.
import type { Place } from '@evidenced/client';
import { isArmSize } from '../../../rules/arm-copies';
import { saysNotReported } from '../../../rules/printed/fill';
import { readEntered } from '../../../rules/spelt-numbers';
import {
  hasElements,
  placeOf,
  type Answer,
  type Edit,
  type FormTree,
  type Node,
  type Question,
  type Value,
} from '../../../rules/tree';
import { copyEdits, resultSizeEdits } from './arm-size';

export const NOT_REPORTED = 'NR';

export type Row = {
  /** Stays the same when the first value creates the row's instance. */
  key: string;
  label: string;
  nodes: Node[];
  instance?: Answer;
  /** What creates the instance, while there is none. */
  creation?: Edit[];
  /** In a comparison, typing writes no copy of an arm's n, since that could settle a difference unseen. */
  makesNoCopies?: boolean;
};

export type Entry = Omit<Edit, keyof Place> & { node: Node };

export const isNumeric = ({ kind }: Question): boolean => kind === 'integer' || kind === 'decimal';
export const fitsCell = (question: Question): boolean => question.kind !== 'series' && !hasElements(question);

/** Unreadable text is kept as typed, so a draft stores it and Save explains it. */
export function numericValue({ kind }: Question, text: string): Value | undefined {
  const { number } = readEntered(kind === 'integer' ? kind : 'decimal', text);
  return number && kind === 'integer' ? Number(number) : (number ?? (text || undefined));
}

/** The row's list of unreported numbers, if it can name this question. */
export const unreportedList = (row: Row, { measures }: Question): Node | undefined =>
  row.nodes.find(
    ({ question }) => question.measures === 'notReported' && question.options?.some(({ id }) => id === measures),
  );

const itemsOf = (answer?: Answer): string[] => [answer?.value ?? []].flat().map(String);

/** What a cell shows, and the answer that has its note and quotes. */
export function readCell(tree: FormTree, row: Row, node: Node): { value?: Value; answer?: Answer } {
  const own = tree.answerAt(placeOf(node));
  if (own) return { value: own.value, answer: own };
  const list = unreportedList(row, node.question);
  const answer = list && tree.answerAt(placeOf(list));
  return itemsOf(answer).includes(node.question.measures!) ? { value: NOT_REPORTED, answer } : {};
}

/** A number and "not reported" replace each other. A row with a number gets its arm's n. */
export function editsFor(tree: FormTree, row: Row, entries: Entry[]): Edit[] {
  if (row.creation && entries.every(({ value }) => value === undefined)) return [];
  if (entries.length === 0) return [];
  const list = entries.map(({ node }) => unreportedList(row, node.question)).find(Boolean);
  const before = list && tree.answerAt(placeOf(list));
  const unreported = new Set(itemsOf(before));
  const edits = entries.map(({ node, ...content }): Edit => {
    const isUnreported = unreportedList(row, node.question) && saysNotReported(content.value);
    unreported[isUnreported ? 'add' : 'delete'](node.question.measures!);
    return isUnreported ? placeOf(node) : { ...content, ...placeOf(node) };
  });
  const value = [...unreported];
  if (list && value.join() !== itemsOf(before).join())
    edits.push({ ...before, ...placeOf(list), value: value.length > 0 ? value.sort() : undefined });
  return [...(row.creation ?? []), ...edits, ...copyEdits(tree, row, edits), ...followingEdits(tree, row, edits)];
}

/** If the edits are of an arm's n, what they do to its results. */
export function followingEdits(tree: FormTree, { instance, makesNoCopies }: Row, edits: Edit[]): Edit[] {
  const size = edits.find(({ question }) => isArmSize(tree.questions.get(question)!));
  return size && instance && !makesNoCopies ? resultSizeEdits(tree, instance, size) : [];
}

/** The questions that any of the rows asks, in the form's order. */
export function columnsOf(
  tree: FormTree,
  rows: Row[],
  isShown: (node: Node, row: Row) => boolean = () => true,
): Question[] {
  const shown = new Set(
    rows.flatMap((row) => row.nodes.filter((node) => isShown(node, row)).map(({ question }) => question)),
  );
  const unit = rows.find(({ nodes }) => nodes[0])?.nodes[0]!.path.at(-1)!.question;
  return unit ? tree.inside(unit).filter((question) => shown.has(question)) : [];
}
