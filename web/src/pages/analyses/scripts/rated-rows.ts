// The rows of the summary of findings that show a script's values. Pure.
import type { Schemas } from '@evidenced/client';

export type RatedRow = { table: string; term: string; row: Schemas['GradeRowView'] };

/** A row without a term shows the only value of a typed result. */
const defaultTerm = ({ typed, values }: Schemas['ScriptResult']) =>
  typed && values.length === 1 ? values[0]!.term : '';

export const ratedRowsOf = (
  summary: Schemas['GradeSummary'] | undefined,
  synthesis: string,
  run: Schemas['ScriptResult'],
): RatedRow[] =>
  (summary?.tables ?? []).flatMap(({ id: table, definition, rows }) =>
    rows.flatMap((row) => {
      const stored = definition.rows.find(({ id }) => id === row.id);
      return stored?.outsideResultId === synthesis ? [{ table, term: stored.term ?? defaultTerm(run), row }] : [];
    }),
  );
