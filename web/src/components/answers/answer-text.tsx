import type { ComponentChildren } from 'preact';
import type { Answer, FormTree } from '../../rules/tree';

type Props = { answer: Answer; tree: FormTree; children?: ComponentChildren };

/** "Participants (Aspirin): 40". `tree` gives the names of the groups that the answer belongs to. */
export function AnswerText({ answer, tree, children }: Props) {
  return (
    <p>
      {tree.fullLabel(answer)}: <b>{tree.describe(answer)}</b>
      {children}
    </p>
  );
}
