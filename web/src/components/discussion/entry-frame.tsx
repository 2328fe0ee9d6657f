import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { dayText } from '../../rules/discussion';
import { dateTime } from '../../rules/format';
import { Avatar } from '../../ui/avatar';

type Props = {
  name: string;
  isOwn: boolean;
  at: string;
  /** What the person did, unless she only wrote. */
  action?: string;
  menu?: ComponentChildren;
  children: ComponentChildren;
};

/** What all entries of a discussion share: who, when, and what follows. */
export function EntryFrame({ name, isOwn, at, action, menu, children }: Props) {
  const { myName } = useProject();
  return (
    <li class="discussion-entry">
      <Avatar name={isOwn ? (myName ?? 'You') : name} />
      <div class="entry-head">
        <b dir="auto">{isOwn ? 'You' : name}</b>
        <small title={dateTime(at)}>{[dayText(at, Date.now()), action].filter(Boolean).join(' · ')}</small>
        {menu}
      </div>
      {children}
    </li>
  );
}
