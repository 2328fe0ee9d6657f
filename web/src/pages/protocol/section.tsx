import type { ComponentChildren } from 'preact';
import { SECTIONS, type SectionId } from '../../rules/protocol-outline';

export const anchorOf = (id: string): string => `protocol-${id}`;

/** Other pages link to it with `?section=ID`. The question is its own heading. */
export function Section({ id, children }: { id: SectionId; children: ComponentChildren }) {
  return (
    <section id={anchorOf(id)} tabIndex={-1}>
      <h2 class={id === 'question' ? 'visually-hidden' : undefined}>{SECTIONS[id]}</h2>
      {children}
    </section>
  );
}
