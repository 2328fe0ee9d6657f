import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { Note } from '../../ui/layout';
import { AttachButton } from './attach-button';
import type { Clues } from './clues';
import { doubtText, findDoubt } from './compare';
import { deleteFile } from './deletion';
import { isPdf, useCanAttach } from './transfer';

type Props = {
  study: string;
  file: Schemas['FileView'];
  read: (signal: AbortSignal) => Promise<Clues>;
  onReplaced?: (sha256: string) => void;
};

const KEPT_MS = 5 * 60_000;

/** Warns of a report that does not fit its study, or that a person has flagged. */
export function DoubtNote({ study, file, read, onReplaced }: Props) {
  const { api } = useProject();
  const canAttach = useCanAttach();
  const { value: doubt } = useRead(
    ['file doubt', study, file.id],
    async (signal) => {
      const [record, clues] = await Promise.all([api.get('/studies/{study}', { study }), read(signal)]);
      return (await findDoubt(api, record, clues)) ?? null;
    },
    {
      enabled: file.kind === 'report' && isPdf(file) && file.check !== 'confirmed',
      staleTime: KEPT_MS,
      gcTime: KEPT_MS,
      meta: { isSnapshot: true },
    },
  );
  const isFlagged = file.check === 'flagged';
  if (file.check === 'confirmed' || (!doubt && !isFlagged)) return null;
  const record = (check: Schemas['FileCheck']) =>
    api.post('/files/{file}/check', { file: file.id }, { check, baseCheck: file.check });
  async function retire(sha256: string) {
    if (sha256 === file.sha256) return;
    const isDeleted = file.canDelete && (await deleteFile(api, file));
    if (!isDeleted && !isFlagged) await record('flagged');
    onReplaced?.(sha256);
  }
  return (
    <Note tone="warn">
      <div class="stack tight grow">
        <b>
          <Icon name="warning" /> {file.name} {isFlagged ? 'is flagged as' : 'may be'} another paper
        </b>
        {doubt && <p>{doubtText(doubt)}</p>}
        {isFlagged && !file.canDelete && <p>It stays until an administrator, or whoever attached it, deletes it.</p>}
        <div class="row tight">
          {canAttach && (
            <AttachButton study={study} kind="report" onAttached={retire}>
              {file.canDelete ? 'Replace it' : 'Attach the right one'}
            </AttachButton>
          )}
          {canAttach && isFlagged && file.canDelete && (
            <Button kind="quiet" onClick={() => deleteFile(api, file)}>
              Delete it
            </Button>
          )}
          {canAttach && !isFlagged && (
            <Button kind="quiet" onClick={() => record('flagged')}>
              Flag it as wrong
            </Button>
          )}
          {canAttach && (
            <Button kind="quiet" onClick={() => record('confirmed')}>
              It is the right one
            </Button>
          )}
        </div>
      </div>
    </Note>
  );
}
