import { useGet } from '../../api/query';
import { studyChanges } from '../../rules/study-changes';

type Props = { analysis: string; subgroup?: string; ratedAt: string };

/** Nothing is shown if the analysis cannot be read as it was then. */
export function ChangedStudies({ analysis, subgroup, ratedAt }: Props) {
  const before = useGet('/analyses/{analysis}/result', { analysis }, { asOf: ratedAt }).value;
  const after = useGet('/analyses/{analysis}/result', { analysis }).value;
  const lines = before && after ? studyChanges(before.rows, after.rows, subgroup) : [];
  return lines.length === 0 ? null : (
    <ul>
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
