import type { OperationView } from '@evidenced/client';
import { count, dateTime, words } from '../../rules/format';
import { Button } from '../../ui/controls';
import type { Action } from '../../ui/hooks';
import { Badge } from '../../ui/layout';
import { LoadedStage } from './loaded-stage';

export const statusOf = ({ status, undoneBy }: OperationView) =>
  undoneBy ? 'Undone' : { running: 'Running', succeeded: 'Finished', refused: 'Not applied' }[status];

function nameOf({ source, report, kind, result }: OperationView): string {
  if (report?.fileName) return source ? `${report.fileName} (${source})` : report.fileName;
  return source ?? (result?.bulkUpdate?.reviewers?.length ? 'Decisions from another tool' : words(kind));
}

const studies = (n: number) => count(n, 'study', 'studies');

function effectsOfUndo({ kind, counts: { rows, added, matched }, requestedAt, result }: OperationView): string[] {
  const when = dateTime(requestedAt);
  if (kind !== 'import') return [`This file changed ${studies(result?.bulkUpdate?.changed ?? 0)} on ${when}.`];
  return [
    `This file had ${count(rows, 'record')}, and was imported on ${when}.`,
    added > 0
      ? `Undoing it removes the ${studies(added)} that it added. A study stays if somebody has worked on it, or another import also found it.`
      : 'It added no study, so none is removed.',
    matched > 0 &&
      `It matched ${count(matched, 'record')} to existing studies, which lose the fields that it filled in.`,
  ].filter((text) => text !== false);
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
  const question = kind === 'import' ? `Undo the import of “${name}”?` : 'Undo the changes that this file made?';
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
      {status === 'succeeded' && !undoneBy && !undoes && (
        <Button
          action={action}
          kind="quiet"
          confirm={undoQuestion ?? question}
          consequences={undoQuestion ? [] : effectsOfUndo(operation)}
          onClick={onUndo}
        >
          Undo
        </Button>
      )}
      <Badge>{statusOf(operation)}</Badge>
    </>
  );
}
