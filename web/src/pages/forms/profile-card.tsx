// The criteria, exclusion reasons and rules of one screening stage, or of several that have the same criteria.
import { useProject } from '../../api/context';
import { DeleteButton } from '../../components/stages/delete-button';
import { Button, Form } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';
import { isSame, namesOf, type Profile } from './criteria';
import type { CriteriaEdit } from './criteria-edit';
import { ProfileFields } from './profile-fields';

type Props = {
  edits: CriteriaEdit[];
  /** A stage of the same chain with other criteria. */
  differing?: Profile;
  isCompleted: boolean;
  onSeparate: () => void;
  onPreview: () => Promise<void>;
};

export function ProfileCard({ edits, differing, isCompleted, onSeparate, onPreview }: Props) {
  const { api, stages } = useProject();
  const { view, definition } = edits[0]!;
  const isShared = edits.length > 1;
  const isUsed = stages.some(({ profileId, requiresInclude }) => [profileId, requiresInclude].includes(view.id));
  const notes = [...new Set(edits.flatMap(({ note }) => note ?? []))];
  const criteria = differing?.definition?.criteria;

  function preview() {
    // Stored again, because another tab may have taken over the stored copy.
    for (const { note, change } of edits) if (note) change({});
    return onPreview();
  }

  return (
    <Card
      title={isShared ? 'Screening criteria' : view.name}
      actions={
        isShared ? (
          <Button onClick={onSeparate}>Edit each stage separately</Button>
        ) : (
          !isUsed && (
            <DeleteButton name={view.name} begin={() => api.delete('/profiles/{profile}', { profile: view.id })} />
          )
        )
      }
    >
      {isShared && <p class="muted">A change applies to {namesOf(edits)}.</p>}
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
      <Form keepsInput submit="Preview the change" onSubmit={preview}>
        <ProfileFields edits={edits} />
      </Form>
      {notes.length > 0 && (
        <Note tone="warn">
          <span class="grow">{notes.join(' ')}</span>
          <Button
            confirm="Discard your changes to these criteria?"
            onClick={() => edits.forEach(({ discard }) => discard())}
          >
            Discard my changes
          </Button>
        </Note>
      )}
    </Card>
  );
}
