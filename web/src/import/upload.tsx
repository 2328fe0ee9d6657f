// Imports and bulk updates: a dry run first, then the same file for real.
import type { ImportOptions, OperationResult, OperationView } from '@evidenced/client';
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useState } from 'preact/hooks';
import { failureOf, ok } from '../api';
import { useProject } from '../context';
import { FIELD_NAMES, readingOptions } from './file-options';
import { ImportSource } from './import-source';
import { ReadingOptions, useReading } from './reading-options';
import { SourceFields, sourceOf } from './source-fields';
import { useDuplicateSearch } from '../duplicates/duplicate-search';
import { Button, Field, Form } from '../ui/controls';
import { count, dateTime, words } from '../ui/format';
import { useAction } from '../ui/hooks';
import { Badge, Card, ErrorNote, Note, Page, PagedList, Table, Totals } from '../ui/layout';
import { OperationProgress } from '../ui/operation';

export type UploadProps = {
  kind: 'import' | 'bulkUpdate';
  /** `previewed` is the dry run that the user applies. */
  send: (file: File, data: FormData, options: ImportOptions, previewed?: OperationView) => Promise<OperationResult>;
  /** The label of the button that applies a dry run; null when there is nothing to apply. */
  applyLabel: (dryRun: OperationView) => string | null;
  Report: FunctionComponent<{ operation: OperationView }>;
  /** Called after a file was applied or undone. */
  onChanged?: () => void;
  beforeHistory?: ComponentChildren;
  children: ComponentChildren;
};

const statusOf = ({ status, undoneBy }: OperationView) =>
  undoneBy ? 'Undone' : { running: 'Running', succeeded: 'Finished', refused: 'Not applied' }[status];

function nameOf({ source, undoes, kind, result }: OperationView): string {
  if (undoes) return 'Undo';
  return source ?? (result?.bulkUpdate?.reviewers?.length ? 'Decisions from another tool' : words(kind));
}

export function Upload({ kind, send, applyLabel, Report, onChanged, beforeHistory, children }: UploadProps) {
  const { api } = useProject(),
    action = useAction();
  const [checked, setChecked] = useState<FormData>(),
    [operation, setOperation] = useState<OperationView>();
  const label = operation?.dryRun && operation.status === 'succeeded' && applyLabel(operation);

  async function upload(data: FormData, dryRun: boolean) {
    setOperation(undefined);
    // Records are skipped only if the dry run has shown that some would be.
    const skipRefused = dryRun || Boolean(operation?.counts.refused);
    const options = { dryRun, skipRefused, intent: `${kind} ${api.project}`, onProgress: setOperation };
    const result = await send(data.get('file') as File, data, options, dryRun ? undefined : operation);
    if (result.outcome !== 'Done') setOperation(undefined);
    ok(result);
    setChecked(data);
    if (!dryRun) onChanged?.();
  }

  async function undo(id: string) {
    const started = await api.post(kind === 'import' ? '/imports/{operation}/undo' : '/bulk-updates/{operation}/undo', {
      operation: id,
    });
    await api.follow(started.id, setOperation);
    onChanged?.();
  }

  async function loadHistory(page: { cursor?: string }) {
    const { items, next } = await api.get('/operations', {}, page);
    return { next, items: items.filter((item) => item.kind === kind && !item.dryRun) };
  }

  return (
    <>
      <Card>
        <fieldset disabled={action.busy}>
          <Form
            submit="Check the file"
            onInput={() => setOperation(undefined)}
            onSubmit={(data) => action.run(() => upload(data, true))}
          >
            {children}
          </Form>
        </fieldset>
        {action.busy && !operation && (
          <label>
            Sending…
            <progress />
          </label>
        )}
        <ErrorNote error={action.error} />
      </Card>
      {operation && (
        <Card
          key={operation.id}
          title={operation.dryRun ? 'Preview: nothing has changed yet' : statusOf(operation)}
          actions={
            label &&
            checked && (
              <Button action={action} kind="primary" onClick={() => upload(checked, false)}>
                {label}
              </Button>
            )
          }
        >
          <OperationProgress operation={operation} />
          {operation.refusal && <ErrorNote error={failureOf(operation)} />}
          {operation.status !== 'running' ? (
            <Report operation={operation} />
          ) : (
            <div class="row">
              <Button onClick={() => api.post('/operations/{operation}/cancel', { operation: operation.id })}>
                Cancel
              </Button>
            </div>
          )}
        </Card>
      )}
      {beforeHistory}
      <Card title="History">
        <PagedList load={loadHistory} version={action.busy} empty="Nothing yet.">
          {(item) => (
            <>
              <div class="grow">
                <p>{nameOf(item)}</p>
                <small>{dateTime(item.requestedAt)}</small>
              </div>
              <Button action={action} kind="quiet" onClick={() => api.follow(item.id, setOperation)}>
                Report
              </Button>
              {item.status === 'succeeded' && !item.undoneBy && !item.undoes && (
                <Button
                  action={action}
                  kind="quiet"
                  confirm="Undo the changes that this file made?"
                  onClick={() => undo(item.id)}
                >
                  Undo
                </Button>
              )}
              <Badge>{statusOf(item)}</Badge>
            </>
          )}
        </PagedList>
      </Card>
    </>
  );
}

export function ImportReport({ operation }: { operation: OperationView }) {
  const { id, kind, counts, report } = operation;
  const { api } = useProject();
  const rows = (filter: { result?: 'refused'; warned?: true }) => (
    <PagedList
      load={(page) => api.get('/operations/{operation}/rows', { operation: id }, { ...page, ...filter })}
      empty={null}
    >
      {(row) => (
        <>
          <Badge tone={filter.warned ? 'warn' : 'bad'}>Row {row.place}</Badge>
          <div class="grow">
            <p>{row.title}</p>
            <small>
              {row.sentence} {row.warnings?.map(({ sentence }) => sentence).join(' ')}
            </small>
          </div>
        </>
      )}
    </PagedList>
  );
  if (kind === 'importUndo')
    return <Totals values={{ 'Studies removed': counts.removed, 'Kept because they are in use': counts.stayed }} />;
  return (
    <>
      <Totals
        values={{
          Records: counts.rows,
          'New studies': counts.added,
          'Already present': counts.matched,
          Unusable: counts.refused,
        }}
      />
      {report?.repeats && <Note tone="warn">{report.repeats.sentence}</Note>}
      {report && (
        <details>
          <summary>
            How the file was read ({report.format}, {report.encoding})
          </summary>
          <Table
            columns={['Column or tag', 'Field']}
            rows={report.columns.map(({ column, field }) => [
              column,
              field ? (FIELD_NAMES[field] ?? field) : 'Not read',
            ])}
          />
        </details>
      )}
      {!operation.dryRun && operation.status === 'succeeded' && !operation.undoneBy && <ImportSource operation={id} />}
      {counts.refused > 0 && rows({ result: 'refused' })}
      {Boolean(report?.warned) && rows({ warned: true })}
    </>
  );
}

export function ImportPage() {
  const { api } = useProject();
  const { reading, learn, forget } = useReading();
  const duplicates = useDuplicateSearch({ linksToPairs: true });
  const send: UploadProps['send'] = (file, data, options) => {
    const { source = file.name, sourceType } = sourceOf(data);
    return api.client.operations
      .importFile(api.project, file, { ...options, ...readingOptions(data), source, sourceType })
      .then(learn)
      .then((result) => {
        if (!options.dryRun && result.outcome === 'Done') void duplicates.start();
        return result;
      });
  };
  const applyLabel = ({ counts: { added, matched, refused } }: OperationView) =>
    added + matched === 0
      ? null
      : `Import ${count(added + matched, 'record')}${refused > 0 ? ` and skip ${refused}` : ''}`;
  return (
    <Page
      title="Import"
      lead="Add the results of a search. Records that are already in the project are matched, not added again."
    >
      <Upload kind="import" send={send} applyLabel={applyLabel} Report={ImportReport} beforeHistory={duplicates.status}>
        <Field label="File" hint="RIS, PubMed, EndNote, Web of Science, Ovid, ICTRP, BibTeX, CSL-JSON, CSV or Excel.">
          <input type="file" name="file" required onChange={forget} />
        </Field>
        <SourceFields />
        <ReadingOptions reading={reading} />
      </Upload>
    </Page>
  );
}

function BulkReport({ operation: { id, result } }: { operation: OperationView }) {
  const { api, link } = useProject();
  if (!result?.bulkUpdate) return null;
  const { changed, unchanged, refused, busy, ignoredColumns = [], overwrittenCorrections = 0 } = result.bulkUpdate,
    only = refused > 0 ? 'refused' : busy > 0 ? 'busy' : 'changed';
  return (
    <>
      <Totals values={{ 'With changes': changed, Unchanged: unchanged, Invalid: refused, 'In use': busy }} />
      {overwrittenCorrections > 0 && (
        <Note tone="warn">
          This file overwrites corrections in {count(overwrittenCorrections, 'study', 'studies')}. If you exported it
          before they were made, it reverts them: export again, or empty the cells that you did not edit.
        </Note>
      )}
      {ignoredColumns.length > 0 && <Note tone="warn">Ignored columns: {ignoredColumns.join(', ')}</Note>}
      <PagedList
        load={(page) => api.get('/bulk-updates/{operation}/rows', { operation: id }, { ...page, only })}
        empty={null}
      >
        {(row) => (
          <>
            <a href={row.studyId && link('studies', row.studyId)}>Row {row.row}</a>
            <div class="grow">
              {row.problem && <p class="error">{row.problem.message}</p>}
              {row.changes?.map((change) => (
                <p>
                  <b>{words(change.field)}:</b> {change.old ? <del class="muted">{change.old}</del> : <em>empty</em>} →{' '}
                  {change.new ?? <em>cleared</em>}{' '}
                  {change.overwritesCorrection && <Badge tone="warn">Overwrites a correction</Badge>}
                </p>
              ))}
            </div>
          </>
        )}
      </PagedList>
    </>
  );
}

export function BulkUpdatePage() {
  const { api, link } = useProject();
  const applyLabel = ({ result }: OperationView) =>
    result?.bulkUpdate?.changed ? `Update ${count(result.bulkUpdate.changed, 'study', 'studies')}` : null;
  return (
    <Page
      title="Bulk update"
      lead={
        <>
          <a href={link('exports')}>Export the references</a>, edit them, and upload the file. Either every study
          changes or none does.
        </>
      }
    >
      <Upload
        kind="bulkUpdate"
        send={(file, _, options) => api.client.operations.bulkUpdate(api.project, file, options)}
        applyLabel={applyLabel}
        Report={BulkReport}
      >
        <Field
          label="File"
          hint="Excel or CSV with a studyId column. An empty cell changes nothing; <clear> empties a field."
        >
          <input type="file" name="file" required />
        </Field>
      </Upload>
    </Page>
  );
}
