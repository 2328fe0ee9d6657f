import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { COLUMN, linesOf, sizeOf } from '../../rules/findings-columns';

export function OutcomeCell({ row, subjects }: { row: Schemas['GradeRowView']; subjects: string }) {
  const { link, archived } = useProject();
  const { outcome, analysisId, result, state, request, lacksPhrases } = row;
  const meaning = row.briefStatement ? [row.briefStatement] : linesOf(row, COLUMN.meaning);
  return (
    <>
      {analysisId && result ? <a href={link('analyses', analysisId)}>{outcome}</a> : <b>{outcome}</b>}
      {linesOf(row, COLUMN.outcome)
        .slice(1)
        .map((line) => (
          <span class="muted"> · {line}</span>
        ))}
      {meaning.map((line) => (
        <p class="says">{line}</p>
      ))}
      {meaning.length === 0 && state !== 'current' && !archived && (
        <p class="says muted">
          <i>Your rating gives the conclusion.</i>
        </p>
      )}
      <small>{sizeOf(row, subjects)}</small>
      {row.change && <small class="warn toned">The rating is outdated. {row.change}</small>}
      {request && !archived && <small class="warn toned">{request}</small>}
      {lacksPhrases && !archived && <small class="warn toned">Give the words of the conclusion in the rating.</small>}
    </>
  );
}
