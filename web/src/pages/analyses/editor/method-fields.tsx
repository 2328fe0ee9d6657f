import { isProportion, isRatioOfCounts, measureOf, modelOf } from '../../../rules/analysis';
import { RATIO_TESTS } from '../../../rules/model-names';
import { Select } from '../../../ui/select';
import { correlationProblem, SETTINGS } from '../definition';
import type { FieldsProps } from './fields';
import { TextField } from './text-field';

/** The settings that follow from the model and the measure. */
export function MethodFields({ definition, onChange }: FieldsProps) {
  const model = modelOf(definition);
  const measure = measureOf(definition);
  const hasPeters = isRatioOfCounts(measure) || isProportion(measure);
  return (
    <>
      {model === 'correlated' && (
        <div>
          <TextField
            label={SETTINGS.rowCorrelation}
            value={definition.rowCorrelation}
            problem={correlationProblem(definition)}
            onChange={(rowCorrelation = '') => onChange({ rowCorrelation })}
          />
          <small>Each outcome, time and dose gets a row. The total is also given at 0.2 and 0.8.</small>
        </div>
      )}
      {model === 'resultsApart' && <small>Each outcome, time and dose gets a row. A shared control is divided.</small>}
      {!['correlated', 'inverseVariance', 'mantelHaenszel'].includes(model) && (
        <Select
          label={SETTINGS.predictionInterval}
          options={[
            ['t', 'By t, from five studies'],
            ['metafor', 'As metafor’s predict, which is narrower'],
          ]}
          value={definition.predictionInterval ?? 'metafor'}
          onChange={(predictionInterval) => onChange({ predictionInterval })}
        />
      )}
      {(hasPeters || definition.asymmetryTest) && (
        <Select
          label={SETTINGS.asymmetryTest}
          none="As the protocol says, or else Egger’s"
          options={Object.entries({ ...RATIO_TESTS, none: 'No test' })}
          value={definition.asymmetryTest}
          onChange={(asymmetryTest) => onChange({ asymmetryTest })}
        />
      )}
    </>
  );
}
