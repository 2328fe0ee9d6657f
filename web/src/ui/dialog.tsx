// Modal dialogs. The browser traps the focus, closes them on Escape and gives the focus back.
import { render, type ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { hasUnsavedInput } from './unsaved';

type Props = {
  title: string;
  role?: 'alertdialog';
  class?: string;
  /** It holds unsaved work other than typed text, which is noticed without this. */
  isUnsaved?: boolean;
  /** `result` is the value of the button that submitted a `method="dialog"` form, or else empty. */
  onClose: (result: string) => void;
  children: ComponentChildren;
};

/** Open for as long as it is rendered. Escape asks before it discards unsaved input. */
export function Dialog({ title, role, class: className, isUnsaved, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  async function cancel(event: Event) {
    if (event.target instanceof HTMLInputElement && event.type === 'cancel') return; // of a file chooser
    if (event.defaultPrevented || !event.cancelable || !hasUnsavedInput(dialog.current!)) return;
    event.preventDefault();
    if (await askToDiscard()) dialog.current?.close();
  }
  function onKeyDown(event: KeyboardEvent) {
    event.stopPropagation();
    // Browsers let a page prevent only the first `cancel` of several in a row, but every key.
    if (event.key === 'Escape' && !event.isComposing) void cancel(event);
  }
  return (
    <dialog
      ref={dialog}
      role={role}
      class={className}
      aria-label={title}
      onClose={(event) => onClose(event.currentTarget.returnValue)}
      onCancel={cancel}
      onKeyDown={onKeyDown}
      data-unsaved={isUnsaved || undefined}
    >
      <div class="stack">
        <h2>{title}</h2>
        {children}
      </div>
    </dialog>
  );
}

/** Resolves to whether the user agreed. Leaving the page, as with Back, declines. */
export function askToConfirm(
  question: string,
  agree: ComponentChildren,
  consequences: string[] = [],
  decline = 'Cancel',
): Promise<boolean> {
  const host = document.body.appendChild(document.createElement('div'));
  return new Promise((resolve) => {
    const { hash } = location;
    const closeIfLeft = () => location.hash !== hash && close('');
    addEventListener('hashchange', closeIfLeft);
    function close(result: string) {
      removeEventListener('hashchange', closeIfLeft);
      render(null, host);
      host.remove();
      resolve(result === 'agree');
    }
    render(
      <Dialog title={question} role="alertdialog" onClose={close}>
        {consequences.map((text) => (
          <p>{text}</p>
        ))}
        <form method="dialog" class="row">
          <button>{decline}</button>
          <button class="primary" value="agree">
            {agree}
          </button>
        </form>
      </Dialog>,
      host,
    );
  });
}

const DISCARD = 'Discard what you entered?';

/** Resolves to whether unsaved input may be discarded. A second Back does not ask a second time. */
export async function askToDiscard(): Promise<boolean> {
  // Asks the element, because its close event can come a frame after the answer.
  if (document.querySelector(`dialog[open][aria-label="${DISCARD}"]`)) return false;
  return askToConfirm(DISCARD, 'Discard', ['It is not saved yet.'], 'Keep editing');
}
