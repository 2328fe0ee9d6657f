import { valuesAgree } from './equality';
import type { Answer, FormTree } from './tree';

/** "Mean (Pain, Aspirin): 12 → 21", for each value that was changed, added or removed. */
export function changesBetween(before: FormTree, after: FormTree): string[] {
  const textIn = (tree: FormTree, place: Answer) => {
    const answer = tree.answerAt(place);
    return answer ? tree.describe(answer) : 'no answer';
  };
  const line = (tree: FormTree) => (answer: Answer) =>
    `${tree.fullLabel(answer)}: ${textIn(before, answer)} → ${textIn(after, answer)}`;
  const differs = (answer: Answer) =>
    !valuesAgree(after.questions.get(answer.question), before.answerAt(answer)?.value, answer.value);
  return [
    ...after.inOrder().filter(differs).map(line(after)),
    ...before
      .inOrder()
      .filter((answer) => !after.answerAt(answer))
      .map(line(before)),
  ];
}
