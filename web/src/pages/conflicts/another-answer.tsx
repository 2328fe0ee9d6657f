// The field for an answer that no reviewer gave. It settles the difference as it is typed, and Escape takes that back.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { AnswerField } from '../../components/answers/answer-field';
import { focusIn } from '../../components/answers/table/focus';
import type { Row } from '../../rules/resolution';
import { contentOf, hasElements } from '../../rules/tree';
import type { DifferenceProps } from './difference-row';

export function AnotherAnswer({ difference, view: { form, differences, checkpoint }, settling }: DifferenceProps) {
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void focusIn(root.current), []);
  // Typing changes the first row alone, which takes it out of its group until the others follow.
  const [rows] = useState(difference.groups[0]!);
  const [restore] = useState(() => checkpoint(rows));
  const place = { question: rows[0]!.question, path: rows[0]!.path };
  const question = form.tree.questions.get(place.question)!;
  const final = form.tree.answerAt(place);

  const copyTo = (targets: Row[]) =>
    form.apply(targets.map(({ question, path }) => ({ ...form.tree.answerAt(place), question, path })));
  const copied = useRef(contentOf(final));
  useLayoutEffect(() => {
    if (rows.length > 1 && copied.current !== contentOf(final)) copyTo(rows.slice(1));
    copied.current = contentOf(final);
  });

  function finish() {
    // An empty field settles nothing.
    if (form.tree.answerAt(place)) copyTo(rows);
    else restore();
    settling.pass(difference);
  }

  function leaveOut() {
    form.apply(rows.flatMap((row) => differences.leaveOut(row)));
    settling.pass(difference);
  }

  function cancel() {
    restore();
    settling.moveTo({ id: difference.id });
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing) return;
    const isDone = event.key === 'Enter' && !event.shiftKey && (event.target as Element).matches('input, textarea');
    if (isDone) finish();
    else if (event.key === 'Escape') cancel();
    else return;
    event.preventDefault();
  }

  return (
    <div ref={root} class="another-answer" data-unguarded onKeyDown={onKeyDown}>
      {hasElements(question) ? (
        <input
          aria-label="Name"
          value={String(final?.value ?? '')}
          onInput={({ currentTarget }) => form.change(place, currentTarget.value, final?.notes, final?.quotes)}
        />
      ) : (
        <AnswerField
          node={{ question, path: place.path ?? [], answer: final, elements: [] }}
          editor={{ form, errorsAt: () => [], warningAt: () => undefined }}
          invalid={false}
        />
      )}
      <div class="row difference-actions">
        <button type="button" class="quiet" onClick={leaveOut}>
          {hasElements(question) ? 'Leave out' : 'Leave blank'}
        </button>
        <button type="button" class="next" onClick={finish}>
          Done
        </button>
      </div>
    </div>
  );
}
