import { elementOf, type Answer, type FormTree } from './tree';

/** "Participants (Aspirin): 40". `tree` gives the names of the groups that the answer belongs to. */
export function AnswerText({ answer, tree }: { answer: Answer; tree: FormTree }) {
  const groups = (answer.path ?? [])
    .filter(({ question }) => question !== answer.question)
    .map((step) => tree.answers.find((other) => other.question === step.question && elementOf(other) === step.element))
    .flatMap((group) => (group ? [tree.describe(group)] : []));
  return (
    <p>
      {tree.label(answer)}
      {groups.length > 0 && ` (${groups.join(', ')})`}: <b>{tree.describe(answer)}</b>
    </p>
  );
}
