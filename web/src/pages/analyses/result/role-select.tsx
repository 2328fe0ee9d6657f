import { useAction } from '../../../ui/hooks';
import { ErrorNote } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import { ROLE_NAMES, roleOf, type Role } from '../role';
import { useUpdate, type Result } from './use-result';

export function RoleSelect({ result }: { result: Result }) {
  const update = useUpdate(result);
  const { error, run } = useAction();
  return (
    <>
      <Select
        label="Role in the paper"
        hint="Main analyses are in the text, and are proposed for the summary of findings. The others get a sentence, and go to the supplement."
        value={roleOf(result.analysis.definition)}
        options={Object.entries(ROLE_NAMES) as [Role, string][]}
        onChange={(role) => run(() => update({ role }))}
      />
      <ErrorNote error={error} />
    </>
  );
}
