import type { Answer, FormTree } from './tree';

/** "Participants (Aspirin): 40". `tree` gives the names of the groups that the answer belongs to. */
export function AnswerText({ answer, tree }: { answer: Answer; tree: FormTree }) {
  const groups = tree
    .namesOn((answer.path ?? []).filter(({ question }) => question !== answer.question))
    .filter(Boolean);
  return (
    <p>
      {tree.label(answer)}
      {groups.length > 0 && ` (${groups.join(', ')})`}: <b>{tree.describe(answer)}</b>
    </p>
  );
}
