import { Button } from '../../ui/controls';
import type { Update } from './use-update';

type Props = { name: string; update: Update | null; onStart: () => unknown };

/** `name` is the version's. `update` is the project's present one. */
export function StartUpdateButton({ name, update, onStart }: Props) {
  return (
    <Button
      confirm={`Start an update of “${name}”?`}
      consequences={[
        'Every completed stage is reopened. The PRISMA diagram, the checks and the manuscript count later searches as new.',
        ...(update && !update.savedAs ? [`This replaces the update of “${update.version.name}”.`] : []),
      ]}
      onClick={onStart}
    >
      Start an update
    </Button>
  );
}
