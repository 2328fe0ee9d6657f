import type { Conclusion } from '../../rules/conclusions';
import { Badge } from '../../ui/layout';
import { Pips } from './pips';

export function Certainty({ row: { state, certainty, certaintyText } }: { row: Conclusion }) {
  if (state !== 'current') return <Badge tone={state === 'outdated' ? 'warn' : undefined}>{certaintyText}</Badge>;
  return (
    <span class="badge rated">
      <Pips certainty={certainty} />
      {certaintyText} certainty
    </span>
  );
}
