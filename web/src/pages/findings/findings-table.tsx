import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { headingsOf } from '../../rules/findings-columns';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';
import { GroupsCell } from './groups-cell';
import { OutcomeCell } from './outcome-cell';
import { RatingCell } from './rating-cell';
import { ResultCell } from './result-cell';
import { UnsavedMark } from './unsaved-mark';
import { useNames } from './use-names';

type Props = {
  table: Schemas['GradeTableView'];
  /** A dialog may be changing the unsaved edits. */
  isInDialog: boolean;
  onRate: (rowId: string) => void;
  onEdit: (rowId: string) => void;
};

/** Each conclusion in four columns. The paper prints the same lines in eight. */
export function FindingsTable({ table, isInDialog, onRate, onEdit }: Props) {
  const { archived } = useProject();
  const { subjects, sides } = useNames(table);
  const next = table.rows.find(({ state, result }) => state !== 'current' && result);
  return (
    <table class="findings" aria-label={table.title}>
      <thead>
        <tr>
          {headingsOf(table).map((heading) => (
            <th scope="col">{heading}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map((row) => (
          <tr key={row.id}>
            <th scope="row">
              <OutcomeCell row={row} subjects={subjects} />
            </th>
            <td>
              <GroupsCell row={row} table={table} sides={sides} />
            </td>
            <td>
              <ResultCell row={row} table={table} />
            </td>
            <td>
              <div class="rating">
                <div>
                  <RatingCell table={table.id} row={row} isNext={row === next} onRate={() => onRate(row.id)} />
                  {!isInDialog && <UnsavedMark table={table.id} row={row.id} />}
                </div>
                {!archived && (
                  <MoreMenu of={row.outcome}>
                    <Button onClick={() => onEdit(row.id)}>Edit the outcome</Button>
                  </MoreMenu>
                )}
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
