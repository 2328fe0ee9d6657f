import type { ComponentChildren } from 'preact';

type Props = { title: string; actions?: ComponentChildren; children: ComponentChildren };

export function Block({ title, actions, children }: Props) {
  return (
    <div class="stack theme-block" role="group" aria-label={title}>
      <div class="row tight">
        <h3 class="grow">{title}</h3>
        {actions}
      </div>
      {children}
    </div>
  );
}
