import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { OpenWork } from '../../components/overview/open-work';

/** An approved change can leave a conflict or a comparison in a stage where nobody may work. */
export function FrozenWork({ stage }: { stage: Schemas['StageView'] }) {
  const { link } = useProject();
  return (
    <OpenWork stage={stage}>
      This stage is completed, but work is open in it or before it. To resolve a conflict or compare answers in it,{' '}
      <a href={link('stages', stage.id)}>reopen the stage</a>.
    </OpenWork>
  );
}
