// The rows of the summary of findings that speak for a whole analysis. Pure.
import type { Schemas } from '@evidenced/client';
import { COLUMN } from './findings-columns';

export type Conclusion = Schemas['GradeRowView'] & {
  analysisId: string;
  /** The absolute effect with its interval, if there is one for the event that the analysis counts. */
  absolute?: string[];
};

/** Those with a current rating come first. A row of one subgroup has other numbers than its analysis, and is left out. */
export function conclusionsOf(summary?: Schemas['GradeSummary']): Conclusion[] {
  const all = (summary?.tables ?? []).flatMap(({ rows, definition }) =>
    rows.flatMap((row): Conclusion[] => {
      const { subgroup, eventFree } = definition.rows.find(({ id }) => id === row.id) ?? {};
      if (!row.analysisId || !row.pooled || subgroup) return [];
      const [effect, ...others] = row.effects;
      const hasOneRisk = effect?.per && effect.difference && others.length === 0 && !eventFree;
      return [
        { ...row, analysisId: row.analysisId, absolute: hasOneRisk ? row.cells[COLUMN.difference]?.lines : undefined },
      ];
    }),
  );
  return all.sort((a, b) => Number(b.state === 'current') - Number(a.state === 'current'));
}

/** As the table prints it: "RR 0.70", and then its interval. */
export const effectLinesOf = ({ cells }: Conclusion): string[] => cells[COLUMN.effect]?.lines ?? [];
