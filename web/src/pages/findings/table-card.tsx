import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { GradeTable } from '../../components/grade/table';
import { Button } from '../../ui/controls';
import { Card } from '../../ui/layout';
import { RatingActions } from './rating-actions';
import { RatingDialog } from './rating-dialog';
import { RowDialog } from './row-dialog';
import { TitleDialog } from './title-dialog';
import { UnsavedMark } from './unsaved-mark';

type Open = { dialog: 'rating' | 'row' | 'title'; rowId?: string; opener: Element | null };

export function TableCard({ table }: { table: Schemas['GradeTableView'] }) {
  const { api, link, archived } = useProject();
  const [open, setOpen] = useState<Open>();
  const show = (dialog: Open['dialog'], rowId?: string) => setOpen({ dialog, rowId, opener: document.activeElement });
  const rated = table.rows.find(({ id }) => id === open?.rowId);

  // A dialog that is removed, and not closed, does not give the focus back.
  function close() {
    setOpen(undefined);
    setTimeout(() => (open?.opener as HTMLElement | null)?.focus());
  }

  const remove = () =>
    api.post('/grade-tables/{table}/delete', { table: table.id }, { baseVersion: table.version }).catch(explainStale);
  const rowActions = ({ id, outcome, analysisId, result, request, lacksPhrases }: Schemas['GradeRowView']) => (
    <div class="row tight">
      {request && !archived && <small>{request}</small>}
      {lacksPhrases && !archived && <small>Give the words of the conclusion in the rating.</small>}
      {analysisId && result && (
        <a href={link('analyses', analysisId)} aria-label={`Plot of ${outcome}`}>
          Plot
        </a>
      )}
      {!archived && (
        <button type="button" class="quiet" aria-label={`Edit ${outcome}`} onClick={() => show('row', id)}>
          Edit
        </button>
      )}
    </div>
  );
  return (
    <Card title={table.title}>
      <GradeTable
        table={table}
        rowActions={rowActions}
        ratingActions={(row) => (
          <>
            <RatingActions table={table.id} row={row} onRate={() => show('rating', row.id)} />
            {!open && <UnsavedMark table={table.id} row={row.id} />}
          </>
        )}
      />
      {!archived && (
        <div class="row">
          <Button onClick={() => show('row')}>Add an outcome</Button>
          <Button kind="quiet" onClick={() => show('title')}>
            Title and wording
          </Button>
          <Button kind="quiet" confirm="Delete this table and its ratings?" onClick={remove}>
            Delete the table
          </Button>
        </div>
      )}
      {open?.dialog === 'rating' && rated && <RatingDialog table={table} row={rated} onClose={close} />}
      {open?.dialog === 'row' && <RowDialog table={table} rowId={open.rowId} onClose={close} />}
      {open?.dialog === 'title' && <TitleDialog table={table} onClose={close} />}
    </Card>
  );
}
