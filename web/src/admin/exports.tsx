import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { LeftOut } from '../leading/left-out';
import { Choice, Download } from '../ui/controls';
import { Card, Loaded, Page } from '../ui/layout';
import { useRead } from '../ui/query';
import { FORM_DOWNLOADS, PROJECT_DOWNLOADS, type DownloadRow } from './downloads';

function Downloads<Scope>({ rows, scope }: { rows: DownloadRow<Scope>[]; scope: Scope }) {
  return (
    <ul class="list">
      {rows.map(({ title, about, files }) => (
        <li class="row">
          <div class="grow">
            <strong>{title}</strong>
            <p class="muted">{about}</p>
          </div>
          {files.map(({ name, label, load }) => (
            <Download name={name} load={() => load(scope)}>
              {label ?? name.replace(/^.*\./, '').toUpperCase()}
            </Download>
          ))}
        </li>
      ))}
    </ul>
  );
}

export function ExportsPage() {
  const { api, hasRole } = useProject();
  const forms = useRead(['forms'], () => api.all('/forms', {}));
  const [names, setNames] = useState(false);
  return (
    <Page
      title="Exports"
      actions={
        <Choice checked={names} onChange={() => setNames(!names)}>
          Include reviewers’ names
        </Choice>
      }
    >
      <Card title="Project">
        {hasRole('reviewer') && (
          <small>
            Because you also review, these files leave out others’ votes on studies that are still undecided.
          </small>
        )}
        <Downloads rows={PROJECT_DOWNLOADS} scope={{ api, names }} />
      </Card>
      <Loaded from={forms}>
        {(items) =>
          items.map(({ id, name, publishedVersion }) => (
            <Card key={id} title={name}>
              {publishedVersion && <LeftOut form={id} />}
              <Downloads rows={FORM_DOWNLOADS} scope={{ api, names, form: id }} />
            </Card>
          ))
        }
      </Loaded>
    </Page>
  );
}
