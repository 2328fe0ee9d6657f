// One answer: its control, note and quotes.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { QuoteField } from '../quotes/quote-field';
import { setReadingFigure } from '../viewer/open-pdf';
import type { NodeProps } from './editor';
import { Input } from './inputs';
import { useTopic } from './use-form';

type Props = NodeProps & { invalid: boolean; compact?: boolean };

export function AnswerField({ node: { question, path, answer }, editor: { form }, invalid, compact }: Props) {
  const place = { question: question.id, path };
  const [noteOpen, setNoteOpen] = useState(false);
  const noteBox = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => (noteOpen ? noteBox.current?.focus() : undefined), [noteOpen]);
  useTopic(form, question.target);
  // Retyping a value withdraws the answer for a moment, which must not cost its note and quotes.
  const last = useRef(answer);
  if (answer) last.current = answer;
  return (
    <>
      <Input
        question={question}
        options={form.tree.options(question)}
        value={answer?.value}
        invalid={invalid}
        compact={compact}
        onChange={(value) => form.change(place, value, last.current?.notes ?? null, last.current?.quotes)}
      />
      {question.kind === 'series' && (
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
              onInput={(event) => form.change(place, answer.value, event.currentTarget.value || null, answer.quotes)}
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
          onChange={(quotes) => form.change(place, answer.value, answer.notes, quotes)}
        >
          Add quote
        </QuoteField>
      )}
    </>
  );
}
