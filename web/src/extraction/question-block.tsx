// One question at one path: its label, hints and errors, and its answer or its repeated questions.
import { useId } from 'preact/hooks';
import { AnswerField } from './answer-field';
import type { NodeProps } from './editor';
import { Elements } from './elements';
import { hasElements, keyOf, type Question } from './tree';
import { useTopic } from './use-form';

function hintOf({ help, min, max }: Question): string {
  const range = min && max ? `From ${min} to ${max}.` : min ? `At least ${min}.` : max && `At most ${max}.`;
  return [help, range].filter(Boolean).join(' ');
}

/** `row` names the row of the grid that this is a cell of. The column's header then shows the label. */
export function QuestionBlock({ node, editor, row }: NodeProps & { row?: string }) {
  const id = useId();
  const { question, path, heading } = node;
  const key = keyOf({ question: question.id, path });
  useTopic(editor.form, key);
  const errors = editor.errorsAt(key);
  const invalid = errors.length > 0;
  const warning = editor.warningAt(key);
  const Heading = path.length === 0 ? 'h2' : 'p';
  const messages = errors.filter(Boolean).map((message) => <p class="error">{message}</p>);
  return (
    <>
      {heading && !row && <Heading class="section">{heading}</Heading>}
      <div
        class={`question ${invalid ? 'invalid' : ''}`}
        role="group"
        aria-label={row ? `${row}: ${question.label}` : question.label}
        aria-describedby={id}
        data-question={question.id}
        tabIndex={-1}
      >
        {!row && (
          <div class="label">
            <strong>{question.label}</strong> {question.required && <small>required</small>}
          </div>
        )}
        <div id={id} class="about">
          {!row && hintOf(question) && <small>{hintOf(question)}</small>}
          {messages}
          {warning && !invalid && (
            <p class="caution" role="status">
              {warning}
            </p>
          )}
        </div>
        {editor.compare(node)}
        {hasElements(question) ? (
          <Elements node={node} editor={editor} />
        ) : (
          <AnswerField node={node} editor={editor} invalid={invalid} compact={Boolean(row)} />
        )}
      </div>
    </>
  );
}
