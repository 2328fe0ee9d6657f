import { useUnsent } from '../../ui/unsent';
import { unsentName } from './rating-edits';

/** It reads the kept edits when it is mounted. */
export function UnsavedMark({ table, row }: { table: string; row: string }) {
  const [edits] = useUnsent(unsentName(table, row));
  return edits ? <small class="warn toned">You have unsaved changes</small> : null;
}
