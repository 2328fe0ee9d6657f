// What is asked once above an outcome's table.
import type { Editor } from '../editor';
import { Input } from '../inputs';
import { QuestionBlock } from '../question-block';
import { placeOf } from '../../../rules/tree';
import type { Outcome } from './outcome';

type Props = { outcome: Outcome; editor: Editor; onPerRow?: () => void };

export function OutcomeSettings({ outcome: { fields, shared }, editor, onPerRow }: Props) {
  const { form, readOnly } = editor;
  const editable = readOnly ? [] : shared;
  return (
    <div class="settings">
      {fields.map((node) => (
        <QuestionBlock key={node.question.id} node={node} editor={editor} compact={Boolean(node.question.measures)} />
      ))}
      {editable.map((nodes) => {
        const { question, answer } = nodes[0]!;
        return (
          <div key={question.id} class="question compact">
            <div class="label">{question.label}</div>
            <Input
              question={question}
              options={question.options ?? []}
              value={answer?.value}
              invalid={false}
              compact
              onChange={(value) => form.apply(nodes.map((node) => ({ ...placeOf(node), value })))}
            />
          </div>
        );
      })}
      {readOnly && shared.map(([node]) => <QuestionBlock node={node!} editor={editor} />)}
      {editable.length > 0 && (
        <button type="button" class="quiet" onClick={onPerRow}>
          Differs by row
        </button>
      )}
    </div>
  );
}
