import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Dialog } from '../../../ui/dialog';

type Props = { name: string; studies: Schemas['SynthesisStudy'][]; onClose: () => void };

export function StudiesDialog({ name, studies, onClose }: Props) {
  const { link } = useProject();
  return (
    <Dialog title={`${name}: ${count(studies.length, 'study', 'studies')}`} onClose={onClose}>
      <ul class="counted-studies">
        {studies.map(({ id, label }) => (
          <li key={id}>
            <a href={link('studies', id)}>{label}</a>
          </li>
        ))}
      </ul>
      <form method="dialog">
        <button>Close</button>
      </form>
    </Dialog>
  );
}
