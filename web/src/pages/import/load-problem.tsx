import type { Schemas } from '@evidenced/client';
import { sentenceOf } from '../../api/refusals';
import { rowName } from '../../rules/sheet-rows';

type Problem = Schemas['BulkProblem'];

function sentence({ code, message }: Problem): string {
  if (code === 'notADecision')
    return 'This decision is not understood. Give the meaning of each code, or choose the other list.';
  return code === 'unmappedReviewer' || code === 'unmatchedRow' || code === 'notActiveMember'
    ? (sentenceOf(code) ?? message)
    : message;
}

/** Why a row cannot be loaded. */
export function LoadProblem({ problem }: { problem: Problem }) {
  if (problem.sheet) return <p class="error">{problem.message}</p>;
  return (
    <p class="error">
      {rowName(problem.row)}
      {problem.column && `, “${problem.column}”`}: {sentence(problem)}
    </p>
  );
}
