import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

type Props = { summary: ComponentChildren; startsOpen?: boolean; children: ComponentChildren };

/** Its content is mounted only while it is open, so nothing in it is read or drawn before. */
export function Fold({ summary, startsOpen = false, children }: Props) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details open={startsOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && children}
    </details>
  );
}
