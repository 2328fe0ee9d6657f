import type { Schemas } from '@evidenced/client';
import { resultsOf } from '../../rules/findings-columns';

type Props = { row: Schemas['GradeRowView']; table: Schemas['GradeTableView'] };

export function ResultCell({ row, table }: Props) {
  const { results, pooled } = resultsOf(row, table);
  return (
    <>
      {results.map(([estimate, ...details]) => (
        <div class="estimate">
          {row.pooled ? <b>{estimate}</b> : estimate}
          {details.map((line) => (
            <small>{line}</small>
          ))}
        </div>
      ))}
      {pooled && <small>{pooled}</small>}
      {row.importantEffect && <small>{row.importantEffect} would matter</small>}
    </>
  );
}
