import type { Schemas } from '@evidenced/client';
import { RESULTS, totalOf, type Filters } from '../../components/study/filters';

type Props = { filters: Filters; progress: Schemas['StageProgress']; onChange: (changes: Filters) => void };

/** A stage's results with their totals, which the other filters do not change. */
export function OutcomeButtons({ filters: { outcome: chosen = '' }, progress, onChange }: Props) {
  return (
    <div class="row tight chips" role="group" aria-label="Result">
      {Object.entries({ '': 'All', ...RESULTS }).map(([outcome, label]) => (
        <button type="button" aria-pressed={outcome === chosen} onClick={() => onChange({ outcome })}>
          {label} <b>{totalOf(outcome, progress)?.toLocaleString('en')}</b>
        </button>
      ))}
    </div>
  );
}
