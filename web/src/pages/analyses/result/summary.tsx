import type { Schemas } from '@evidenced/client';
import { DisputesNote } from '../../../components/disputes/disputes-note';
import { Headline } from '../../../components/grade/headline';
import type { Conclusion } from '../../../rules/conclusions';
import { count } from '../../../rules/format';
import { Note } from '../../../ui/layout';
import { DoubtfulNumbers } from './doubtful-numbers';
import { OverlapNote } from './overlap-note';
import type { Result } from './use-result';

type Props = { result: Result; conclusion?: Conclusion; checks?: Schemas['ReviewChecks'] };

export function Summary({ result, conclusion, checks }: Props) {
  const { analysis, rows, studies, warning, cautions } = result;
  const { definition } = analysis;
  const waiting = studies.filter(({ needsAttention }) => needsAttention);
  return (
    <>
      <Headline result={result} conclusion={conclusion}>
        {conclusion?.absolute && <span class="muted">{conclusion.absolute[0]}</span>}
        <DoubtfulNumbers checks={checks} form={definition.formId} studies={rows.map(({ studyId }) => studyId)} />
        {waiting[0] && (
          <button type="button" class="badge warn" onClick={() => document.getElementById(waiting[0]!.id)?.focus()}>
            {count(waiting.length, 'study needs', 'studies need')} your attention
          </button>
        )}
      </Headline>
      <DisputesNote form={definition.formId} rows={rows} />
      {warning && <Note tone="warn">{warning}</Note>}
      {cautions && <Note tone="warn">{cautions}</Note>}
      {result.retractions && <Note tone="warn">{result.retractions.text}</Note>}
      <OverlapNote result={result} />
    </>
  );
}
