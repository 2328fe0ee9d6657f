import { count } from '../../rules/format';
import { Card, ErrorNote } from '../../ui/layout';
import { isUnreadablePdf } from '../../components/viewer/unreadable';
import { DropZone } from './drop-zone';
import { MatchRow } from './match-row';
import { useFolderUpload } from './use-folder-upload';

export function FolderCard() {
  const { rows, ready, progress, busy, error, match, change, upload, stop } = useFolderUpload();
  const attached = rows.filter((row) => row.isAttached).length;
  const failed = ready.filter((row) => row.error).length;
  const unreadable = rows.filter((row) => !row.study && isUnreadablePdf(row.error)).length;
  const doubted = rows.filter((row) => row.study && row.doubt).length;
  const totals = {
    attached,
    'ready to upload': ready.length - failed,
    'to check': doubted,
    'with a problem': failed,
    unreadable,
    'without a study': rows.length - attached - ready.length - doubted - unreadable,
  };
  const summary = Object.entries(totals).flatMap(([label, n]) => (n > 0 ? `${n} ${label}` : []));
  return (
    <Card title="Upload a folder">
      <p class="muted">
        You see the matches before anything is uploaded. After an interruption, choose the same folder again.
      </p>
      <DropZone disabled={busy} onFiles={match} />
      <div class="row">
        <span class="grow" role="status">
          {progress
            ? `${progress.label}: ${progress.done + 1} of ${progress.total}`
            : rows.length > 0 && `${count(rows.length, 'file')}: ${summary.join(', ')}.`}
        </span>
        {(busy || ready.length > 0) && (
          <button type="button" class={busy ? undefined : 'primary'} onClick={busy ? stop : upload}>
            {busy ? 'Stop' : `Upload ${count(ready.length, 'file')}`}
          </button>
        )}
        {progress && <progress aria-label={progress.label} value={progress.done} max={progress.total} />}
      </div>
      <ErrorNote error={error} />
      {rows.length > 0 && (
        <ul class="list">
          {rows.map((row) => (
            <MatchRow row={row} disabled={busy} onChange={(changes) => change(row, changes)} />
          ))}
        </ul>
      )}
    </Card>
  );
}
