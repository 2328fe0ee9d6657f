import { Button } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { RenameForm } from '../../../ui/rename-form';
import { sameName } from '../definition';
import { interventionNamed, type Sorting, type Step } from './sorting';

type Props = { sorting: Sorting; from: string; onStep: (step: Step) => void; onClose: () => void };

export function RenameDialog({ sorting, from, onStep, onClose }: Props) {
  async function rename({ name }: { name: string }) {
    if (!name) throw new Error('Give the intervention a name.');
    if (!sameName(name, from) && interventionNamed(sorting, name))
      throw new Error(`“${name}” exists already. To join the two, tick the arms and put them there.`);
    onStep({ kind: 'rename', from, to: name });
    onClose();
  }
  return (
    <Dialog title="Rename the intervention" onClose={onClose}>
      <RenameForm label="Name in the plots" name={from} onRename={rename} />
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
