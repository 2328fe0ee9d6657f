import { useQueryState } from '../../ui/location';
import { FlowScope } from './flow-scope';

/** Folded until a day is chosen. */
export function EarlierDay() {
  const [{ asOf }] = useQueryState();
  return (
    <details open={!!asOf || undefined}>
      <summary>An earlier day</summary>
      <FlowScope />
    </details>
  );
}
