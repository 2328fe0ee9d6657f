import { Choice } from '../../../ui/controls';
import { allowsModel, isRandom, MODELS, SETTINGS } from '../definition';
import { Select } from '../select';
import { formOf, optionsOf, type FieldsProps } from './fields';
import { NameChoices } from './name-choices';

/** No question's id has spaces. */
const BY_BIAS = 'Overall risk of bias';

export function MoreFields(props: FieldsProps) {
  const { definition, survey, onChange } = props;
  const { measure, biasFormId } = definition;
  const biasForms = survey.forms.filter(({ judgesBias }) => judgesBias);
  const subgroups = [...(formOf(props)?.questions ?? []), ...(biasFormId ? [{ id: BY_BIAS, label: BY_BIAS }] : [])];
  const flag = (key: 'hartungKnapp' | 'experimentsApart' | 'withoutHighRisk') => (
    <Choice checked={definition[key] ?? false} onChange={() => onChange({ [key]: !definition[key] })}>
      {SETTINGS[key]}
    </Choice>
  );
  return (
    <details>
      <summary>Model, subgroups and risk of bias</summary>
      <div class="stack">
        <div class="analysis-fields">
          <Select
            label={SETTINGS.model}
            options={Object.entries(MODELS).filter(([model]) => allowsModel(definition, model))}
            value={definition.model ?? 'reml'}
            onChange={(model) => onChange({ model })}
          />
          <Select
            label={SETTINGS.subgroupQuestionId}
            none="None"
            options={subgroups.map(({ id, label }) => [id, label])}
            value={definition.subgroupsByBias ? BY_BIAS : definition.subgroupQuestionId}
            onChange={(id) =>
              onChange({ subgroupsByBias: id === BY_BIAS, subgroupQuestionId: id === BY_BIAS ? undefined : id })
            }
          />
          {(biasFormId || biasForms[0]) && (
            <Select
              label={SETTINGS.biasFormId}
              none="No form"
              options={optionsOf(biasForms)}
              value={biasFormId}
              onChange={(id) => onChange({ biasFormId: id, biasResults: undefined })}
            />
          )}
          {(measure === 'MD' || measure === 'SMD') && (
            <Select
              label={SETTINGS.score}
              none={measure === 'MD' ? 'Ask where a study has both' : undefined}
              options={[
                ['final', measure === 'MD' ? 'Prefer final scores' : 'Only final scores'],
                ['change', measure === 'MD' ? 'Prefer changes from baseline' : 'Only changes from baseline'],
              ]}
              value={definition.score ?? (measure === 'MD' ? undefined : 'final')}
              onChange={(score) => onChange({ score })}
            />
          )}
        </div>
        <div class="row tight">
          {isRandom(definition) && flag('hartungKnapp')}
          {flag('experimentsApart')}
          {biasFormId && flag('withoutHighRisk')}
        </div>
        <NameChoices
          label={SETTINGS.biasResults}
          hint="Those named like the outcome always do."
          reported={biasForms.find(({ id }) => id === biasFormId)?.biasResults ?? []}
          chosen={definition.biasResults ?? []}
          onChange={(biasResults) => onChange({ biasResults })}
        />
        <small>To leave out a study or choose between its results, use the list under the plot.</small>
      </div>
    </details>
  );
}
