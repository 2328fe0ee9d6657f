import type { ComponentChildren } from 'preact';
import { Dropdown } from './dropdown';
import { Icon } from './icon';

/** The ⋯ menu, for rare or destructive actions. `of` names their subject for a screen reader. */
export function MoreMenu({ of, children }: { of: string; children: ComponentChildren }) {
  const label = (
    <>
      <Icon name="more" />
      <span class="visually-hidden">More for {of}</span>
    </>
  );
  return (
    <Dropdown kind="quiet" label={label}>
      {children}
    </Dropdown>
  );
}
