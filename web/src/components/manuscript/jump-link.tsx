import type { ComponentChildren } from 'preact';

/** An item is a section, a table or a figure. The paper and the supplement each number their references. */
export const anchorOf = (kind: 'item' | 'paper' | 'supplement', id: string | number): string =>
  `manuscript-${kind}-${id}`;

/** A link within the page. It leaves the URL's fragment alone, which is the console's route. */
export function JumpLink({ to, children }: { to: string; children: ComponentChildren }) {
  function jump(event: MouseEvent) {
    event.preventDefault();
    const target = document.getElementById(to);
    target?.scrollIntoView();
    target?.focus({ preventScroll: true });
  }
  return (
    <a href={`#${to}`} onClick={jump}>
      {children}
    </a>
  );
}
