import { useProject } from '../../api/context';
import { useAll } from '../../api/query';
import { StartUpdateButton } from '../../components/versions/start-update-button';
import { UpdateNote } from '../../components/versions/update-note';
import { useUpdate } from '../../components/versions/use-update';
import { dateTime } from '../../rules/format';
import { Note } from '../../ui/layout';

/** After a saved version, a search is usually the start of an update. */
export function UpdateOffer() {
  const { api, archived } = useProject();
  const versions = useAll('/versions', {}).value ?? [];
  const { value: update } = useUpdate();
  const [newest] = [...versions].sort((a, b) => b.savedAt.localeCompare(a.savedAt));
  if (!newest || update === undefined || archived) return null;
  if (update && (!update.savedAs || update.version.id === newest.id)) return <UpdateNote />;
  return (
    <Note>
      <span class="grow">
        “{newest.name}” was saved on {dateTime(newest.savedAt)}. If this search updates that version, start an update,
        so that PRISMA and the paper count its studies as new.
      </span>
      <StartUpdateButton
        name={newest.name}
        update={update}
        onStart={() => api.post('/update', {}, { versionId: newest.id })}
      />
    </Note>
  );
}
