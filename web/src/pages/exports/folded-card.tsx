import type { ComponentChildren } from 'preact';
import { Fold } from '../../ui/fold';

/** A folded section, which loads nothing until it is opened. */
export function FoldedCard({ title, about, children }: { title: string; about: string; children: ComponentChildren }) {
  const summary = (
    <>
      <strong>{title}</strong> <span class="muted">· {about}</span>
    </>
  );
  return (
    <Fold summary={summary}>
      <div class="card stack">{children}</div>
    </Fold>
  );
}
