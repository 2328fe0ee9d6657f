import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { RatingDialog } from './rating-dialog';
import { RowDialog } from './row-dialog';

type Props = { tables: Schemas['GradeTableView'][]; synthesis: string; term?: string; onClose: () => void };

/** Gives a script's value a row, beside the script's other values or in a new table, and then opens its rating. */
export function RateValue({ tables, synthesis, term, onClose }: Props) {
  const [added, setAdded] = useState<{ table: string; rowId: string }>();
  const [home] = useState(
    () => tables.find(({ definition }) => definition.rows.some((row) => row.outsideResultId === synthesis))?.id,
  );
  if (!added)
    return (
      <RowDialog
        table={tables.find(({ id }) => id === home)}
        preset={{ outsideResultId: synthesis, term, outcome: term ?? '' }}
        onSaved={(table, rowId) => setAdded({ table, rowId })}
        onClose={onClose}
      />
    );
  const table = tables.find(({ id }) => id === added.table);
  const row = table?.rows.find(({ id }) => id === added.rowId);
  return table && row ? <RatingDialog table={table} row={row} onClose={onClose} /> : null;
}
