import type { OperationView } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';

type Props = { name: string; begin: () => Promise<OperationView>; onDeleted?: () => void };

/** Deletes an unused stage, profile or form. */
export function DeleteButton({ name, begin, onDeleted }: Props) {
  const { api } = useProject();
  async function remove() {
    const { status, refusal } = await api.follow((await begin()).id);
    if (refusal === 'InUse') throw new Error(`Reviewers have worked in “${name}”, so it cannot be deleted.`);
    if (status !== 'succeeded') throw new Error(`“${name}” was not deleted. Try again.`);
    onDeleted?.();
  }
  return (
    <Button kind="quiet" confirm={`Delete “${name}”? This cannot be undone.`} onClick={remove}>
      Delete
    </Button>
  );
}
