import type { Schemas } from '@evidenced/client';
import { count } from '../../../rules/format';

type Props = { counts: Schemas['CountResult']; rows: Schemas['CountDimension']; onOpen: (cell: number) => void };

/** Each cell that has studies is a button. */
export function CountTable({ counts: { columns, cells, studyCount }, rows, onOpen }: Props) {
  const indexes = new Map(cells.map(({ row, column }, index) => [`${row} ${column}`, index]));
  const headings = columns?.categories.map(({ label }) => label) ?? ['Studies'];

  function cell(row: number, column: number) {
    const index = indexes.get(`${row} ${column}`);
    if (index === undefined) return <span class="muted">0</span>;
    const studies = cells[index]!.studyCount;
    const place = [rows.categories[row]!.label, ...(columns ? [headings[column]] : [])].join(', ');
    return (
      <button
        type="button"
        class="quiet"
        aria-label={`${count(studies, 'study', 'studies')}: ${place}`}
        onClick={() => onOpen(index)}
      >
        {studies}
      </button>
    );
  }

  return (
    <div class="scroll" tabIndex={0}>
      <table class="count-table">
        <thead>
          <tr>
            <th scope="col">{columns ? `${rows.label} / ${columns.label}` : rows.label}</th>
            {headings.map((heading) => (
              <th scope="col">{heading}</th>
            ))}
            {columns && <th scope="col">All studies</th>}
          </tr>
        </thead>
        <tbody>
          {rows.categories.map((category, row) => (
            <tr>
              <th scope="row">{category.missing ? <em>{category.label}</em> : category.label}</th>
              {headings.map((_, column) => (
                <td>{cell(row, column)}</td>
              ))}
              {columns && <td>{category.studyCount}</td>}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">All studies</th>
            {columns?.categories.map((category) => (
              <td>{category.studyCount}</td>
            ))}
            <td>{studyCount}</td>
          </tr>
        </tfoot>
      </table>
    </div>
  );
}
