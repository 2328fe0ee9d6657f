import type { Row } from '../../rules/resolution';
import { keyOf } from '../../rules/tree';
import type { Reconciling } from './reconciling';
import { SeparateButtons } from './separate-buttons';

type Props = { rows: Row[]; view: Reconciling; isOpen: (row: Row) => boolean; compact?: boolean };

/** In the form of the final answers: how the reviewers stand on one question, or on a list of instances. */
export function FormRemark({ rows, view, isOpen, compact }: Props) {
  const { differences, form } = view;
  const differs = rows.some(isOpen) && (
    <small class="caution differs">{compact ? 'Differs' : 'The reviewers differ'}</small>
  );
  if (compact) return <>{differs}</>;
  if (form.tree.questions.get(rows[0]!.question)?.kind !== 'unit') {
    const isKept = (row: Row) =>
      row.agreed && differences.agree(row, form.tree.answerAt(row)?.value, row.values[0]?.value);
    return (
      <>{differs || (rows.every(isKept) && <small class="agreed">✓ {differences.agreementText(rows[0]!)}</small>)}</>
    );
  }
  const paired = differences.groups(rows).filter(([row]) => row!.values.length > 1);
  return (
    <>
      {differs}
      {paired.length > 0 && (
        <details class="pairing">
          <summary>Change the pairing</summary>
          {paired.map((group) => (
            <div key={keyOf(group[0]!)}>
              <SeparateButtons rows={group} view={view} />
            </div>
          ))}
        </details>
      )}
    </>
  );
}
