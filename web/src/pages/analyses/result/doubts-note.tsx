import { DOUBT_ADVICE, ImportDoubts } from '../../../components/import/import-doubts';
import { Note } from '../../../ui/layout';
import type { Result } from './use-result';

export function DoubtsNote({ result: { doubts } }: { result: Result }) {
  if (!doubts?.length) return null;
  return (
    <Note tone="warn">
      <div class="grow stack">
        <p>Nobody has confirmed how the imported file was read. {DOUBT_ADVICE}</p>
        <ImportDoubts doubts={doubts} />
      </div>
    </Note>
  );
}
