import { count } from '../../../rules/format';
import { Note } from '../../../ui/layout';
import { convertsUnits } from '../definition';
import { effectFormatOf, effectText, sizeText } from '../wording';
import { DoubtfulNumbers } from './doubtful-numbers';
import { OverlapNote } from './overlap-note';
import type { Result } from './use-result';

export function Summary({ result }: { result: Result }) {
  const { analysis, pooled, rows, studies, warning, cautions } = result;
  const { definition } = analysis;
  const waiting = studies.filter(({ needsAttention }) => needsAttention);
  return (
    <>
      <div class="row">
        {pooled && (
          <p class="pooled" role="status">
            {result.measureName}
            {convertsUnits(definition) && definition.unit && ` (${definition.unit})`}:{' '}
            <b>{effectText(effectFormatOf(result), pooled, '95% CI ')}</b>, {sizeText(pooled)}
          </p>
        )}
        <DoubtfulNumbers form={definition.formId} studies={rows.map(({ studyId }) => studyId)} />
        {waiting[0] && (
          <button type="button" class="badge warn" onClick={() => document.getElementById(waiting[0]!.id)?.focus()}>
            {count(waiting.length, 'study needs', 'studies need')} your attention
          </button>
        )}
      </div>
      {warning && <Note tone="warn">{warning}</Note>}
      {cautions && <Note tone="warn">{cautions}</Note>}
      {result.retractions && <Note tone="warn">{result.retractions.text}</Note>}
      <OverlapNote result={result} />
    </>
  );
}
