// The PRISMA diagram.
import { useProject } from '../../api/context';
import { ChecksNote } from '../../components/checks/checks-note';
import { figureFile, IMAGE_TYPES } from '../../components/exports/figure-files';
import { Button, Download, Field, Form, textOf } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { useQueryState } from '../../ui/location';
import { useGet } from '../../api/query';
import { Card, Loaded, Note, Page, PagedList, Table } from '../../ui/layout';
import { FlowScope, useAsOf } from '../../components/prisma/flow-scope';
import { whyNotFinal } from './not-final';
import { ChainRepair } from '../../components/stages/chain-repair';

/** The diagram's two columns use the same labels. */
const stepOf = (key: string, label: string) => (key.startsWith('other_') ? `${label} (other methods)` : label);

/** The numbers of the meta-analysis are entered, not counted, so their 0 does not mean that nothing was pooled. */
const numberOf = (key: string, n: number) =>
  n === 0 && ['total_studies_ma', 'total_reports_ma'].includes(key) ? 'Not entered' : n;

export function PrismaPage() {
  const { api, hasRole } = useProject();
  const [{ previous, report }, change] = useQueryState();
  const setReport = (id?: string) => change({ report: id });
  const asOf = useAsOf();
  const query = report ? { report } : { previous, asOf };
  const svg = () => api.file('/prisma.svg', {}, query);
  const page = useGet('/prisma', {}, { ...query, diagram: true });
  async function freeze(name: string) {
    setReport((await api.post('/prisma/reports', {}, { name }, { query: { previous, asOf } })).id);
  }
  return (
    <Page
      title="PRISMA"
      lead="The flow of records through the review, counted from your imports and decisions."
      actions={
        <div class="row">
          {IMAGE_TYPES.map((type) => (
            <Download
              name={`prisma.${type}`}
              load={async () => figureFile(await api.file('/prisma.svg', {}, { ...query, journal: true }), type)}
            >
              Download {type.toUpperCase()}
            </Download>
          ))}
          <Download name="prisma.svg" load={svg}>
            Download SVG
          </Download>
          <Download name="prisma.csv" load={() => api.file('/prisma.csv', {}, query)}>
            Download CSV
          </Download>
        </div>
      }
    >
      {!report && !asOf && <ChecksNote />}
      {!report && <FlowScope />}
      <Loaded from={page}>
        {({ flow, report: frozen, diagram = '' }) => (
          <Card
            title={frozen?.name}
            actions={frozen && <Button onClick={() => setReport(undefined)}>Show current numbers</Button>}
          >
            {!flow.complete && <Note tone="warn">These numbers are not final: {whyNotFinal(flow)}.</Note>}
            {flow.warnings?.map((warning) => (
              <Note tone="warn">{warning}</Note>
            ))}
            {!report && <ChainRepair />}
            <img
              class="diagram"
              alt="PRISMA flow diagram. Its numbers are in the table below."
              src={`data:image/svg+xml,${encodeURIComponent(diagram)}`}
            />
            <details>
              <summary>The numbers as a table</summary>
              <Table
                columns={['Step', 'Number', 'Of which']}
                rows={flow.counts.map(({ key, label, n, parts }) => [
                  stepOf(key, label),
                  numberOf(key, n),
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
          <Form inline submit="Freeze" onSubmit={(data) => freeze(textOf(data, 'name'))}>
            <Field label="Name of the report">
              <input name="name" required />
            </Field>
          </Form>
        )}
      </Card>
    </Page>
  );
}
