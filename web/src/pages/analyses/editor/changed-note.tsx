import type { ComponentChildren } from 'preact';
import { nameOf, useMembers } from '../../../components/members/members';
import { Note } from '../../../ui/layout';
import { changedSettings, combined, SETTINGS, type Analysis, type Definition, type Setting } from '../definition';

type Props = { base: Analysis; mine: Definition; theirs: Analysis; children: ComponentChildren };

const listed = (keys: Setting[]) => [...new Set(keys.map((key) => SETTINGS[key]))].join(', ');

export function ChangedNote({ base, mine, theirs, children }: Props) {
  const members = useMembers();
  const changed = changedSettings(base.definition, theirs.definition);
  const replaced = changedSettings(theirs.definition, combined(base.definition, mine, theirs.definition));
  const lost = listed(changed.filter((key) => replaced.includes(key)));
  return (
    <Note tone="warn">
      <span class="grow">
        {nameOf(theirs.actorId, members)} saved this analysis after you began
        {changed[0] && `, and changed: ${listed(changed)}`}. Your input is kept.
        {lost && ` It would replace theirs for: ${lost}.`}
      </span>
      {children}
    </Note>
  );
}
