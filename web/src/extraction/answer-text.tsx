import type { Answer, FormTree } from './tree';

/** "Participants (Aspirin): 40". `tree` gives the names of the groups that the answer belongs to. */
export function AnswerText({ answer, tree }: { answer: Answer; tree: FormTree }) {
  return (
    <p>
      {tree.fullLabel(answer)}: <b>{tree.describe(answer)}</b>
    </p>
  );
}
