import { axisProblem, SETTINGS } from '../definition';
import { Select } from '../../../ui/select';
import type { FieldsProps } from './fields';
import { TextField } from './text-field';

export function PlotFields({ definition, onChange }: FieldsProps) {
  return (
    <details onInvalidCapture={(event) => (event.currentTarget.open = true)}>
      <summary>Order of the rows, and axis</summary>
      <div class="analysis-fields">
        <Select
          label={SETTINGS.order}
          options={Object.entries({ label: 'By name', year: 'By year', effect: 'By effect', weight: 'By weight' })}
          value={definition.order ?? 'label'}
          onChange={(order) => onChange({ order })}
        />
        {(['axisFrom', 'axisTo'] as const).map((end) => (
          <TextField
            key={end}
            label={SETTINGS[end]}
            placeholder={definition.measure === 'proportion' ? 'Automatic, or 0.5 for 50%' : 'Automatic'}
            value={definition[end]}
            problem={axisProblem(definition, end)}
            onChange={(text) => onChange({ [end]: text?.trim() || undefined })}
          />
        ))}
      </div>
    </details>
  );
}
