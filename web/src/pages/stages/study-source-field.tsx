import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Field } from '../../ui/controls';

/** Chooses `requiresInclude` for `stage`, or for a new stage. */
export function StudySourceField({ stage }: { stage?: Schemas['StageView'] }) {
  const { stages } = useProject();
  const earlier = stages.filter(({ profileId }) => profileId && profileId !== stage?.profileId);
  const [source, setSource] = useState((stage ? stage.requiresInclude : earlier.at(-1)?.profileId) ?? '');
  return (
    <Field label="Studies in this stage">
      <select name="requiresInclude" value={source} onChange={(event) => setSource(event.currentTarget.value)}>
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
