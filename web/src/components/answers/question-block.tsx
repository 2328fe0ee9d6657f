// One question at one path: its label, hints and errors, and its answer or its repeated questions.
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { AnswerField } from './answer-field';
import { isJudgementRow } from './appraisal/judgements';
import type { NodeProps } from './editor';
import { Elements } from './elements';
import { Messages } from './messages';
import { Arms, isArmList } from './outcomes/arms';
import { nestsByOutcome } from './outcomes/by-outcome';
import { Outcomes } from './outcomes/outcomes';
import { hasElements, keyOf, placeOf, type Question } from '../../rules/tree';
import { useTopic } from './use-form';

function hintOf({ help, min, max }: Question): string {
  const range = min && max ? `From ${min} to ${max}.` : min ? `At least ${min}.` : max && `At most ${max}.`;
  return [help, range].filter(Boolean).join(' ');
}

export function SectionHeading({ node: { path, heading }, editor }: NodeProps) {
  const Heading = path.length === 0 && !editor.readOnly ? 'h2' : 'p';
  return heading ? <Heading class="section">{heading}</Heading> : null;
}

type Props = NodeProps & {
  /** For a setting above a table. */
  compact?: boolean;
  /** The reason for the judgement above it. */
  isReason?: boolean;
  hidesHeading?: boolean;
  /** Shown below the answer's control. */
  children?: ComponentChildren;
};

export function QuestionBlock({ node, editor, compact, isReason, hidesHeading, children }: Props) {
  const id = useId();
  const { question, answer } = node;
  const { form, readOnly } = editor;
  const key = keyOf(placeOf(node));
  useTopic(form, key);
  const invalid = editor.errorsAt(key).length > 0;
  const isJudgement = !compact && isJudgementRow(question, form.tree.options(question));
  const section = !hidesHeading && <SectionHeading node={node} editor={editor} />;
  const List = isArmList(form.tree, question) ? Arms : nestsByOutcome(form.tree, question) ? Outcomes : Elements;
  if (readOnly && node.elements.length === 0)
    return (
      <>
        {section}
        {answer && (
          <p class="final-answer">
            {question.label}: <b>{form.tree.describe(answer)}</b> <small>{answer.notes}</small>
          </p>
        )}
      </>
    );
  return (
    <>
      {section}
      <div
        class={`question ${invalid ? 'invalid' : ''} ${compact ? 'compact' : ''} ${isReason ? 'reason' : ''} ${answer ? 'answered' : ''} ${isJudgement ? 'judgement' : ''}`}
        role="group"
        aria-label={question.label}
        aria-describedby={id}
        data-answer={key}
        data-question={question.id}
        tabIndex={-1}
      >
        <div class="label">
          <strong>{question.label}</strong>{' '}
          {question.required && !readOnly && !(compact && answer) && <small>required</small>}
        </div>
        <div id={id} class="about">
          {!readOnly && !compact && hintOf(question) && <small>{hintOf(question)}</small>}
          {question === editor.explainsFilling && (
            <small class="fill-hint">
              To fill a cell from the PDF, click the cell, select the number, and press Enter.
            </small>
          )}
          <Messages nodes={[node]} editor={editor} />
        </div>
        {editor.comparison?.show([node], compact)}
        {hasElements(question) ? (
          <List node={node} editor={editor} />
        ) : (
          <AnswerField
            node={node}
            editor={editor}
            invalid={invalid}
            compact={compact}
            placeholder={isReason ? 'Reason for your judgement' : undefined}
          >
            {children}
          </AnswerField>
        )}
      </div>
    </>
  );
}
