import { Button } from '../../../ui/controls';
import { healthyChange, SETTINGS } from '../definition';
import type { FieldsProps } from './fields';

/** The values that stand in for a sham in all studies. One is added where a study waits for it, under the plot. */
export function HealthyValues({ definition, onChange }: FieldsProps) {
  const values = definition.healthyValues?.filter(({ studyId }) => !studyId) ?? [];
  if (values.length === 0) return null;
  return (
    <div class="stack tight" role="group" aria-label={SETTINGS.healthyValues}>
      {values.map(({ unit, value }) => (
        <div key={unit} class="row tight">
          <span>
            Without a sham, the healthy value is {value} {unit}
          </span>
          <Button kind="quiet" onClick={() => onChange(healthyChange(definition, { unit }))}>
            Forget this
          </Button>
        </div>
      ))}
    </div>
  );
}
