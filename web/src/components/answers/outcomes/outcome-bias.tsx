// An outcome's risk of bias, below its table: a row for each domain.
import type { Editor } from '../editor';
import { QuestionBlock } from '../question-block';
import { copiedBias, splitBias } from './bias';
import type { Outcome } from './outcome';

type Props = { outcome: Outcome; previous?: Outcome; editor: Editor };

export function OutcomeBias({ outcome, previous, editor }: Props) {
  const { form, readOnly, comparison } = editor;
  const { domains } = splitBias(outcome.fields);
  if (domains.length === 0) return null;
  return (
    <div class="outcome-bias" role="group" aria-label={`${outcome.name}: risk of bias`}>
      {domains.map((nodes) => {
        const { id, help } = nodes[0]!.question;
        return (
          <div key={id} class="settings">
            {nodes.map((node) => (
              <QuestionBlock
                key={node.question.id}
                node={node}
                editor={editor}
                compact={node === nodes[0] || (node.question.kind === 'text' && !node.question.help)}
              />
            ))}
            {help && !readOnly && <small>{help}</small>}
          </div>
        );
      })}
      {previous && !readOnly && !comparison && (
        <button type="button" class="quiet" onClick={() => form.apply(copiedBias(domains, previous.fields))}>
          Copy missing judgements from “{previous.name}”
        </button>
      )}
    </div>
  );
}
