// The numbers of the builder's questions. Pure.
import { FormTree, type Question } from '../../rules/tree';
import { inOrder } from './edit';
import { outcomeListOf } from './outcomes';

/** The many questions behind the outcome tables seldom need editing, so the builder folds them. */
export const isFolded = (tree: FormTree, group: Question): boolean =>
  outcomeListOf(tree.inside(group.id)) !== undefined;

/** By id. Folded questions are numbered under their group, as 11.1, so that 12 follows 11. */
export function questionNumbers(questions: Question[]): Map<string, string> {
  const tree = new FormTree(questions, []);
  const numbers = new Map<string, string>();
  let last = 0;
  for (const question of inOrder(tree)) {
    if (numbers.has(question.id)) continue;
    numbers.set(question.id, String(++last));
    const folded = isFolded(tree, question) ? inOrder(tree, question.id) : [];
    for (const [at, { id }] of folded.entries()) numbers.set(id, `${last}.${at + 1}`);
  }
  return numbers;
}
