import { sameName, interventionNamed } from '../../../rules/analysis';
import { Button } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { RenameForm } from '../../../ui/rename-form';
import { type Sorting, type Step } from './sorting';
import type { Subject } from './subjects';

type Props = { subject: Subject; sorting: Sorting; from: string; onStep: (step: Step) => void; onClose: () => void };

export function RenameDialog({ subject, sorting, from, onStep, onClose }: Props) {
  const group = subject.group.toLowerCase();
  async function rename({ name }: { name: string }) {
    if (!name) throw new Error(`Give the ${group} a name.`);
    if (!sameName(name, from) && interventionNamed(sorting, name))
      throw new Error(`“${name}” exists already. To join the two, tick the ${subject.path} and put them there.`);
    onStep({ kind: 'rename', from, to: name });
    onClose();
  }
  return (
    <Dialog title={`Rename the ${group}`} onClose={onClose}>
      <RenameForm label="Name in the plots" name={from} onRename={rename} />
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
