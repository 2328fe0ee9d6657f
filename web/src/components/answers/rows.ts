// Which repeated questions make a grid, and which rows it still lacks. Pure.
import { fitsCell, isNumeric } from './table/cells';
import type { Answer, FormTree, Node, Question, Value } from '../../rules/tree';

const MAX_ADDED_ROWS = 200;

/** An instance to add: its name, and its answers by question id. */
export type NewRow = { name: string; answers: [string, Value][] };

/** Numbers are easier to copy from a paper's table into a table. Nested lists do not fit a cell. */
export const isGrid = (inside: Question[]): boolean => inside.some(isNumeric) && inside.every(fitsCell);

/** The questions by which each instance of a unit points to something else, such as its arm and its outcome. */
export const linksOf = (tree: FormTree, unit: Question): Question[] =>
  tree.inside(unit.id).filter(({ kind, target, parent }) => kind === 'reference' && target !== unit.id && !parent);

/** The combinations of link targets that have no instance yet. */
function missingCombinations(tree: FormTree, { question, elements }: Node): NewRow[] {
  const links = linksOf(tree, question);
  const targets = links.map((link) => tree.options(link));
  if (targets.reduce((rows, { length }) => rows * length, 1) > MAX_ADDED_ROWS) return [];
  const present = new Set(
    elements.map(({ answer: { path } }) => links.map(({ id }) => tree.answerAt({ question: id, path })?.value).join()),
  );
  return targets
    .reduce<typeof targets>((rows, options) => rows.flatMap((row) => options.map((option) => [...row, option])), [[]])
    .filter((row) => !present.has(row.map(({ id }) => id).join()))
    .map((row) => ({
      name: row.map(({ label }) => label).join(', '),
      answers: row.map(({ id }, index) => [links[index]!.id, [id]]),
    }));
}

/** The rows that the same unit has elsewhere, such as the outcomes of the other arms, with their time points. */
function missingFromOthers(tree: FormTree, { question, elements }: Node): NewRow[] {
  const times = tree.inside(question.id).filter(({ measures, kind }) => measures === 'time' && kind !== 'reference');
  const rowOf = ({ path, value }: Answer): NewRow => ({
    name: String(value),
    answers: times.flatMap(({ id }): NewRow['answers'] => {
      const time = tree.answerAt({ question: id, path });
      return time ? [[id, time.value]] : [];
    }),
  });
  const rows = new Map(tree.instances(question.id).map((answer) => [JSON.stringify(rowOf(answer)), rowOf(answer)]));
  for (const { answer } of elements) rows.delete(JSON.stringify(rowOf(answer)));
  return [...rows.values()].filter(({ name }) => name);
}

export function missingRows(tree: FormTree, node: Node): NewRow[] {
  if (node.question.kind !== 'unit') return [];
  if (linksOf(tree, node.question).length > 0)
    return isGrid(tree.inside(node.question.id)) ? missingCombinations(tree, node) : [];
  return node.path.length > 0 ? missingFromOthers(tree, node) : [];
}
