import { comparesArms, hasUnit } from '../../../rules/analysis';
import { groupingChange, groupingOf, hasRowPerResult, isGrouped, SETTINGS, BY_BIAS, WITHIN } from '../definition';
import { Select } from '../../../ui/select';
import { formOf, type FieldsProps } from './fields';

function groupings(props: FieldsProps): [string, string][] {
  const { definition } = props;
  const form = formOf(props);
  const inner = form?.moderators.filter(({ numeric, ofStudy }) => !numeric && !ofStudy) ?? [];
  const numbers = form?.moderators.filter(({ numeric }) => numeric) ?? [];
  const within = {
    time: 'By time',
    arm: comparesArms(definition) && 'By arm or dose',
    scale: hasUnit(definition) && 'By scale',
    outcome: (definition.outcomes.length > 1 || definition.subgroupsWithin === 'outcome') && 'By outcome',
    participants: 'By participants, such as men and women',
  };
  return [
    ...Object.entries(within).flatMap(([kind, label]): [string, string][] => (label ? [[WITHIN + kind, label]] : [])),
    ...[...(form?.questions ?? []), ...inner].map(({ id, label }): [string, string] => [id, label]),
    ...(definition.biasFormId ? [[BY_BIAS, BY_BIAS] as [string, string]] : []),
    ...numbers.map(({ id, label }): [string, string] => [id, `${label} (by each value)`]),
  ];
}

export function SubgroupFields(props: FieldsProps) {
  const { definition, onChange } = props;
  const { subgroupsWithin, subgroupQuestionId, sharedControl } = definition;
  const isOfStudy = formOf(props)?.moderators.some(({ id, ofStudy }) => ofStudy && id === subgroupQuestionId);
  const maySplitArms = subgroupsWithin === 'arm' || (subgroupQuestionId && !isOfStudy) || definition.experimentsApart;
  const declaration: [string, string][] =
    subgroupsWithin === 'participants' || definition.totals === 'all'
      ? [['all', 'A total: the subgroups share nobody']]
      : [];
  return (
    <>
      <div>
        <Select
          label={SETTINGS.subgroups}
          none="None"
          options={groupings(props)}
          value={groupingOf(definition)}
          onChange={(grouping) => onChange(groupingChange(definition, grouping))}
        />
        <small>Questions with free text form no subgroups or meta-regression.</small>
      </div>
      {isGrouped(definition) ? (
        <Select
          label={SETTINGS.totals}
          none="A total if nobody counts twice"
          options={[...declaration, ['subtotals', 'Only subtotals'], ['none', 'No pooling']]}
          value={definition.totals}
          onChange={(totals) => onChange({ totals })}
        />
      ) : (
        <Select
          label={SETTINGS.totals}
          none="A total"
          options={[['none', 'No pooling']]}
          value={definition.totals && definition.totals !== 'all' ? 'none' : undefined}
          onChange={(totals) => onChange({ totals })}
        />
      )}
      {comparesArms(definition) && !hasRowPerResult(definition) && (sharedControl || maySplitArms) && (
        <Select
          label={SETTINGS.sharedControl}
          none="Show it in each row, without a total"
          options={[
            ['divided', 'Divide it between the rows'],
            ['combined', 'Combine the arms for the total'],
          ]}
          value={sharedControl}
          onChange={(next) => onChange({ sharedControl: next })}
        />
      )}
    </>
  );
}
