import { useGet } from '../../../api/query';
import { Button, Field } from '../../../ui/controls';
import { Select } from '../../../ui/select';
import { candidatesFor, EXPORTS, exportsOf, newInput, type Exportable, type Input } from './inputs';

type Props = {
  number: number;
  input: Input;
  others: Input[];
  exportable: Exportable;
  onChange: (input: Input) => void;
  onRemove: () => void;
};

export function InputFields({ number, input, others, exportable, onChange, onRemove }: Props) {
  const isOfForm = input.export === 'results';
  const survey = useGet('/analysis-proposals', {}, { withProtocol: false }, { enabled: isOfForm });
  const outcomes = survey.value?.forms.find(({ id }) => id === input.formId)?.outcomes ?? [];
  const outcomeNames = new Set([...outcomes.map(({ name }) => name), ...(input.outcome ? [input.outcome] : [])]);
  return (
    <div class="script-input" role="group" aria-label={`Input ${number}`}>
      <Select
        label="Data"
        options={exportsOf(exportable).map((kind) => [kind, EXPORTS[kind]])}
        value={input.export}
        onChange={(kind) => onChange(newInput(kind!, exportable, others, input))}
      />
      <Select
        label={isOfForm ? 'Form' : 'Analysis'}
        options={candidatesFor(input.export, exportable)}
        value={isOfForm ? input.formId : input.analysisId}
        onChange={(id) =>
          onChange({ ...input, outcome: undefined, outcomeId: undefined, [isOfForm ? 'formId' : 'analysisId']: id })
        }
      />
      {isOfForm && (
        <Select
          label="Outcome"
          none="All outcomes"
          options={[...outcomeNames].map((name) => [name, name])}
          value={input.outcome}
          onChange={(outcome) => onChange({ ...input, outcome, outcomeId: undefined })}
        />
      )}
      <Field label="Called in the script">
        <input
          required
          maxLength={40}
          pattern="[A-Za-z][A-Za-z0-9_]*"
          title="A letter, and then letters, digits or _"
          value={input.name}
          onInput={(event) => onChange({ ...input, name: event.currentTarget.value })}
        />
      </Field>
      {others.length > 0 && (
        <div>
          <Button kind="quiet" onClick={onRemove}>
            Remove
          </Button>
        </div>
      )}
      {input.export === 'network' && (
        <small>The network has that analysis’s outcome, times and measure, for every pair of interventions.</small>
      )}
    </div>
  );
}
