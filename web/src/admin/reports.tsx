// What leaves the project: the PRISMA diagram and the exports.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../context';
import { Button, Choice, Download, Field, Form, textOf } from '../ui/controls';
import { dateTime } from '../ui/format';
import { useRead } from '../ui/query';
import { Card, Loaded, Note, Page, PagedList, Table } from '../ui/layout';

export function PrismaPage() {
  const { api, hasRole } = useProject(),
    [report, setReport] = useState<string>();
  const svg = () => api.file('/prisma.svg', {}, { report });
  const page = useRead(['prisma', report], () =>
    Promise.all([api.get('/prisma', {}, { report }), svg().then((file) => file.text())]),
  );
  return (
    <Page
      title="PRISMA"
      lead="The flow of records through the review, counted from your imports and decisions."
      actions={
        <div class="row">
          <Download name="prisma.svg" load={svg}>
            Download SVG
          </Download>
          <Download name="prisma.csv" load={() => api.file('/prisma.csv', {}, { report })}>
            Download CSV
          </Download>
        </div>
      }
    >
      <Loaded from={page}>
        {([{ flow, report: frozen }, diagram]) => (
          <Card
            title={frozen?.name}
            actions={<Button onClick={() => setReport(undefined)}>Show current numbers</Button>}
          >
            {!flow.complete && <Note tone="warn">These numbers are not final.</Note>}
            {flow.warnings?.map((warning) => (
              <Note tone="warn">{warning}</Note>
            ))}
            <img
              class="diagram"
              alt="PRISMA flow diagram. Its numbers are in the table below."
              src={`data:image/svg+xml,${encodeURIComponent(diagram)}`}
            />
            <details>
              <summary>The numbers as a table</summary>
              <Table
                columns={['Step', 'Number', 'Of which']}
                rows={flow.counts.map(({ label, n, parts }) => [
                  label,
                  n,
                  parts?.map((part) => `${part.label}: ${part.n}`).join('; '),
                ])}
              />
            </details>
          </Card>
        )}
      </Loaded>
      <Card title="Frozen reports">
        <PagedList
          load={(query) => api.get('/prisma/reports', {}, query)}
          version={report}
          empty="Freeze the numbers you submit, so that you can show them again later."
        >
          {(item) => (
            <>
              <span class="grow">
                {item.name} <small>{dateTime(item.frozenAt)}</small>
              </span>
              <Button kind="quiet" onClick={() => setReport(item.id)}>
                Show
              </Button>
            </>
          )}
        </PagedList>
        {hasRole('admin') && (
          <Form
            inline
            submit="Freeze"
            onSubmit={async (data) =>
              setReport((await api.post('/prisma/reports', {}, { name: textOf(data, 'name') })).id)
            }
          >
            <Field label="Name of the report">
              <input name="name" required />
            </Field>
          </Form>
        )}
      </Card>
    </Page>
  );
}

function Export({ title, about, children }: { title: string; about: string; children: ComponentChildren }) {
  return (
    <li class="row">
      <div class="grow">
        <strong>{title}</strong>
        <p class="muted">{about}</p>
      </div>
      {children}
    </li>
  );
}

export function ExportsPage() {
  const { api } = useProject(),
    forms = useRead(['forms'], () => api.all('/forms', {})),
    [names, setNames] = useState(false);
  const tables = (form: string, table: 'answers' | 'series', gold: boolean) =>
    (['xlsx', 'csv'] as const).map((type) => (
      <Download
        name={`${gold ? 'final-' : ''}${table}.${type}`}
        load={() => api.file(`/forms/{form}/exports/${table}.${type}`, { form }, { gold, names })}
      >
        {type.toUpperCase()}
      </Download>
    ));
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
        <ul class="list">
          <Export title="The whole review" about="Studies, decisions and answers in one archive.">
            <Download name="review.zip" load={() => api.file('/exports/review.zip', {}, { names })}>
              ZIP
            </Download>
          </Export>
          <Export title="References" about="For a reference manager or a bulk update.">
            {(['ris', 'xlsx', 'csv'] as const).map((type) => (
              <Download name={`references.${type}`} load={() => api.file(`/exports/references.${type}`, {})}>
                {type.toUpperCase()}
              </Download>
            ))}
          </Export>
          <Export title="Screening decisions" about="The votes, with their reasons.">
            <Download name="decisions.csv" load={() => api.file('/exports/decisions.csv', {}, { names })}>
              CSV
            </Download>
          </Export>
        </ul>
      </Card>
      <Loaded from={forms}>
        {(items) =>
          items.map(({ id, name }) => (
            <Card key={id} title={name}>
              <ul class="list">
                <Export title="Final answers" about="One reconciled set per study.">
                  {tables(id, 'answers', true)}
                </Export>
                <Export title="Final time series" about="One row per reconciled time point.">
                  {tables(id, 'series', true)}
                </Export>
                <Export title="Reviewers’ answers" about="Every completed form.">
                  {tables(id, 'answers', false)}
                </Export>
              </ul>
            </Card>
          ))
        }
      </Loaded>
    </Page>
  );
}
