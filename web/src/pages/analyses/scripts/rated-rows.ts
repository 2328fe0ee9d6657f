// The rows of the summary of findings that show a script's values. Pure.
import type { Schemas } from '@evidenced/client';

export type RatedRow = { table: string; term: string; row: Schemas['GradeRowView'] };

export const ratedRowsOf = (summary: Schemas['GradeSummary'] | undefined, synthesis: string): RatedRow[] =>
  (summary?.tables ?? []).flatMap(({ id: table, definition, rows }) =>
    rows.flatMap((row) => {
      const stored = definition.rows.find(({ id }) => id === row.id);
      return stored?.outsideResultId === synthesis ? [{ table, term: stored.term ?? '', row }] : [];
    }),
  );
