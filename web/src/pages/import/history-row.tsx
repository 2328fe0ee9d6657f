import type { OperationView } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useAll, useGet } from '../../api/query';
import { count, dateTime, words } from '../../rules/format';
import { consequencesOfUndo } from '../../rules/import-undo';
import { Button } from '../../ui/controls';
import { askToConfirm } from '../../ui/dialog';
import type { Action } from '../../ui/hooks';
import { Badge } from '../../ui/layout';
import { LoadedStage } from './loaded-stage';

export const statusOf = ({ status, undoneBy }: OperationView) =>
  undoneBy ? 'Undone' : { running: 'Running', succeeded: 'Finished', refused: 'Not applied' }[status];

function nameOf({ source, report, kind, result }: OperationView): string {
  if (report?.fileName) return source ? `${report.fileName} (${source})` : report.fileName;
  return source ?? (result?.bulkUpdate?.reviewers?.length ? 'Decisions from another tool' : words(kind));
}

type Props = {
  operation: OperationView;
  action: Action;
  /** Replaces the general question. */
  undoQuestion?: string;
  onReport: () => unknown;
  onUndo: () => unknown;
};

/** A file that was applied, or its undoing. */
export function HistoryRow({ operation, action, undoQuestion, onReport, onUndo }: Props) {
  const { id, kind, status, undoes, undoneBy, requestedAt } = operation;
  const name = nameOf(operation);
  const { api } = useProject();
  const isImport = kind === 'import';
  const first = useGet('/operations/{operation}', { operation: undoneBy ?? '' }, undefined, {
    enabled: isImport && Boolean(undoneBy),
  }).value;
  // `undoneBy` stays the first undo. Only one that kept studies can have been repeated.
  const operations = useAll('/operations', {}, undefined, { enabled: Boolean(first?.counts.stayed) }).value;
  const undo = operations?.find((one) => one.undoes === id && one.status !== 'refused') ?? first;
  const kept = undoneBy && undo?.status === 'succeeded' ? undo.counts.stayed : 0;

  async function consequences(): Promise<string[]> {
    const when = dateTime(requestedAt);
    const changed = count(operation.result?.bulkUpdate?.changed ?? 0, 'study', 'studies');
    if (!isImport) return undoQuestion ? [] : [`This file changed ${changed} on ${when}.`];
    const plan = await api.get('/imports/{operation}/undo-preview', { operation: id });
    return [
      `This file had ${count(operation.counts.rows, 'record')}, and was imported on ${when}.`,
      ...consequencesOfUndo(plan),
    ];
  }

  async function ask() {
    const { hash } = location;
    const question = isImport ? `Undo the import of “${name}”?` : 'Undo the changes that this file made?';
    const texts = await consequences();
    if (location.hash !== hash) return;
    // Not awaited, so that the page is not busy while the question is open.
    void askToConfirm(undoQuestion ?? question, 'Undo', texts).then((agreed) =>
      agreed ? action.run(onUndo) : undefined,
    );
  }

  return (
    <>
      <div class="grow">
        <p>
          {undoes ? 'Undo' : name}
          {kind === 'bulkUpdate' && status === 'succeeded' && <LoadedStage key={id} operation={id} />}
        </p>
        <small>{dateTime(requestedAt)}</small>
      </div>
      <Button action={action} kind="quiet" onClick={onReport}>
        Report
      </Button>
      {status === 'succeeded' && (!undoneBy || kept > 0) && !undoes && (
        <Button action={action} kind="quiet" onClick={ask}>
          {undoneBy ? 'Undo again' : 'Undo'}
        </Button>
      )}
      <Badge>
        {statusOf(operation)}
        {kept > 0 && `, ${count(kept, 'study', 'studies')} kept`}
      </Badge>
    </>
  );
}
