import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import type { Finding } from '../../rules/findings';

const UNFOLDED = 3;

export function FindingStudies({ finding: { studies, studyCount } }: { finding: Finding }) {
  const { link } = useProject();
  const lines = studies.map(({ id, label, title }) => (
    <p key={id}>
      <a href={link('studies', id)}>{label}</a> {title !== label && <span class="muted">{title}</span>}
    </p>
  ));
  if (studyCount <= UNFOLDED) return <>{lines}</>;
  return (
    <details>
      <summary>{count(studyCount, 'study', 'studies')}</summary>
      {lines}
      {studyCount > studies.length && <small>These are the first {studies.length}.</small>}
    </details>
  );
}
