// What the parts of a result share.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { absentSettings, type Definition } from '../definition';
import { explainStale } from '../../../api/failure';

export type Result = Schemas['AnalysisResult'];
export type Row = Schemas['AnalysisRow'];
export type StudyProps = { result: Result; study: Schemas['AnalysisStudy'] };

/** From the top of the forest plot to its bottom. */
export const inPlotOrder = (rows: Row[]) => [...rows].sort((a, b) => a.position - b.position);

/**
 * Weights and leave-one-out refer to the subtotals if there is no total, or if it combines a study's rows.
 * Only a comparison's total does that, so never a GLMM's, which has no weights.
 */
export const isWithinSubgroups = ({ totals, rows }: Result) =>
  totals !== 'all' || rows.reduce((sum, { weight = 0 }) => sum + Number(weight), 0) > 150;

/** Changes the version that the result shows. */
export function useUpdate({ analysis: { id, version, definition } }: Result) {
  const { api } = useProject();
  return (change: Partial<Definition>) => {
    const next = { ...definition, ...change };
    const request = { baseVersion: version, definition: next, clear: absentSettings(next) };
    return api.post('/analyses/{analysis}', { analysis: id }, request).catch(explainStale);
  };
}

/** `part` and `value` say which of the row's numbers to show first. */
export function useSourceLink({ analysis }: Result) {
  const { link } = useProject();
  return (row: Row, clicked?: { part: string; value?: string }) =>
    `${link('sources', analysis.id, row.studyId)}?${new URLSearchParams({ row: String(row.position), ...clicked })}`;
}
