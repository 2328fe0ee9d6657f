// Moving in: loading files into an external stage.
import type { LoadOptions, OperationView, Schemas } from '@evidenced/client';
import { useRef, useState } from 'preact/hooks';
import { ImportReport, Upload, type UploadProps } from './upload';
import { useProject } from '../../api/context';
import { useEncodings } from '../../components/import/use-encodings';
import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { Note, Page, Totals } from '../../ui/layout';
import { BusyStudies } from './busy-studies';
import { Cutover } from './cutover';
import { DecisionCounts } from './decision-counts';
import { LoadFields, loadOptions } from './load-fields';
import { questionsOf, useReading } from './reading-options';
import { NewStudies } from './new-studies';
import { AskButton } from '../../components/blinding/ask-button';
import { LoadProblem } from './load-problem';
import { DoubtfulRows, isDoubtful } from './doubtful-rows';
import { WeakMatches } from './weak-matches';
import { useResultsTable } from './use-results-table';
import { PicksContext, type Picks } from './picks';

const OPEN_QUESTIONS = 'The file leaves questions open. Answer them above, and check it again.';

function LoadReport({ operation }: { operation: OperationView }) {
  if (operation.kind === 'import')
    return (
      <>
        <Note>
          These studies are not in the project yet. They are imported first, and PRISMA counts each once as a search
          result. Afterwards, name their source under Import: choose Report in its History. If you expected none, check
          their titles in the file.
          {operation.counts.refused > 0 && ' If a row resembles a study, the next step shows which.'}
        </Note>
        <ImportReport operation={operation} />
        {operation.counts.added > 0 && <NewStudies operation={operation.id} />}
      </>
    );
  if (!operation.result?.bulkUpdate) return null;
  const {
    changed,
    unchanged,
    refused,
    reviewers,
    refusals = [],
    busyStudies = [],
    ignoredColumns = [],
    notesWithoutDecision = 0,
    labels = 0,
    omissions = [],
  } = operation.result.bulkUpdate;
  return (
    <>
      <Totals values={{ 'Studies with changes': changed, 'Loaded before': unchanged, 'Rows with problems': refused }} />
      {busyStudies.length > 0 && <BusyStudies problems={busyStudies} />}
      <DecisionCounts reviewers={reviewers} />
      {labels > 0 && <p>{count(labels, 'label becomes a tag', 'labels become tags')} when you finish.</p>}
      {ignoredColumns.length > 0 && <small>Columns that were not read: {ignoredColumns.join(', ')}</small>}
      {notesWithoutDecision > 0 && (
        <Note tone="warn">
          {count(notesWithoutDecision, 'note belongs', 'notes belong')} to no decision and will not be kept.
        </Note>
      )}
      {omissions.map((omission) => (
        <Note tone="warn" key={omission.what}>
          {omission.firstRow > 0
            ? `${omission.what}: ${omission.count}. The first is at row ${omission.firstRow}.`
            : `${omission.what}${omission.count > 1 ? ` (${omission.count} times)` : ''}.`}
        </Note>
      ))}
      {refusals
        .filter((problem) => !isDoubtful(problem))
        .map((problem) => (
          <LoadProblem key={problem.row} problem={problem} />
        ))}
      {refusals.some(({ code }) => code === 'hiddenWork') && <AskButton />}
      <DoubtfulRows problems={refusals.filter(isDoubtful)} />
      <WeakMatches operation={operation} />
      {refused > refusals.length && <small>Only the first {refusals.length} problems are listed.</small>}
    </>
  );
}

function applyLabel({ kind, counts, result }: OperationView): string | null {
  if (kind === 'import') return `Import ${count(counts.added + counts.matched, 'record')} and continue`;
  const changed = result?.bulkUpdate?.changed;
  return changed ? `Load the work on ${count(changed, 'study', 'studies')}` : null;
}

/** Applying this preview would still load a row that the lead has just rejected. */
const hasUncheckedSkip = ({ result }: OperationView, picks: Picks) =>
  result?.bulkUpdate?.weakMatches?.some(({ row }) => picks[row] === 'skip');

export function MoveInStagePage({ stage }: { stage: Schemas['StageView'] }) {
  const { api, link } = useProject();
  const columns = useReading();
  const encodings = useEncodings();
  const table = useResultsTable(stage, encodings);
  const [changes, setChanges] = useState(0);
  const { operations } = api.client;
  const [picks, setPicks] = useState<Picks>({});
  const picksField = useRef<HTMLInputElement>(null);
  const pickCount = Object.values(picks).filter(Boolean).length;
  const picking = {
    picks,
    pick: (row: number, study: string | undefined) => setPicks({ ...picks, [row]: study }),
    checkAgain: () => picksField.current!.form!.requestSubmit(),
  };
  function forgetPicks() {
    setPicks({});
    // As any other change of the form, this discards the preview.
    picksField.current!.dispatchEvent(new Event('input', { bubbles: true }));
  }

  /** A dry run stops to show the questions that the table on screen does not have. */
  async function importMissing(file: File, options: LoadOptions) {
    const result = columns.learn(await operations.loadExternalData(api.project, stage.id, file, options));
    if (!stage.formId || !options.dryRun) return result;
    const asked = questionsOf(result).map(({ id }) => id);
    columns.keepQuestions([...asked, ...Object.keys(options.answers ?? {})]);
    if (asked.length > 0) throw new Error(OPEN_QUESTIONS);
    return result;
  }

  const send: UploadProps['send'] = async (file, data, options, previewed) => {
    const { problem, report, isCurrent, isReading } = table.preview;
    if (table.isShown && problem && !isReading) throw new Error(`A recipe is not complete. ${problem.sentence}`);
    if (table.isShown && isCurrent && !report!.ready && report!.questions.some(({ open }) => open))
      throw new Error(OPEN_QUESTIONS);
    // A daemon of the previous release assumes the answer to a doubt, unless it is told to ask.
    const chosen = { ...options, ...table.added(loadOptions(data)), askDoubts: true as const };
    const load = (dryRun: boolean) => operations.loadExternalData(api.project, stage.id, file, { ...chosen, dryRun });
    if (previewed?.kind === 'bulkUpdate') return load(false);
    const references = { ...chosen, importMissing: true };
    const imported = await importMissing(file, references);
    const unknown =
      imported.outcome === 'ValidationFailed' && imported.errors.find(({ code }) => code === 'noKnownColumn');
    // No heading is known, so list those of the table's first row for the lead to explain.
    if (unknown && unknown.row && !references.headerRow)
      columns.learn(
        await operations.loadExternalData(api.project, stage.id, file, {
          ...references,
          headerRow: unknown.row,
          dryRun: true,
        }),
      );
    const added = imported.outcome === 'Done' && imported.operation.counts.added > 0;
    // A file that is no list of references can still name its studies by id, so its load is checked too.
    const needsUser = previewed ? imported.outcome !== 'Done' : added;
    if (needsUser) return imported;
    const checked = columns.learn(await load(true));
    if (questionsOf(checked).length > 0) throw new Error(OPEN_QUESTIONS);
    return checked;
  };

  return (
    <Page title={`Move in: ${stage.name}`} lead="Each file is checked first, and can be undone until you finish.">
      {stage.source === 'external' ? (
        <PicksContext.Provider value={picking}>
          <Upload
            kind="bulkUpdate"
            send={send}
            encodings={encodings}
            applyLabel={(preview) => (hasUncheckedSkip(preview, picks) ? null : applyLabel(preview))}
            Report={LoadReport}
            undoQuestion="Undo the work that this file loaded? Studies that it added stay in PRISMA until you undo their import under Search results."
            onChanged={() => setChanges((n) => n + 1)}
            beforeHistory={<Cutover key={changes} stage={stage.id} />}
          >
            <LoadFields
              stage={stage}
              columns={columns}
              table={table}
              encodings={encodings}
              onFileChosen={forgetPicks}
            />
            <input ref={picksField} type="hidden" name="picks" value={JSON.stringify(picks)} />
            {pickCount > 0 && (
              <div class="row">
                <Button kind="quiet" onClick={forgetPicks}>
                  Forget my {count(pickCount, 'choice')} of a study
                </Button>
              </div>
            )}
          </Upload>
        </PicksContext.Provider>
      ) : (
        <Note tone="good">
          <span class="grow">
            This stage is open for work. Where reviewers disagreed, there is a conflict to resolve.
            {stage.formId &&
              ' The loaded answers are used once you have made them final. If the review has screening, that must first include their studies.'}
          </span>
          {stage.profileId && <a href={link('conflicts')}>Go to the conflicts</a>}
          {stage.formId && <a href={link('comparisons')}>Make the answers final</a>}
          <a href={link('move-in')}>Move in the next stage</a>
        </Note>
      )}
    </Page>
  );
}
