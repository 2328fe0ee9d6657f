import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { LeftOut } from '../leading/left-out';
import { Choice, Download } from '../ui/controls';
import { Card, Loaded, Page } from '../ui/layout';
import { useRead } from '../ui/query';
import { BiasFigures } from './bias-figures';
import { FORM_DOWNLOADS, PROJECT_DOWNLOADS, type DownloadRow, type FormScope } from './downloads';
import { Omissions } from './omissions';
import { hasEffects, hasJudgements, resultDownloads } from './results-downloads';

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

function FormExports({ scope, version }: { scope: FormScope; version: number }) {
  const { api, form } = scope;
  const published = useRead(['questions', form, version], () => api.questions(form, version));
  return (
    <Loaded from={published}>
      {(questions) => (
        <>
          <Downloads rows={[...FORM_DOWNLOADS, ...resultDownloads(questions)]} scope={scope} />
          {(hasEffects(questions) || hasJudgements(questions)) && <Omissions form={form} />}
          {hasJudgements(questions) && <BiasFigures form={form} />}
        </>
      )}
    </Loaded>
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
              <FormExports scope={{ api, names, form: id }} version={publishedVersion ?? 0} />
            </Card>
          ))
        }
      </Loaded>
    </Page>
  );
}
