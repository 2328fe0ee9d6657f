// Says how the criteria have changed since this tab first showed them, until the reviewer has read it.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { criteriaChanges } from '../../rules/criteria-changes';
import { Button } from '../../ui/controls';
import { useRedraw } from '../../ui/hooks';

/** By profile. It outlives the desk, which is unmounted while a study loads. */
const lastRead = new Map<string, Schemas['ProfileDefinition']>();

export function CriteriaChange({ profile: { id, definition, publishedVersion } }: { profile: Schemas['ProfileView'] }) {
  const redraw = useRedraw();
  const note = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void note.current?.scrollIntoView({ block: 'center' }), [publishedVersion]);
  if (!definition) return null;
  if (!lastRead.has(id)) lastRead.set(id, definition);
  const changes = criteriaChanges(lastRead.get(id)!, definition);
  if (changes.length === 0) return null;

  function dismiss() {
    lastRead.set(id, definition!);
    redraw();
  }

  return (
    <div ref={note} class="note row warn" role="alert">
      <div class="grow">
        <strong>The criteria have changed.</strong>
        {changes.map((change) => (
          <p>{change}</p>
        ))}
      </div>
      <Button onClick={dismiss}>I have read this</Button>
    </div>
  );
}
