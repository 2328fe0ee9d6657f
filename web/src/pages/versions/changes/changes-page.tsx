import { useProject } from '../../../api/context';
import { useAll } from '../../../api/query';
import { Field } from '../../../ui/controls';
import { useNavigate } from '../../../ui/hooks';
import { Page } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { ChangesView } from './changes-view';

export function ChangesPage({ id }: { id: string }) {
  const { link } = useProject();
  const navigate = useNavigate();
  const [{ to }, change] = useQueryState();
  const versions = useAll('/versions', {}).value ?? [];
  const from = versions.find((version) => version.id === id);
  const later = versions.filter((version) => version.id === to || (from && version.asOf > from.asOf));
  const options = (items: typeof versions) =>
    items.map((version) => (
      <option key={version.id} value={version.id}>
        {version.name}
      </option>
    ));
  return (
    <Page
      title="Changes"
      lead="Which studies, corrections and decisions moved each result."
      actions={
        <div class="row inline compared-versions">
          <Field label="From">
            <select
              value={id}
              onChange={(event) => navigate(link('versions', event.currentTarget.value, 'changes'), 'replace')}
            >
              {options(versions)}
            </select>
          </Field>
          <Field label="To">
            <select value={to ?? ''} onChange={(event) => change({ to: event.currentTarget.value })}>
              <option value="">Now</option>
              {options(later)}
            </select>
          </Field>
        </div>
      }
    >
      <ChangesView key={`${id} ${to}`} version={id} />
    </Page>
  );
}
