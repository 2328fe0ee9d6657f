import type { OperationView } from '@evidenced/client';
import { words } from '../rules/format';

const PHASES: Partial<Record<OperationView['phase'], string>> = {
  judging: 'Checking',
  draining: 'Waiting for work that is being saved',
  sweeping: 'Updating the studies',
};

/** Shows nothing unless the operation is running. */
export function OperationProgress({ operation }: { operation?: OperationView }) {
  if (operation?.status !== 'running') return null;
  const { total, done, checked } = operation.progress,
    reached = done || checked || 0;
  return (
    <label>
      {PHASES[operation.phase] ?? words(operation.phase)}…{' '}
      {total > 0 && `${reached.toLocaleString('en')} of ${total.toLocaleString('en')}`}
      <progress {...(total > 0 && { max: total, value: reached })} />
    </label>
  );
}
