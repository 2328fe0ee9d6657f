// Says that a change has reached another stage but not this one, until the lead finishes or drops it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { Button } from '../../../ui/controls';
import { aheadOf, type Edited, type Profile } from './criteria';
import type { CriteriaEdit } from './criteria-edit';

type Props = { edit: CriteriaEdit; chain: Profile[]; onPreview: (edits: Edited[]) => Promise<void> };

export function HalfPublished({ edit: { view, discard }, chain, onPreview }: Props) {
  const { api } = useProject();
  const ahead = aheadOf(view, chain);
  const note = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void note.current?.scrollIntoView({ block: 'nearest' }), [ahead?.id]);
  if (!ahead) return null;

  async function drop() {
    const request = { baseVersion: view.version, definition: view.definition! };
    await api.post('/profiles/{profile}/draft', { profile: view.id }, request);
    discard();
  }

  return (
    <div ref={note} class="note row warn" role="alert">
      <span class="grow">
        A change is published for “{ahead.name}”, but not yet for “{view.name}”.
      </span>
      <Button kind="primary" onClick={() => onPreview([{ view, definition: view.draft! }])}>
        Finish the change
      </Button>
      <Button confirm={`Discard the unpublished changes to “${view.name}”?`} onClick={drop}>
        Keep them different
      </Button>
    </div>
  );
}
