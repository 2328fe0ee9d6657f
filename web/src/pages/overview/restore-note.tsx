// Tells every member that a restore may have lost their latest work.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { preferenceStore } from '../../api/storage';
import { dateTime } from '../../rules/format';
import { useRedraw } from '../../ui/hooks';
import { Note } from '../../ui/layout';

export function RestoreNote() {
  const { api, me } = useProject();
  const redraw = useRedraw();
  const restore = useGet('/integrity', {}).value?.discontinuities[0];
  const key = `restore-seen:${me}:${api.project}`;
  if (!restore || preferenceStore.get(key) === restore.id) return null;

  function dismiss(id: string) {
    preferenceStore.set(key, id);
    redraw();
  }

  return (
    <Note tone="warn">
      <span class="grow">
        This server was restored from a backup on {dateTime(restore.restoredAt)}. Whatever was saved between that backup
        and the restore is lost. Check your latest work, and repeat what is missing.
      </span>
      <button onClick={() => dismiss(restore.id)}>Dismiss</button>
    </Note>
  );
}
