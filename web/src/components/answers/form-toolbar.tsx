// The bar with a form's status and buttons.
import type { ComponentChildren } from 'preact';

const buttonOf = ({ target }: Event) => (target as Element).closest('button');

/**
 * Leaving a field can fill cells or add a table, which moves the bar. A button therefore takes the focus on the click
 * and not on the press, or it would be gone from under the pointer before the release.
 */
export function FormToolbar({ children }: { children: ComponentChildren }) {
  return (
    <div
      class="card row toolbar"
      onMouseDown={(event) => buttonOf(event) && event.preventDefault()}
      onClickCapture={(event) => buttonOf(event)?.focus()}
    >
      {children}
    </div>
  );
}
