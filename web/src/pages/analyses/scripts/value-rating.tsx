import { useProject } from '../../../api/context';
import { Pips } from '../../../components/grade/pips';
import type { RatedRow } from './rated-rows';

type Props = { synthesis: string; term: string; isOutdated: boolean; rated?: RatedRow };

/** Leads to the value's row in the summary of findings, which is added if there is none. */
export function ValueRating({ synthesis, term, isOutdated, rated }: Props) {
  const { link, archived } = useProject();
  const query = new URLSearchParams(rated ? { table: rated.table, rate: rated.row.id } : { result: synthesis, term });
  const href = link(`findings?${query}`);
  if (rated?.row.rating) {
    const { state, certainty, certaintyText } = rated.row;
    return (
      <a class={`badge ${state === 'current' ? 'rated' : 'warn'}`} href={href}>
        {state === 'current' && <Pips certainty={certainty} />}
        {certaintyText}
      </a>
    );
  }
  if (archived || isOutdated) return <span class="muted">Not rated</span>;
  return (
    <a href={href} aria-label={`Rate it: ${term}`}>
      Rate it
    </a>
  );
}
