// Modal dialogs. The browser traps the focus, closes them on Escape and gives the focus back.
import { render, type ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

type Props = {
  title: string;
  role?: 'alertdialog';
  /** `result` is the value of the button that submitted a `method="dialog"` form, or else empty. */
  onClose: (result: string) => void;
  children: ComponentChildren;
};

/** Open for as long as it is rendered. */
export function Dialog({ title, role, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      role={role}
      aria-label={title}
      onClose={(event) => onClose(event.currentTarget.returnValue)}
      onKeyDown={(event) => event.stopPropagation()}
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
): Promise<boolean> {
  const host = document.body.appendChild(document.createElement('div'));
  return new Promise((resolve) => {
    const decline = () => close('');
    addEventListener('hashchange', decline);
    function close(result: string) {
      removeEventListener('hashchange', decline);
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
          <button>Cancel</button>
          <button class="primary" value="agree">
            {agree}
          </button>
        </form>
      </Dialog>,
      host,
    );
  });
}
