import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { askToDiscard } from '../../ui/dialog';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { DISCARDED } from '../../ui/unsaved';

type Props = {
  submit?: string;
  isUnsaved: boolean;
  /** The editor says why it cannot be saved, so an earlier failure is not shown. */
  isBlocked?: boolean;
  onSave: (data: FormData) => unknown;
  /** Forgets the input, and closes the editor. */
  onCancel: () => void;
  /** Before the buttons, in their row. */
  footer?: ComponentChildren;
  children: ComponentChildren;
};

/** The editor of a passage. Only Save stores it. Escape cancels, and like leaving the page it asks first. */
export function PassageForm({ submit = 'Save', isUnsaved, isBlocked, onSave, onCancel, footer, children }: Props) {
  const { busy, error, run } = useAction();
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    const element = form.current!;
    element.addEventListener(DISCARDED, onCancel);
    return () => element.removeEventListener(DISCARDED, onCancel);
  });

  async function cancel() {
    if (!busy && (!isUnsaved || (await askToDiscard()))) onCancel();
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.isComposing || event.defaultPrevented) return;
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) form.current!.requestSubmit();
    if (event.key !== 'Escape') return;
    // The same key would close the question.
    event.preventDefault();
    void cancel();
  }

  function onSubmit(event: Event) {
    event.preventDefault();
    const data = new FormData(form.current!);
    if (!isBlocked) void run(() => onSave(data));
  }

  return (
    <form
      ref={form}
      data-unguarded
      data-unsaved={(isUnsaved && !busy) || undefined}
      onKeyDown={onKeyDown}
      onSubmit={onSubmit}
    >
      <fieldset class="stack" disabled={busy}>
        {children}
        {!isBlocked && <ErrorNote error={error} />}
        <div class="row tight passage-foot">
          {footer}
          <button type="button" class="quiet" onClick={cancel}>
            Cancel
          </button>
          <button class="primary" disabled={isBlocked} aria-disabled={busy || undefined}>
            {submit}
          </button>
        </div>
      </fieldset>
    </form>
  );
}
