import { comparesArms, hasUnit, sameName } from '../../../rules/analysis';
import { basisOfAnalysis } from '../../../rules/outcome-meaning';
import { DIRECTIONS } from '../../../rules/outcome-table';
import { Field } from '../../../ui/controls';
import {
  convertsUnits,
  directionChange,
  distinctNames,
  scaleChange,
  scaleOf,
  SETTINGS,
  unitChange,
} from '../definition';
import { Select } from '../../../ui/select';
import { factorLabel, unitText } from '../wording';
import { chosenOutcomes, type FieldsProps } from './fields';

export function UnitFields(props: FieldsProps) {
  const { definition, onChange } = props;
  const stated = [...(definition.scales ?? []), definition].map(({ unit = '' }) => unit);
  const units = distinctNames(
    chosenOutcomes(props).flatMap((outcome) => outcome.units),
    stated,
  ).map(({ name }) => name);
  const others = units.filter((unit) => !sameName(unit, definition.unit));
  const direction = { none: 'As extracted', options: Object.entries(DIRECTIONS) };
  return (
    <div class="analysis-fields">
      {hasUnit(definition) && (
        <Select
          label={SETTINGS.unit}
          options={units.map((unit) => [unit, unitText(unit)])}
          value={definition.unit}
          onChange={(unit = '') => onChange(unitChange(definition, unit))}
        />
      )}
      {basisOfAnalysis(definition) === 'score' && (
        <Select
          label={SETTINGS.better}
          {...direction}
          value={definition.better}
          onChange={(better) => onChange({ better })}
        />
      )}
      {convertsUnits(definition) &&
        others.map((unit) => (
          <Field key={unit} label={factorLabel(unit, definition)}>
            <input
              inputMode="decimal"
              placeholder="Not converted"
              value={scaleOf(definition, unit)?.factor ?? ''}
              onInput={(event) =>
                onChange(scaleChange(definition, unit, { factor: event.currentTarget.value.trim() || undefined }))
              }
            />
          </Field>
        ))}
      {others
        .filter(
          (unit) =>
            (hasUnit(definition) && !convertsUnits(definition)) ||
            (comparesArms(definition) && scaleOf(definition, unit)),
        )
        .map((unit) => (
          <Select
            key={unit}
            label={`Direction of “${unitText(unit)}”`}
            {...direction}
            value={scaleOf(definition, unit)?.better}
            onChange={(better) => onChange(directionChange(definition, unit, better))}
          />
        ))}
    </div>
  );
}
