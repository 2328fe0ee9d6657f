// Which repeated questions make a grid, and which rows it still lacks. Pure.
import type { FormTree, Node, Option, Question } from './tree';
import { hasElements } from './tree';

const MAX_ADDED_ROWS = 200;

/** Numbers are easier to copy from a paper's table into a table. Nested lists do not fit a cell. */
export const isGrid = (inside: Question[]): boolean =>
  inside.some(({ kind }) => kind === 'integer' || kind === 'decimal') &&
  inside.every((question) => question.kind !== 'series' && !hasElements(question));

/** The questions by which each instance of a unit points to something else, such as its arm and its outcome. */
export const linksOf = (tree: FormTree, unit: Question): Question[] =>
  tree.inside(unit.id).filter(({ kind, target, parent }) => kind === 'reference' && target !== unit.id && !parent);

/** The combinations of link targets that have no instance yet. Each has one option for each of `linksOf`. */
export function missingRows(tree: FormTree, { question, elements }: Node): Option[][] {
  const links = linksOf(tree, question);
  const targets = links.map((link) => tree.options(link));
  if (links.length === 0 || targets.reduce((rows, { length }) => rows * length, 1) > MAX_ADDED_ROWS) return [];
  const present = new Set(
    elements.map(({ answer: { path } }) => links.map(({ id }) => tree.answerAt({ question: id, path })?.value).join()),
  );
  return targets
    .reduce<Option[][]>((rows, options) => rows.flatMap((row) => options.map((option) => [...row, option])), [[]])
    .filter((row) => !present.has(row.map(({ id }) => id).join()));
}
