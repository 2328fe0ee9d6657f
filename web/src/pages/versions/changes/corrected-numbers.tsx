import { useEffect } from 'preact/hooks';
import { QuoteList } from '../../../components/quotes/quote-list';
import { showPassage } from '../../../components/viewer/passage';
import { passageOf } from '../../../rules/quote';
import { Card, Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { answerKey, numberName, type Changes } from './use-changes';

export function CorrectedNumbers({ changes, study }: { changes: Changes; study: string }) {
  const [{ answer }] = useQueryState();
  const corrections = changes.corrections.filter(({ studyId }) => studyId === study);
  const chosen =
    corrections.find((correction) => answerKey(correction) === answer) ??
    corrections.find(({ after }) => after?.quotes[0]);
  const quote = chosen?.after?.quotes[0];
  useEffect(() => quote && showPassage(passageOf(quote)), []);
  if (corrections.length === 0) return <Note>No number of this study differs from “{changes.from.name}”.</Note>;
  return (
    <>
      {corrections.map((correction) => (
        <Card title={numberName(correction)}>
          {correction.reason && <p>Reason: {correction.reason}</p>}
          <div>
            {(['before', 'after'] as const).map((side) => (
              <div class={`row source-number ${correction === chosen && side === 'after' ? 'first' : ''}`}>
                <span>
                  {side === 'before' ? 'Before' : 'After'} <b>{correction[side]?.value ?? 'none'}</b>
                </span>
                <div class="grow">
                  {correction[side]?.quotes[0] ? (
                    <QuoteList quotes={correction[side].quotes} />
                  ) : (
                    <small>No quote</small>
                  )}
                </div>
              </div>
            ))}
          </div>
        </Card>
      ))}
    </>
  );
}
