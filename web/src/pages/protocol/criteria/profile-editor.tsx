// The criteria, exclusion reasons and rules of one screening stage, or of several that have the same criteria.
import { useProject } from '../../../api/context';
import { DeleteButton } from '../../../components/stages/delete-button';
import { Button } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import { PassageForm } from '../passage-form';
import { isSame, namesOf, type Profile } from './criteria';
import type { CriteriaEdit } from './criteria-edit';
import { ProfileFields } from './profile-fields';

type Props = {
  edits: CriteriaEdit[];
  /** A stage of the same chain with other criteria. */
  differing?: Profile;
  isCompleted: boolean;
  onSeparate: () => void;
  onSave: () => Promise<void>;
  onCancel: () => void;
};

export function ProfileEditor({ edits, differing, isCompleted, onSeparate, onSave, onCancel }: Props) {
  const { api, stages } = useProject();
  const { view, definition } = edits[0]!;
  const isShared = edits.length > 1;
  const isUsed = stages.some(({ profileId, requiresInclude }) => [profileId, requiresInclude].includes(view.id));
  const notes = [...new Set(edits.flatMap(({ note }) => note ?? []))];
  const criteria = differing?.definition?.criteria;

  function save() {
    // Stored again, because another tab may have taken over the stored copy.
    for (const { note, change } of edits) if (note) change({});
    return onSave();
  }

  return (
    <section class="stack tight">
      <div class="row">
        <h3 class="grow">{isShared ? 'Screening criteria' : view.name}</h3>
        {isShared && (
          <Button kind="quiet" onClick={onSeparate}>
            Edit each stage separately
          </Button>
        )}
        {!isUsed && (
          <DeleteButton name={view.name} begin={() => api.delete('/profiles/{profile}', { profile: view.id })} />
        )}
      </div>
      {isCompleted && (
        <Note>Screening is completed here. To change these criteria, reopen the stage under Settings.</Note>
      )}
      {differing && !isCompleted && !isSame(criteria, definition.criteria) && (
        <div class="row">
          <span class="muted">“{differing.name}” has other criteria.</span>
          <Button
            confirm="Replace the text of these criteria?"
            onClick={() => edits.forEach(({ change }) => change({ criteria }))}
          >
            Use them here
          </Button>
        </div>
      )}
      <PassageForm
        isUnsaved={notes.length > 0}
        onSave={save}
        onCancel={onCancel}
        footer={isShared && <small class="grow">A change applies to {namesOf(edits)}.</small>}
      >
        <ProfileFields edits={edits} />
        {notes.length > 0 && <p class="warn toned">{notes.join(' ')}</p>}
      </PassageForm>
    </section>
  );
}
