// The exports that an outside result can be computed from.
import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../../api/project-api';

export type Outside = Schemas['OutsideDefinition'];
export type Source = Schemas['OutsideSource'];

export const EXPORTS: Record<Source['export'], string> = {
  network: 'Network sheet for netmeta',
  rows: 'Numbers of one analysis',
  results: 'Results table of a form',
};

export const isEntered = ({ text, estimate, figureId }: Outside) => Boolean(text || estimate || figureId);

export function exportFile(api: ProjectApi, source: Source, asOf: string): Promise<Blob> {
  if (source.export === 'results')
    return api.file('/forms/{form}/exports/results.csv', { form: source.formId! }, { asOf });
  return api.file(`/analyses/{analysis}/exports/${source.export}.csv`, { analysis: source.analysisId! }, { asOf });
}
