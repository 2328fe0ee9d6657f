// The unpublished edits of one profile, which are kept in this browser.
import { useLayoutEffect } from 'preact/hooks';
import { rebaseCriteria } from '../../../rules/rebase-criteria';
import { useUnsent } from '../../../ui/unsent';
import { isEdited, isSame, tidied, type Definition, type Edited, type Profile } from './criteria';

/** `base` is the version at the first edit. `from` is what `definition` is an edit of. */
type Unsent = { base: number; from: Definition; definition: Definition };

export type CriteriaEdit = Edited & {
  /** Set while there are edits. */
  note?: string;
  change: (changes: Partial<Definition>) => void;
  discard: () => void;
};

function noteOf({ base }: Unsent, publishedVersion: number): string {
  if (base === publishedVersion) return 'These changes are not published yet. They are kept in this browser.';
  const effect = 'Its changes are included above, but where you both changed the same box, your text replaces theirs.';
  return `You began these changes before version ${publishedVersion} was published. ${effect}`;
}

export function useCriteriaEdit(view: Profile): CriteriaEdit {
  const [unsent, setUnsent] = useUnsent<Unsent>(`criteria ${view.id}`);
  const stored = (view.definition ?? view.draft)!;
  const definition = unsent ? rebaseCriteria(unsent.from, unsent.definition, stored) : stored;
  const discard = () => setUnsent(undefined);
  // Edits end when they are seen published, so also if the response to their publication was lost.
  useLayoutEffect(() => {
    if (unsent && [unsent.definition, definition].some((edited) => isSame(tidied(edited), stored))) discard();
  }, [view.publishedVersion]);

  function change(changes: Partial<Definition>) {
    const edited = { ...definition, ...changes };
    if (!isEdited(edited, stored)) discard();
    else setUnsent({ base: unsent?.base ?? view.publishedVersion, from: stored, definition: edited });
  }

  return { view, definition, note: unsent && noteOf(unsent, view.publishedVersion), change, discard };
}
