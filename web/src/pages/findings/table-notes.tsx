import type { Schemas } from '@evidenced/client';
import { notesOf } from '../../rules/findings-columns';
import { count } from '../../rules/format';

/** The footnotes, folded, under the outcomes that they belong to. */
export function TableNotes({ table }: { table: Schemas['GradeTableView'] }) {
  const { rows, footnotes, legend } = table;
  const noted = rows.map((row) => ({ row, notes: notesOf(row, table) })).filter(({ notes }) => notes.length > 0);
  return (
    <details class="findings-notes">
      <summary>
        Reasons and assumptions <small>{count(footnotes.length, 'note')}, printed under the table in the paper</small>
      </summary>
      {noted.map(({ row, notes }) => (
        <div key={row.id}>
          <h3>{row.outcome}</h3>
          <ul>
            {notes.map((note) => (
              <li>{note}</li>
            ))}
          </ul>
        </div>
      ))}
      <p class="muted">{legend}</p>
    </details>
  );
}
