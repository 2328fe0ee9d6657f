// The question that a fill needs answered, beside a picture of the selection.
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import type { Passage } from '../../../rules/passage';
import type { Doubt } from '../../../rules/printed/doubt';
import { useLoad } from '../../../ui/hooks';

type Props = { doubt: Doubt; passage?: Passage; onReply: (choice?: string) => void };

export function FillQuestion({ doubt, passage, onReply }: Props) {
  const id = useId();
  const root = useRef<HTMLDivElement>(null);
  const picture = useLoad(async () => passage?.source?.picture()).value;
  // No choice has the focus, so that a second Enter does not guess.
  useLayoutEffect(() => root.current?.focus(), [doubt]);
  return (
    <div
      ref={root}
      class="fill-question"
      role="group"
      aria-labelledby={id}
      tabIndex={-1}
      onKeyDown={({ key }) => key === 'Escape' && onReply()}
    >
      {passage && <div class="picture">{picture && <img src={picture} alt="The selection as it is printed" />}</div>}
      <div>
        <p id={id}>{doubt.text}</p>
        <div class="row tight">
          {doubt.choices.map((choice) => (
            // The second click of a double click would answer the next question.
            <button key={choice.id} type="button" onClick={({ detail }) => detail < 2 && onReply(choice.id)}>
              {choice.label}
            </button>
          ))}
          <button type="button" class="quiet" onClick={() => onReply()}>
            Cancel
          </button>
        </div>
      </div>
    </div>
  );
}
