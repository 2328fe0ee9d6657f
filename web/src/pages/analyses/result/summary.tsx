import { count } from '../../../rules/format';
import { Note } from '../../../ui/layout';
import { convertsUnits, MEASURES } from '../definition';
import { effectText, sizeText } from '../wording';
import type { Result } from './use-result';

export function Summary({ result: { analysis, pooled, studies, warning } }: { result: Result }) {
  const { definition } = analysis;
  const waiting = studies.filter(({ needsAttention }) => needsAttention);
  return (
    <>
      <div class="row">
        {pooled && (
          <p class="pooled" role="status">
            {MEASURES[definition.measure]}
            {convertsUnits(definition) && definition.unit && ` (${definition.unit})`}:{' '}
            <b>{effectText(pooled, '95% CI ')}</b>, {sizeText(pooled)}
          </p>
        )}
        {waiting[0] && (
          <button type="button" class="badge warn" onClick={() => document.getElementById(waiting[0]!.id)?.focus()}>
            {count(waiting.length, 'study needs', 'studies need')} your attention
          </button>
        )}
      </div>
      {warning && <Note tone="warn">{warning}</Note>}
    </>
  );
}
