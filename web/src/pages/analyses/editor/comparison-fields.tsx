import { comparesArms, measureOf, takesArms } from '../../../rules/analysis';
import { EFFECT_MEASURES } from '../../../rules/effect-measures';
import { withoutSigns } from '../conversions/conversions';
import { armsText, type Sorting } from '../sorting/sorting';
import { groupingChange, measureChange, SETTINGS } from '../definition';
import { Select } from '../../../ui/select';
import { optionsOf, type FieldsProps } from './fields';

export function ComparisonFields({ definition, survey, sorting, onChange }: FieldsProps & { sorting: Sorting }) {
  const forms = survey.forms.filter(({ hasResults }) => hasResults);
  return (
    <div class="analysis-fields">
      {forms.some(({ id }) => id !== definition.formId) && (
        <Select
          label={SETTINGS.formId}
          options={optionsOf(forms)}
          value={definition.formId}
          onChange={(formId) =>
            onChange({
              formId,
              ...(definition.biasFormId === definition.formId && {
                biasFormId: survey.forms.find(({ id }) => id === formId)?.biasFormId,
                biasResults: undefined,
              }),
              moderators: undefined,
              restrictions: undefined,
              ...(definition.subgroupQuestionId && groupingChange(definition)),
            })
          }
        />
      )}
      <div>
        <Select
          label={SETTINGS.measure}
          options={EFFECT_MEASURES.map(({ id, label }) => [id, label])}
          value={measureOf(definition).id}
          onChange={(measure) => measure && onChange({ ...measureChange(measure), ...withoutSigns(definition) })}
        />
        <small>
          Usually a risk ratio for events, a mean difference for one scale, and a standardised one for several.
        </small>
      </div>
      {takesArms(definition) &&
        (['interventionId', 'comparatorId'] as const).slice(0, comparesArms(definition) ? 2 : 1).map((side) => (
          <div key={side}>
            <Select
              label={comparesArms(definition) ? SETTINGS[side] : 'Group'}
              required
              none="Choose"
              options={optionsOf(sorting.interventions)}
              value={definition[side]}
              onChange={(id) => onChange({ [side]: id })}
            />
            {definition[side] && <small>Arms: {armsText(sorting, survey.arms, definition[side]) || 'none'}</small>}
          </div>
        ))}
    </div>
  );
}
