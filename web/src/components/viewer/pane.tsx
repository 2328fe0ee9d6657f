import type { ComponentChildren } from 'preact';

/** The part of a workspace that scrolls beside the paper. It takes the focus, so that the keyboard can scroll it. */
export const Pane = ({ label, children }: { label: string; children: ComponentChildren }) => (
  <div class="stack pane-body" role="region" aria-label={label} tabIndex={0}>
    {children}
  </div>
);
