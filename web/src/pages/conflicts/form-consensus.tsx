// An administrator's switch for teams without a third person.
import { useProject } from '../../api/context';
import { Choice } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { useGet } from '../../api/query';

export function FormConsensus({ form }: { form: string }) {
  const { api } = useProject();
  const action = useAction();
  const { value, error } = useGet('/forms/{form}', { form });

  async function toggle() {
    await api.post('/forms/{form}/consensus', { form }, { consensus: !value?.consensus });
  }

  return (
    <>
      {value && (
        <Choice checked={value.consensus ?? false} onChange={() => action.run(toggle)}>
          By consensus: an administrator or resolver may compare the studies that they extracted
        </Choice>
      )}
      <ErrorNote error={action.error ?? error} />
    </>
  );
}
