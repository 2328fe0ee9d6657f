import { useGet } from '../../../api/query';
import { Select } from '../../../ui/select';
import { useRestrictionText } from '../../../components/plots/use-restriction-text';
import { EXPORTS, type Source } from './sources';

type Props = { source: Source; onChange: (source: Source) => void };

export function SourceFields({ source, onChange }: Props) {
  const analyses = useGet('/analyses', {}).value?.items ?? [];
  const { nameOf } = useRestrictionText(analyses);
  const forms = useGet('/forms', {}).value?.items ?? [];
  return (
    <>
      <div class="analysis-fields">
        <Select
          label="Computed from"
          options={Object.entries(EXPORTS)}
          value={source.export}
          onChange={(name) => onChange({ export: name as Source['export'] })}
        />
        {source.export === 'results' ? (
          <Select
            label="Form"
            options={forms.map(({ id, name }) => [id, name])}
            value={source.formId}
            onChange={(formId) => onChange({ export: source.export, formId })}
          />
        ) : (
          <Select
            label="Analysis"
            options={analyses.map(({ id, definition }) => [id, nameOf(definition)])}
            value={source.analysisId}
            onChange={(analysisId) => onChange({ export: source.export, analysisId })}
          />
        )}
      </div>
      {source.export === 'network' && (
        <small>The sheet has that analysis’s outcome, times and measure, for every pair of interventions.</small>
      )}
    </>
  );
}
