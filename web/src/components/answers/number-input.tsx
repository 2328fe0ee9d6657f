// A number as the user types it. Unreadable text is passed on as typed, so a draft keeps it and Save refuses it.
import type { Ref } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import { readTransfer } from '../viewer/transfer';
import { rangeProblem, type NumberKind } from '../../rules/numbers';
import { readEntered } from '../../rules/spelt-numbers';
import type { BoxHandlers } from './fill/use-box';

export type NumberBox = BoxHandlers & { ref: Ref<HTMLDivElement> };

type Props = {
  label: string;
  kind: NumberKind;
  value: string;
  min?: string;
  max?: string;
  /** The server has refused the value. */
  invalid?: boolean;
  /** The value is a word that may stand in for the number. */
  isExempt?: boolean;
  box?: NumberBox;
  onChange: (value: string) => void;
};

const STARTS_WITH_NUMBER = /^\s*[-−–+]?[.,·]?\d/;

export function NumberInput({ label, kind, value, min, max, invalid, isExempt, box: handlers, onChange }: Props) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState('');
  const [isTyping, setIsTyping] = useState(false);
  const valueOf = (text: string) => readEntered(kind, text).number ?? text.trim();
  const text = valueOf(typed) === value ? typed : value;
  const { number, choices, ...reading } = readEntered(kind, text);
  const problem =
    !isTyping && !isExempt && value !== '' && (number ? !invalid && rangeProblem(number, min, max) : reading.problem);

  function enter(entered: string) {
    setTyped(entered);
    onChange(valueOf(entered));
  }

  function receive(event: ClipboardEvent | DragEvent) {
    const excerpt = readTransfer(event);
    if (event.defaultPrevented || !excerpt) return;
    const parts = excerpt.text.trim().split(/[\t\r\n]+/);
    const box = input.current!;
    // A number that is pasted beside another replaces it.
    if (box.selectionStart === box.selectionEnd && (number || choices) && STARTS_WITH_NUMBER.test(excerpt.text))
      box.select();
    // The browser would join lines with a space, which can separate thousands, and drop digits among the old ones.
    if (parts.length === 1 && event.type === 'paste') return;
    event.preventDefault();
    setIsTyping(false);
    enter(parts.join('; '));
  }

  function pick(choice: string) {
    enter(choice);
    input.current?.focus();
  }

  return (
    <div class="number" {...handlers}>
      <input
        ref={input}
        class="short"
        // Some phones' numeric keypads have no minus sign.
        inputMode={Number(min) >= 0 ? (kind === 'integer' ? 'numeric' : 'decimal') : 'text'}
        autocomplete="off"
        aria-label={label}
        aria-invalid={Boolean(invalid || problem)}
        aria-describedby={id}
        value={text}
        onInput={(event) => {
          setIsTyping(true);
          enter(event.currentTarget.value);
        }}
        onPaste={receive}
        onDrop={receive}
        onBlur={() => setIsTyping(false)}
      />
      <div id={id}>
        {number && number !== text.trim() && <small>Read as {number}</small>}
        {(problem || choices) && <p class="error">{problem || reading.problem}</p>}
      </div>
      {choices && (
        <div class="row tight">
          {choices.map((choice) => (
            <button type="button" onClick={() => pick(choice)}>
              {choice}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
