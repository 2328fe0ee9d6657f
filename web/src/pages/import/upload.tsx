// Imports and bulk updates: a dry run first, then the same file for real.
import type { ImportOptions, OperationResult, OperationView } from '@evidenced/client';
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useState } from 'preact/hooks';
import { ok } from '../../api/project-api';
import { tracked } from '../../api/commands';
import { useProject } from '../../api/context';
import { FIELD_NAMES, readingOptions } from '../../rules/file-options';
import { HistoryRow, statusOf } from './history-row';
import { ImportSource } from './import-source';
import { ReadingOptions, useReading } from './reading-options';
import { EncodingQuestion } from '../../components/import/encoding-question';
import { asksForEncoding, useEncodings, type Encodings } from '../../components/import/use-encodings';
import { SourceName, sourceOf } from '../../components/import/source-fields';
import { useDuplicateSearch } from '../../components/duplicates/duplicate-search';
import { Button, Field, Form } from '../../ui/controls';
import { count, words } from '../../rules/format';
import { rowName } from '../../rules/sheet-rows';
import { useAction } from '../../ui/hooks';
import { Badge, Card, ErrorNote, Note, Page, PagedList, Table, Totals } from '../../ui/layout';
import { MissingFiles } from './missing-files';
import { FilesInput } from './files-input';
import { SearchFields, useSearchDetails } from './search-fields';
import { RepeatQuestion, type Repeat } from './repeat-question';
import { SearchedSources } from './searched-sources';
import { UpdateOffer } from './update-offer';
import { UploadResult, type ReportProps } from './upload-result';

export type UploadProps = {
  kind: 'import' | 'bulkUpdate';
  /** `previewed` is the dry run that the user applies. A `sourceType` among the options replaces that of the form. */
  send: (file: File, data: FormData, options: ImportOptions, previewed?: OperationView) => Promise<OperationResult>;
  /** The label of the button that applies a dry run; null when there is nothing to apply. */
  applyLabel: (dryRun: OperationView) => string | null;
  Report: FunctionComponent<ReportProps>;
  /** Called after a file was applied or undone. */
  onChanged?: () => void;
  /** `files` is parallel to `operations`. */
  onApplied?: (operations: OperationView[], files: File[]) => unknown;
  /** Called for a file whose dry run failed, so that no operation records it. */
  onUnreadable?: (file: File) => void;
  /** Several files are sent one after another, and one that fails does not stop the others. */
  fileCount?: number;
  /** For a page that also reads the file by itself. */
  encodings?: Encodings;
  undoQuestion?: string;
  beforeHistory?: ComponentChildren;
  children: ComponentChildren;
};

/** A chosen file and its latest operation, or an operation from the history. */
type Entry = { file?: File; operation?: OperationView; error?: unknown; repeat?: Repeat };

function headingOf({ file, operation }: Entry, isOneOfSeveral: boolean): string {
  const status = operation?.dryRun ? 'Preview: nothing has changed yet' : operation ? statusOf(operation) : 'Failed';
  return isOneOfSeveral ? `${file?.name} · ${status}` : status;
}

export function Upload({
  kind,
  send,
  applyLabel,
  Report,
  onChanged,
  onApplied,
  onUnreadable,
  fileCount = 1,
  encodings: sharedEncodings,
  undoQuestion,
  beforeHistory,
  children,
}: UploadProps) {
  const { api } = useProject(),
    action = useAction();
  const ownEncodings = useEncodings();
  const encodings = sharedEncodings ?? ownEncodings;
  const [checked, setChecked] = useState<FormData>(),
    [entries, setEntries] = useState<Entry[]>([]);
  const setOperation = (operation: OperationView) => setEntries([{ operation }]);
  const labelOf = ({ operation }: Entry) =>
    operation?.dryRun && operation.status === 'succeeded' && applyLabel(operation);
  const ready = entries.filter(labelOf);
  const mayCountTwice = (entry: Entry) =>
    kind === 'import' &&
    ready.includes(entry) &&
    entry.operation?.report?.repeats !== undefined &&
    !entry.operation.report.repeats.countedOnce &&
    sourceOf(checked!, entries.indexOf(entry)).sourceType !== 'update';
  const awaitsAnswer = ready.some((entry) => mayCountTwice(entry) && !entry.repeat);

  /** A dry run, unless the entry has been previewed. */
  async function sendEntry({ file, operation: previewed, repeat }: Entry, index: number, data: FormData) {
    const show = (shown: Entry) =>
      setEntries((all) => all.map((entry, at) => (at === index ? { file, ...shown } : entry)));
    const options = {
      dryRun: !previewed,
      refusalAsProblem: false, // its report is shown like any other
      // Records are skipped only if the dry run has shown that some would be.
      skipRefused: !previewed || Boolean(previewed.counts.refused),
      ...(repeat === 'same' && { sourceType: 'update' as const }),
      intent: `${kind} ${api.project} ${file!.name}`,
      onProgress: (operation: OperationView) => show({ operation }),
    };
    show({});
    try {
      return await encodings.send(file!, async (encoding) => {
        const upload = (patience = {}) => send(file!, data, { ...options, encoding, ...patience }, previewed);
        return ok(await (previewed ? tracked(`Import ${file!.name}`, upload) : upload())).operation;
      });
    } catch (error) {
      const isFailure = !asksForEncoding(error);
      show(isFailure && fileCount > 1 ? { error } : {});
      if (!previewed) onUnreadable?.(file!);
      if (isFailure && fileCount === 1) throw error;
      return undefined;
    }
  }

  async function check(data: FormData) {
    const chosen = data.getAll('file').map((file) => ({ file: file as File }));
    setEntries(chosen);
    setChecked(data);
    for (const [index, entry] of chosen.entries()) await sendEntry(entry, index, data);
  }

  /** Only if they were checked, and the form has not changed since. */
  function checkAgain() {
    if (entries[0]?.file) void action.run(() => check(checked!));
  }

  function forgetEncodings({ target }: Event) {
    if ((target as HTMLInputElement).type === 'file') encodings.forget();
  }

  async function apply() {
    const applied: Required<Pick<Entry, 'operation' | 'file'>>[] = [];
    for (const entry of ready) {
      const operation = await sendEntry(entry, entries.indexOf(entry), checked!);
      if (operation) applied.push({ operation, file: entry.file! });
    }
    if (applied.length === 0) return;
    onChanged?.();
    await onApplied?.(
      applied.map(({ operation }) => operation),
      applied.map(({ file }) => file),
    );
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
      {kind === 'import' && !action.busy && !action.error && ready.length + encodings.asked.length === 0 && (
        <MissingFiles />
      )}
      <Card>
        <fieldset disabled={action.busy} onChange={forgetEncodings}>
          <Form
            submit={fileCount > 1 ? 'Check the files' : 'Check the file'}
            onInput={() => setEntries([])}
            onSubmit={(data) => action.run(() => check(data))}
          >
            {children}
          </Form>
        </fieldset>
        {action.busy && !entries.some(({ operation }) => operation?.status === 'running') && (
          <label>
            Sending…
            <progress />
          </label>
        )}
        <ErrorNote error={action.error} />
      </Card>
      <EncodingQuestion
        encodings={encodings}
        disabled={action.busy}
        onChosen={checkAgain}
        onReopened={() => setEntries(entries.map(({ file }) => ({ file })))}
      />
      {entries.map(
        (entry, index) =>
          Boolean(entry.operation ?? entry.error) && (
            <Card
              key={entry.operation?.id}
              title={headingOf(entry, entries.length > 1)}
              actions={
                entries.length === 1 &&
                labelOf(entry) && (
                  <Button action={action} kind="primary" disabled={awaitsAnswer} onClick={apply}>
                    {labelOf(entry)}
                  </Button>
                )
              }
            >
              {mayCountTwice(entry) && (
                <RepeatQuestion
                  operation={entry.operation!}
                  answer={entry.repeat}
                  onAnswer={(repeat) =>
                    setEntries((all) => all.map((each, at) => (at === index ? { ...each, repeat } : each)))
                  }
                />
              )}
              <ErrorNote error={entry.error} />
              {Boolean(entry.error) && (
                <small>Choose this file alone to try again, or to set its columns and reading options.</small>
              )}
              {entry.operation && (
                <UploadResult
                  operation={entry.operation}
                  Report={Report}
                  earlierFiles={ready.filter((other) => entries.indexOf(other) < index).map(({ file }) => file!.name)}
                />
              )}
            </Card>
          ),
      )}
      {entries.length > 1 && ready.length > 0 && (
        <div class="row">
          <Button action={action} kind="primary" disabled={awaitsAnswer} onClick={apply}>
            Import {ready.length < entries.length && `${ready.length} of `}
            {count(entries.length, 'file')}
          </Button>
        </div>
      )}
      {beforeHistory}
      <Card title="History">
        <PagedList load={loadHistory} empty="Nothing yet.">
          {(item) => (
            <HistoryRow
              operation={item}
              action={action}
              undoQuestion={undoQuestion}
              onReport={() => api.follow(item.id, setOperation)}
              onUndo={() => undo(item.id)}
            />
          )}
        </PagedList>
      </Card>
    </>
  );
}

export function ImportReport({ operation, earlierFiles = [] }: ReportProps) {
  const { id, kind, counts, report } = operation;
  const { api } = useProject();
  const rows = (filter: { result?: 'refused'; warned?: true }) => (
    <PagedList
      load={(page) => api.get('/operations/{operation}/rows', { operation: id }, { ...page, ...filter })}
      empty={null}
    >
      {(row) => (
        <>
          <Badge tone={filter.warned ? 'warn' : 'bad'}>{rowName(row.place)}</Badge>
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
  // Each file is checked against the project alone, so the files before it may still add some of its studies.
  const mayOverlap = operation.dryRun && earlierFiles.length > 0 && counts.added > 0;
  return (
    <>
      <Totals
        values={{
          Records: counts.rows,
          'New studies': mayOverlap ? `Up to ${counts.added.toLocaleString('en')}` : counts.added,
          'Already present': counts.matched,
          Unusable: counts.refused,
        }}
      />
      {mayOverlap && (
        <small>
          Fewer will be new if it shares records with {earlierFiles.join(' or ')}. Those are matched during the import.
        </small>
      )}
      {report?.repeats && (!operation.dryRun || report.repeats.countedOnce) && (
        <Note tone="warn">{report.repeats.sentence}</Note>
      )}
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
          <small>
            Columns that are not read are kept with each record, under “More fields”, unless you ignore them.
          </small>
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
  const [names, setNames] = useState<string[]>([]);
  function choose(files: FileList | null) {
    setNames(Array.from(files ?? [], ({ name }) => name));
    forget();
  }
  const duplicates = useDuplicateSearch({ linksToPairs: true });
  const searches = useSearchDetails(names.length > 1);
  async function onApplied(imports: OperationView[], files: File[]) {
    duplicates.watch(imports.flatMap((each) => each.duplicateSearchId ?? []));
    await searches.send(imports, files);
  }
  // The file's own error is shown, and the outbox keeps a report that cannot be sent yet.
  const onUnreadable = ({ name }: File) => void api.post('/missing-files', {}, { names: [name] }).catch(() => {});
  const send: UploadProps['send'] = (file, data, options) => {
    searches.check(file.name);
    const { source = file.name, sourceType } = sourceOf(data, data.getAll('file').indexOf(file));
    const origin = {
      source,
      sourceType: options.sourceType ?? sourceType,
      fileName: source === file.name ? undefined : file.name,
    };
    // A daemon of the previous release searches only if asked.
    return api.client.operations
      .importFile(api.project, file, { ...options, ...readingOptions(data), ...origin, findDuplicates: true })
      .then(learn);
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
      <UpdateOffer />
      <Upload
        kind="import"
        send={send}
        applyLabel={applyLabel}
        Report={ImportReport}
        beforeHistory={
          <>
            {duplicates.status}
            <SearchedSources />
          </>
        }
        fileCount={names.length || 1}
        onApplied={onApplied}
        onUnreadable={onUnreadable}
      >
        <Field
          label="File"
          hint="One or several: RIS, PubMed, EndNote, Web of Science, Ovid, ICTRP, BibTeX, CSL-JSON, CSV or Excel."
        >
          <FilesInput onChoose={choose} />
        </Field>
        {names.length > 1 ? (
          names.map((name) => (
            <fieldset key={name} class="stack tight">
              <legend>{name}</legend>
              <SourceName />
              <SearchFields file={name} details={searches} />
            </fieldset>
          ))
        ) : (
          <>
            <SourceName />
            <SearchFields details={searches} />
            <ReadingOptions reading={reading} />
          </>
        )}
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
