import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Field } from '../../ui/controls';

type Props = { stage?: Schemas['StageView']; source: string; onChange: (source: string) => void };

/** Chooses `requiresInclude` for `stage`, or for a new stage. */
export function StudySourceField({ stage, source, onChange }: Props) {
  const { stages } = useProject();
  const earlier = stages.filter(({ profileId }) => profileId && profileId !== stage?.profileId);
  return (
    <Field label="Studies in this stage">
      <select value={source} onChange={(event) => onChange(event.currentTarget.value)}>
        <option value="">All studies</option>
        {earlier.map(({ profileId, name }) => (
          <option value={profileId}>Those included at “{name}”</option>
        ))}
        {source && !earlier.some(({ profileId }) => profileId === source) && (
          <option value={source}>Those included by criteria that have no stage</option>
        )}
      </select>
    </Field>
  );
}
