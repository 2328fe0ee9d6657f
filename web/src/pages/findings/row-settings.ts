// Which settings a row's analysis uses, and the row as it is sent.
import type { Schemas } from '@evidenced/client';

export type StoredRow = Schemas['GradeRow'];
export type EffectKind = 'risk' | 'hazard' | 'rate' | 'mean' | 'standardised' | 'ratioOfMeans' | 'proportion' | 'other';

export function effectKindOf({ measure, ratioOfMeans }: Schemas['AnalysisDefinition']): EffectKind {
  const kinds: Partial<Record<typeof measure, EffectKind>> = {
    RR: 'risk',
    OR: 'risk',
    RD: 'risk',
    HR: 'hazard',
    IRR: 'rate',
    MD: 'mean',
    SMD: 'standardised',
    proportion: 'proportion',
  };
  return ratioOfMeans ? 'ratioOfMeans' : (kinds[measure] ?? 'other');
}

export const hasRisks = (kind: EffectKind): boolean => ['risk', 'hazard', 'rate'].includes(kind);
export const hasEvents = (kind: EffectKind): boolean => ['risk', 'hazard', 'proportion'].includes(kind);
export const hasScale = (kind: EffectKind): boolean => ['standardised', 'ratioOfMeans'].includes(kind);
export const hasMeans = (kind: EffectKind): boolean => kind === 'mean' || hasScale(kind);

/** Drops what the form no longer shows. Without a kind, the analysis is deleted or there is none. */
export function rowToSend(row: StoredRow, kind?: EffectKind): StoredRow {
  const { id, outcome, followUp, analysisId, subgroup, risks, scale } = row;
  if (!analysisId) {
    const { narrative, studyCount, participants } = row;
    return { id, outcome, followUp, narrative, studyCount, participants };
  }
  if (!kind) return { ...row, narrative: undefined, studyCount: undefined, participants: undefined };
  return {
    ...{ id, outcome, followUp, analysisId, subgroup },
    ...(hasRisks(kind) && { risks, importantPer1000: row.importantPer1000 }),
    ...(hasEvents(kind) && { eventFree: row.eventFree }),
    ...(hasMeans(kind) && { importantDifference: row.importantDifference }),
    ...(hasScale(kind) && scale && { scale }),
  };
}

/** The rows with `row` at this index, in place of any that has its id. */
export function withRow(rows: StoredRow[], row: StoredRow, index: number): StoredRow[] {
  const others = rows.filter(({ id }) => id !== row.id);
  return [...others.slice(0, index), row, ...others.slice(index)];
}
