import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from '../../ui/icon';

type Props = {
  icon: IconName;
  title: ComponentChildren;
  /** A link or a switch, at the right. */
  action?: ComponentChildren;
  about: ComponentChildren;
  children?: ComponentChildren;
};

/** One subject of a stage's card. */
export function SetupRow({ icon, title, action, about, children }: Props) {
  return (
    <section>
      <span class="tile">
        <Icon name={icon} />
      </span>
      <h2>{title}</h2>
      <div class="setup-action">{action}</div>
      <p class="lines">{about}</p>
      {children && <div class="stack setup-controls">{children}</div>}
    </section>
  );
}
