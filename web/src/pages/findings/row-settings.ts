// Which settings a row's analysis uses, and the row as it is sent.
import type { Schemas } from '@evidenced/client';
import type { EffectMeasure } from '../../rules/effect-measures';

export type StoredRow = Schemas['GradeRow'];

export const hasMeans = ({ kind, hasComparator }: EffectMeasure) => kind === 'means' && hasComparator;
export const hasRisks = (measure: EffectMeasure) => measure.hasComparator && !hasMeans(measure);
export const hasEvents = ({ kind, assumption }: EffectMeasure) => kind === 'events' || assumption === 'riskAtTime';
export const hasScale = ({ assumption }: EffectMeasure) => assumption === 'scaleSd' || assumption === 'scaleMean';

/** Drops what the form no longer shows. Without a measure, the analysis is deleted or there is none. */
export function rowToSend(row: StoredRow, measure?: EffectMeasure): StoredRow {
  const { id, outcome, followUp, analysisId, subgroup, risks, scale } = row;
  if (!analysisId) {
    const { narrative, studyCount, participants, outsideResultId, term } = row;
    if (outsideResultId) return { id, outcome, followUp, narrative, outsideResultId, term };
    return { id, outcome, followUp, narrative, studyCount, participants };
  }
  if (!measure)
    return {
      ...row,
      outsideResultId: undefined,
      term: undefined,
      narrative: undefined,
      studyCount: undefined,
      participants: undefined,
    };
  return {
    ...{ id, outcome, followUp, analysisId, subgroup, outcomePhrase: row.outcomePhrase },
    ...(hasRisks(measure) && { risks, importantPer1000: row.importantPer1000 }),
    ...(hasEvents(measure) && { eventFree: row.eventFree }),
    ...(hasMeans(measure) && { importantDifference: row.importantDifference }),
    ...(hasScale(measure) && scale && { scale }),
  };
}

/** The rows with `row` at this index, in place of any that has its id. */
export function withRow(rows: StoredRow[], row: StoredRow, index: number): StoredRow[] {
  const others = rows.filter(({ id }) => id !== row.id);
  return [...others.slice(0, index), row, ...others.slice(index)];
}
