import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { useCorrectionLink, type Changes } from './use-changes';

const UNFOLDED = 5;

/** A study with corrected numbers leads to their quotes, and any other to its page. */
export function StepStudies({ step: { kind, studies }, changes }: { step: Schemas['ChangeStep']; changes: Changes }) {
  const { link } = useProject();
  const correctionLink = useCorrectionLink(changes);
  const corrected = new Set(kind === 'corrected' ? changes.corrections.map(({ studyId }) => studyId) : []);
  const lines = studies.map(({ id, label, reason }) => (
    <p key={id}>
      <a href={corrected.has(id) ? correctionLink(id) : link('studies', id)}>{label}</a> <small>{reason}</small>
    </p>
  ));
  if (studies.length <= UNFOLDED) return <>{lines}</>;
  return (
    <details>
      <summary>{count(studies.length, 'study', 'studies')}</summary>
      {lines}
    </details>
  );
}
