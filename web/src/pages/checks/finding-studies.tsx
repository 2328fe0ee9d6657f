import { useProject } from '../../api/context';
import type { Finding } from '../../rules/finding-kinds';
import { count } from '../../rules/format';

const UNFOLDED = 5;

export function FindingStudies({ finding: { studies, studyCount } }: { finding: Finding }) {
  const { link } = useProject();
  if (studyCount === 0) return null;
  const line = (
    <p>
      {studies.map(({ id, label, title }, at) => (
        <span key={id}>
          {at > 0 && ', '}
          <a href={link('studies', id)} title={title}>
            {label}
          </a>
        </span>
      ))}
      {studyCount > studies.length && ` and ${(studyCount - studies.length).toLocaleString('en')} more`}
    </p>
  );
  if (studyCount <= UNFOLDED) return line;
  return (
    <details>
      <summary>{count(studyCount, 'study', 'studies')}</summary>
      {line}
    </details>
  );
}
