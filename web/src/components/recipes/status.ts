import { count } from '../../rules/format';
import { isConfirmed } from './choices';
import { kindOf } from './report';
import type { Preview } from './use-preview';

/** Why the file cannot be imported yet, or how much of it is confirmed. */
export function statusOf({ report, results, choices, isCurrent, isReading, problem, error }: Preview): string {
  if (problem && !isReading) return 'A recipe is not complete.';
  if (error || !report) return '';
  if (!isCurrent) return 'Reading the file again…';
  const open = report.questions.filter(({ id, open: isOpen, doubt }) => isOpen && !doubt && kindOf(id) !== 'columns');
  if (open.length > 0) return `Answer ${count(open.length, 'more question')}.`;
  const doubts = report.obstacle ? [] : report.questions.filter(({ doubt }) => doubt);
  if (!report.ready && (doubts.length === 0 || (report.tables.length > 0 && !report.recipes?.length)))
    return report.tables.length > 0 && !report.recipes?.length
      ? 'Say which columns make a result.'
      : (report.tables.length === 0 && report.obstacle) || 'The file cannot be imported.';
  const plotted = results.filter(({ lacksPlot }) => !lacksPlot);
  // A file without tables has no Confirm.
  const isWaiting = report.tables.length > 0 && plotted.some((result) => !isConfirmed(choices, result));
  if (!report.ready && !isWaiting) return `Answer ${count(doubts.length, 'more question')}.`;
  if (report.tables.length === 0 || plotted.length === 0) return 'Nothing is stored yet.';
  const confirmed = plotted.filter((result) => isConfirmed(choices, result));
  if (!report.ready) return `${confirmed.length} of ${plotted.length} confirmed. Confirm each to go on.`;
  // A doubt that they share with the others is still open.
  const waits = confirmed.some((result) => result.open.length > 0);
  const rest = waits ? 'This counts only once all are.' : 'Nothing is stored yet.';
  return `${confirmed.length} of ${plotted.length} confirmed. ${rest}`;
}
