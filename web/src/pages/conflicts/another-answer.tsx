// The field for an answer that no reviewer gave. It settles the difference as it is typed.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { AnswerField } from '../../components/answers/answer-field';
import { withoutCopyNote } from '../../components/answers/table/arm-size';
import { focusIn } from '../../components/answers/table/focus';
import { hasElements } from '../../rules/tree';
import type { DifferenceProps } from './difference-row';

export function AnotherAnswer({ difference, view: { form }, settling }: DifferenceProps) {
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void focusIn(root.current), []);
  // Typing changes the first row alone, which takes it out of its group.
  const [row, ...repeats] = useRef(difference.groups[0]!).current;
  const place = { question: row!.question, path: row!.path };
  const question = form.tree.questions.get(place.question)!;
  const final = form.tree.answerAt(place);
  const answer = final && { ...final, notes: withoutCopyNote(final.notes) };

  function finish(keeps: boolean) {
    const content = keeps ? form.tree.answerAt(place) : undefined;
    // An empty field settles nothing.
    if (content || !keeps) form.apply([row!, ...repeats].map(({ question, path }) => ({ ...content, question, path })));
    settling.pass(difference);
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing) return;
    const isDone = event.key === 'Enter' && !event.shiftKey && (event.target as Element).matches('input, textarea');
    if (isDone) finish(true);
    else if (event.key === 'Escape') settling.moveTo({ id: difference.id });
    else return;
    event.preventDefault();
  }

  return (
    <div ref={root} class="another-answer" onKeyDown={onKeyDown}>
      {hasElements(question) ? (
        <input
          aria-label="Name"
          value={String(final?.value ?? '')}
          onInput={({ currentTarget }) => form.change(place, currentTarget.value, final?.notes, final?.quotes)}
        />
      ) : (
        <AnswerField
          node={{ question, path: place.path ?? [], answer, elements: [] }}
          editor={{ form, errorsAt: () => [], warningAt: () => undefined }}
          invalid={false}
        />
      )}
      <div class="row difference-actions">
        <button type="button" class="quiet" onClick={() => finish(false)}>
          {hasElements(question) ? 'Leave out' : 'Leave blank'}
        </button>
        <button type="button" class="next" onClick={() => finish(true)}>
          Done
        </button>
      </div>
    </div>
  );
}
