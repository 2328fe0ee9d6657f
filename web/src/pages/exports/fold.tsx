import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

/** A folded section, which loads nothing until it is opened. */
export function Fold({ title, about, children }: { title: string; about: string; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <strong>{title}</strong> <span class="muted">· {about}</span>
      </summary>
      {isOpen && <div class="card stack">{children}</div>}
    </details>
  );
}
