// One answer: its control, note and quotes.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { doubtsOf } from '../../rules/doubts';
import { hasSeveralConcerns, proposedOverall } from '../../rules/overall-bias';
import { keyOf, type Value } from '../../rules/tree';
import { QuoteField } from '../quotes/quote-field';
import { setReadingFigure } from '../viewer/open-pdf';
import type { NodeProps } from './editor';
import { answerTarget } from './fill/targets';
import { useBox } from './fill/use-box';
import { Input } from './inputs';
import { Series } from './series';
import { focusIn } from './table/focus';
import { RowDoubts } from './table/row-doubts';
import { JUDGEMENTS_TOPIC, useTopic } from './use-form';

type Props = NodeProps & {
  invalid: boolean;
  compact?: boolean;
  placeholder?: string;
  /** Shown below the control. */
  children?: ComponentChildren;
};

export function AnswerField({ node, editor, invalid, compact, placeholder, children }: Props) {
  const { form } = editor;
  const { question, path, answer } = node;
  const place = { question: question.id, path };
  const [noteOpen, setNoteOpen] = useState(false);
  const noteBox = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => (noteOpen ? noteBox.current?.focus() : undefined), [noteOpen]);
  const isOverall = question.measures === 'biasOverall';
  useTopic(form, isOverall ? JUDGEMENTS_TOPIC : question.target);
  const proposed = isOverall && !answer && !compact ? proposedOverall(form.tree, question, path) : undefined;
  // Retyping a value withdraws the answer for a moment, which must not cost its note and quotes.
  const last = useRef(answer);
  if (answer) last.current = answer;
  const number = useRef<HTMLDivElement>(null);
  const handlers = useBox(form, node, {
    target: () => answerTarget(form.tree, node),
    focus: () => focusIn(number.current),
  });
  const isSeries = question.kind === 'series';

  function change(value: Value | undefined) {
    const quotes =
      value === undefined ? undefined : form.cursor.takeQuotes(keyOf(place), last.current?.quotes, isSeries);
    // Typing settles a number's doubts. Those of a series may be about another of its points.
    form.change(place, value, last.current?.notes ?? null, quotes, isSeries ? last.current?.marks : null);
  }

  return (
    <>
      {isSeries ? (
        <Series form={form} node={node} onChange={(points) => change(points[0] && points)} />
      ) : (
        <Input
          question={question}
          options={form.tree.options(question)}
          value={answer?.value}
          proposed={proposed}
          invalid={invalid}
          compact={compact}
          placeholder={placeholder}
          box={{ ...handlers, ref: number }}
          onChange={change}
        />
      )}
      {proposed && (
        <small class="proposal">
          The worst domain suggests “{proposed.label}”. Click it if you agree.
          {hasSeveralConcerns(form.tree, question, path) &&
            ' Some concerns in several domains can justify a high risk.'}
        </small>
      )}
      {children}
      {doubtsOf(answer).length > 0 && (
        <RowDoubts row={{ key: keyOf(place), label: '', nodes: [node] }} editor={editor} />
      )}
      {isSeries && (
        <button type="button" class="quiet read-series" onClick={() => setReadingFigure(true)}>
          Read from a figure
        </button>
      )}
      {answer &&
        (noteOpen || answer.notes ? (
          <label>
            <small>Note</small>
            <textarea
              ref={noteBox}
              rows={1}
              value={answer.notes ?? ''}
              onFocus={() => setNoteOpen(true)}
              onInput={(event) =>
                form.change(place, answer.value, event.currentTarget.value || null, answer.quotes, answer.marks)
              }
            />
          </label>
        ) : (
          <button type="button" class="quiet corner" onClick={() => setNoteOpen(true)}>
            Add note
          </button>
        ))}
      {answer && (
        <QuoteField
          quotes={answer.quotes ?? []}
          onChange={(quotes) => form.change(place, answer.value, answer.notes, quotes, answer.marks)}
        >
          Add quote
        </QuoteField>
      )}
    </>
  );
}
