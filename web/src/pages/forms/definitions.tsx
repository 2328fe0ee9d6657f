// A project's extraction forms.
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { Empty, Loaded, Page } from '../../ui/layout';
import { FormCard } from './form-card';
import { NewForm } from './new-form';

export function DefinitionsPage() {
  const { api, archived } = useProject();
  const page = useRead(['definitions'], async () =>
    (await api.all('/forms', {})).sort((a, b) => a.name.localeCompare(b.name)),
  );
  return (
    <Page
      title="Extraction forms"
      lead="A change becomes a new version. Earlier work is never deleted."
      actions={!archived && <NewForm />}
    >
      <Loaded from={page}>
        {(forms) =>
          forms.length === 0 ? (
            <Empty>There is no form yet.</Empty>
          ) : (
            forms.map((view) => <FormCard key={view.id} view={view} />)
          )
        }
      </Loaded>
    </Page>
  );
}
