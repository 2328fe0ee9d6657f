import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { numberedName } from '../../../rules/analysis-number';
import { useAction } from '../../../ui/hooks';
import { ErrorNote } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import { SETTINGS } from '../definition';
import { ROLE_NAMES, roleOf, standsAlone, type Role } from '../role';
import { useUpdate, type Result } from './use-result';

export function RoleSelect({ result }: { result: Result }) {
  const { api } = useProject();
  const update = useUpdate(result);
  const { error, run } = useAction();
  const { definition } = result.analysis;
  const mayBelong = !standsAlone(definition);
  const others = useRead(['main analyses', mayBelong], async () =>
    mayBelong ? (await api.get('/analyses', {})).items.filter((each) => standsAlone(each.definition)) : [],
  );
  return (
    <>
      <Select
        label="Role in the paper"
        hint="Main analyses are in the text, and are proposed for the summary of findings. The others get a row in a table, and their plots go to the supplement."
        value={roleOf(definition)}
        options={Object.entries(ROLE_NAMES) as [Role, string][]}
        onChange={(role) => run(() => update({ role }))}
      />
      {mayBelong && others.value && (
        <Select
          label={SETTINGS.mainAnalysisId}
          hint="The paper does not repeat that analysis’s total, tests or funnel plot here."
          none="The main analysis of this outcome"
          value={definition.mainAnalysisId}
          options={others.value.map((each) => [each.id, numberedName(each)])}
          onChange={(mainAnalysisId) => run(() => update({ mainAnalysisId }))}
        />
      )}
      <ErrorNote error={error} />
    </>
  );
}
