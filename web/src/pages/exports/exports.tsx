import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Choice } from '../../ui/controls';
import { Card, Loaded, Page } from '../../ui/layout';
import { UpdateNote } from '../../components/versions/update-note';
import { useRead, useAll } from '../../api/query';
import { ReaderPageDownload } from '../../components/exports/reader-page-download';
import { BiasFigures } from './bias-figures';
import {
  extensionOf,
  filesAsOf,
  FORM_DOWNLOADS,
  MANUSCRIPT_DOWNLOADS,
  PROJECT_DOWNLOADS,
  savedName,
  type DownloadRow,
  type Files,
  type FormScope,
} from '../../components/exports/downloads';
import { EarlierDay } from '../../components/prisma/earlier-day';
import { useAsOf } from '../../components/prisma/flow-scope';
import { WithheldNote } from './withheld-note';
import { ExportFile } from './export-file';
import { FoldedCard } from './folded-card';
import { PaperCard } from './paper-card';
import { hasJudgements } from '../../rules/measures';
import { resultDownloads } from './results-downloads';

type DownloadsProps<Scope> = { rows: DownloadRow<Scope>[]; scope: Scope; formName?: string };

function Downloads<Scope extends { api: Files }>({ rows, scope, formName }: DownloadsProps<Scope>) {
  return (
    <ul class="list">
      {rows.map(({ title, about, files }) => (
        <li class="row">
          <div class="grow">
            <strong>{title}</strong>
            <p class="muted">{about}</p>
          </div>
          {files.map(({ name, label, load }) => (
            <ExportFile
              name={savedName([formName, title, label], name)}
              api={scope.api}
              load={(api) => load({ ...scope, api })}
            >
              {label ?? extensionOf(name).toUpperCase()}
            </ExportFile>
          ))}
        </li>
      ))}
    </ul>
  );
}

function FormExports({ scope, name, version }: { scope: FormScope; name: string; version: number }) {
  const { api } = useProject();
  const { form } = scope;
  const isCurrent = !useAsOf();
  const published = useRead(['questions', form, version], () => api.questions(form, version));
  return (
    <Loaded from={published}>
      {(questions) => (
        <>
          <Downloads rows={[...FORM_DOWNLOADS, ...resultDownloads(questions)]} scope={scope} formName={name} />
          {isCurrent && hasJudgements(questions) && <BiasFigures form={form} />}
        </>
      )}
    </Loaded>
  );
}

export function ExportsPage() {
  const { api, name: projectName } = useProject();
  const forms = useAll('/forms', {});
  const [names, setNames] = useState(false);
  const [readable, setReadable] = useState(true);
  const asOf = useAsOf();
  const scope = { api: filesAsOf(api, asOf), names, readable };
  return (
    <Page title="Exports">
      {!asOf && <UpdateNote />}
      <EarlierDay />
      <PaperCard day={asOf} />
      <Card title="A page for readers">
        <ReaderPageDownload title={projectName} asOf={asOf} />
      </Card>
      <Card
        title="Single files"
        actions={
          <>
            <Choice checked={names} onChange={() => setNames(!names)}>
              Include reviewers’ names
            </Choice>
            <Choice checked={!readable} onChange={() => setReadable(!readable)}>
              Column names for scripts
            </Choice>
          </>
        }
      >
        <WithheldNote />
        <FoldedCard title="For the manuscript" about="lists of studies, and the methods">
          <Downloads rows={MANUSCRIPT_DOWNLOADS} scope={scope} />
        </FoldedCard>
        <Loaded from={forms}>
          {(items) =>
            items.map(({ id, name, publishedVersion }) => (
              <FoldedCard key={id} title={name} about="answers, results, risk of bias and quotes">
                <FormExports scope={{ ...scope, form: id }} name={name} version={publishedVersion ?? 0} />
              </FoldedCard>
            ))
          }
        </Loaded>
        <FoldedCard title="Project" about="the whole review, references and screening">
          <Downloads rows={PROJECT_DOWNLOADS} scope={scope} />
        </FoldedCard>
      </Card>
    </Page>
  );
}
