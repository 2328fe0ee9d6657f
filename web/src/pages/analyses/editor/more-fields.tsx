import { Terms } from '../../../components/terms/terms';
import { hasPlainT, measureOf, modelOf } from '../../../rules/analysis';
import { MODELS, TRIM_AND_FILL } from '../../../rules/model-names';
import { Choice } from '../../../ui/controls';
import {
  allowsHartungKnapp,
  allowsModel,
  CHANGE_DIRECTIONS,
  changesChange,
  isGrouped,
  modelChange,
  SETTINGS,
} from '../definition';
import { Select } from '../../../ui/select';
import type { Sorting } from '../sorting/sorting';
import { optionsOf, type FieldsProps } from './fields';
import { HealthyValues } from './healthy-values';
import { MethodFields } from './method-fields';
import { NameChoices } from './name-choices';
import { SubgroupFields } from './subgroup-fields';
import { SubgroupList } from './subgroup-list';

export function MoreFields(props: FieldsProps & { sorting: Sorting }) {
  const { definition, survey, onChange } = props;
  const { biasFormId } = definition;
  const { changeScores, isNormalised } = measureOf(definition);
  const mixesScores = changeScores === 'mixed';
  const biasForms = survey.forms.filter(({ judgesBias }) => judgesBias);
  const flag = (key: 'hartungKnapp' | 'experimentsApart' | 'withoutHighRisk' | 'smallStudyTests') => (
    <Choice checked={definition[key] ?? false} onChange={() => onChange({ [key]: !definition[key] })}>
      {key === 'hartungKnapp' && hasPlainT(modelOf(definition)) ? 'Interval from the t distribution' : SETTINGS[key]}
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
            value={modelOf(definition)}
            onChange={(model) => model && onChange(modelChange(model, definition))}
          />
          <MethodFields {...props} />
          <Select
            label={SETTINGS.conventions}
            options={Object.entries({ metafor: 'As in R’s metafor', revman5: 'As in RevMan 5, to continue a review' })}
            value={definition.conventions ?? 'metafor'}
            onChange={(conventions) => onChange({ conventions })}
          />
          <SubgroupFields {...props} />
          {(biasFormId || biasForms[0]) && (
            <Select
              label={SETTINGS.biasFormId}
              none="No form"
              options={optionsOf(biasForms)}
              value={biasFormId}
              onChange={(id) => onChange({ biasFormId: id, biasResults: undefined })}
            />
          )}
          {(mixesScores || changeScores === 'apart') && (
            <Select
              label={SETTINGS.score}
              none={mixesScores ? 'Ask where a study has both' : undefined}
              options={[
                ['final', mixesScores ? 'Prefer final scores' : 'Only final scores'],
                ['change', mixesScores ? 'Prefer changes from baseline' : 'Only changes from baseline'],
              ]}
              value={definition.score ?? (mixesScores ? undefined : 'final')}
              onChange={(score) => onChange({ score })}
            />
          )}
          {!isNormalised && (mixesScores || (changeScores === 'apart' && definition.score === 'change')) && (
            <Select
              label={SETTINGS.changes}
              none="Ask for each study"
              options={Object.entries(CHANGE_DIRECTIONS)}
              value={definition.changes?.find(({ studyId }) => !studyId)?.better}
              onChange={(better) => onChange(changesChange(definition, better))}
            />
          )}
          {!['glmm', 'correlated'].includes(modelOf(definition)) && (
            <Select
              label={SETTINGS.trimFillEstimator}
              none="As the protocol says"
              options={Object.entries(TRIM_AND_FILL)}
              value={definition.trimFillEstimator}
              onChange={(trimFillEstimator) => onChange({ trimFillEstimator })}
            />
          )}
        </div>
        {isGrouped(definition) && <SubgroupList {...props} />}
        <HealthyValues {...props} />
        <div class="row tight">
          {allowsHartungKnapp(definition) && flag('hartungKnapp')}
          {!definition.threeLevel && flag('experimentsApart')}
          {biasFormId && flag('withoutHighRisk')}
          {flag('smallStudyTests')}
        </div>
        <NameChoices
          label={SETTINGS.biasResults}
          hint="Those named like the outcome always do."
          reported={biasForms.find(({ id }) => id === biasFormId)?.biasResults ?? []}
          chosen={definition.biasResults ?? []}
          onChange={(biasResults) => onChange({ biasResults })}
        />
        <small>To leave out a study or choose between its results, use the list under the plot.</small>
        <Terms of={['REML', 'Wald', 'Hartung-Knapp']} />
      </div>
    </details>
  );
}
