// One form in the list of a project's forms.
import type { Schemas } from '@evidenced/client';
import { DeleteButton } from '../../components/stages/delete-button';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { Badge, Card } from '../../ui/layout';
import { unsentEdits } from './form-draft';
import { VersionBadge } from '../../components/definitions/version-badge';

type Props = { view: Schemas['FormView'] };

export function FormCard({ view: { id: form, name, publishedVersion, capacity } }: Props) {
  const { api, stages, link } = useProject();
  const users = stages.filter((stage) => stage.formId === form).map((stage) => `“${stage.name}”`);
  const unsent = unsentEdits(api, form);
  return (
    <Card
      title={name}
      actions={
        <>
          {unsent.read() && <Badge tone="warn">Unpublished changes</Badge>}
          <VersionBadge version={publishedVersion} />
          {users.length === 0 && (
            <DeleteButton
              name={name}
              begin={() => api.delete('/forms/{form}', { form })}
              onDeleted={() => unsent.remove()}
            />
          )}
          <a class="button" href={link('forms', form)}>
            Edit the form
          </a>
        </>
      }
    >
      <p class="muted">
        Filled in by {count(capacity.target, 'reviewer')} for each study
        {capacity.importedSuffices && ' that was not imported'}
        {users.length > 0 && `, in the stage ${users.join(' and ')}`}.
      </p>
    </Card>
  );
}
