import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';

type Row = Schemas['GradeRowView'];
type Props = {
  table: Schemas['GradeTableView'];
  /** Controls below a row's certainty and below its name. */
  ratingActions?: (row: Row) => ComponentChildren;
  rowActions?: (row: Row) => ComponentChildren;
};

const CERTAINTY_COLUMN = 6;

const content = ({ lines, marks }: Schemas['GradeCell']) =>
  lines.map((line, at) => (
    <div key={at}>
      {line}
      {at === lines.length - 1 && marks.length > 0 && <sup>{marks.join(',')}</sup>}
    </div>
  ));

/** One summary-of-findings table, with its footnotes. Every text is the daemon's. */
export function GradeTable({ table, ratingActions, rowActions }: Props) {
  return (
    <>
      <p class="muted">
        Population: <bdi>{table.population ?? 'not stated'}</bdi> · Setting:{' '}
        <bdi>{table.definition.setting ?? 'not stated'}</bdi>
      </p>
      <div class="scroll" tabIndex={0}>
        <table class="stacks grade-table" aria-label={table.title}>
          <thead>
            <tr>
              {table.columns.map((column, at) => (
                <th key={at} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.rows.map((row) => (
              <tr key={row.id} class={row.state}>
                <th scope="row">
                  {content(row.cells[0]!)}
                  {rowActions?.(row)}
                </th>
                {row.cells.slice(1).map((cell, at) => (
                  <td
                    key={at}
                    data-label={table.columns[at + 1]}
                    class={at + 1 === CERTAINTY_COLUMN ? 'certainty' : ''}
                  >
                    <div>
                      {content(cell)}
                      {at + 1 === CERTAINTY_COLUMN && ratingActions?.(row)}
                    </div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div class="grade-notes">
        {table.footnotes.map(({ mark, text }) => (
          <p key={mark}>
            <sup>{mark}</sup> {text}
          </p>
        ))}
        <p>{table.legend}</p>
      </div>
    </>
  );
}
