import { useState } from 'preact/hooks';
import { count } from '../../rules/format';
import { Card } from '../../ui/layout';
import type { Asking } from './column-meaning';
import { OutcomePreview } from './outcome-preview';
import { outcomesOf } from './report';
import { TotalsAgreement } from './totals-agreement';

const FIRST_SHOWN = 6;

/** What will be pooled. */
export function AnalysesCard(asking: Asking) {
  const [showsAll, setShowsAll] = useState(false);
  const outcomes = outcomesOf(asking.report);
  if (outcomes.length === 0) return null;
  // A difference is never folded away, because one click confirms that it does not matter.
  const shown = outcomes.filter(({ differences }, at) => showsAll || at < FIRST_SHOWN || differences.length > 0);
  return (
    <Card title="Analyses">
      <TotalsAgreement report={asking.report} />
      <ul class="list">
        {shown.map((outcome) => (
          <OutcomePreview key={outcome.name} outcome={outcome} {...asking} />
        ))}
      </ul>
      {shown.length < outcomes.length && (
        <div>
          <button type="button" onClick={() => setShowsAll(true)}>
            Show {count(outcomes.length - shown.length, 'more outcome')}
          </button>
        </div>
      )}
    </Card>
  );
}
