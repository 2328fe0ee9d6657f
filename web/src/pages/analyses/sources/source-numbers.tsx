import { useEffect } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { DisputedBadge } from '../../../components/disputes/disputed-badge';
import { DisputesNote } from '../../../components/disputes/disputes-note';
import { QuoteList } from '../../../components/quotes/quote-list';
import { showPassage } from '../../../components/viewer/passage';
import { passageOf } from '../../../rules/quote';
import { keyOf } from '../../../rules/tree';
import { Card, Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import type { Result, Row } from '../result/use-result';
import { ReasonRemedy } from '../studies/reason-remedy';
import { effectFormatOf, effectText } from '../../../rules/result-text';
import { enteredText, rowText } from '../wording';
import { CorrectButton } from './correct-button';
import { indexOfClicked, numbersOf, sourcesOf } from './numbers';

/** The number that was clicked if it has a quote, or else the first with one on that side of the row. */
function firstQuoted(rows: Row[], { row: position, ...clicked }: Record<string, string | undefined>) {
  const row = rows.find((each) => String(each.position) === position) ?? rows[0];
  const numbers = numbersOf(row);
  const chosen = numbers[indexOfClicked(row, clicked)];
  const onSide = numbers.filter(({ source }) => source.part === chosen?.source.part);
  return [chosen, ...onSide].find((each) => each?.number.quotes[0])?.number;
}

export function SourceNumbers({ result, study }: { result: Result; study: string }) {
  const { link, archived } = useProject();
  const [query] = useQueryState();
  const { analysis } = result;
  const listed = result.studies.find(({ id }) => id === study);
  const rows = result.rows.filter(({ studyId }) => studyId === study);
  const first = firstQuoted(rows, query);
  useEffect(() => first && showPassage(passageOf(first.quotes[0]!)), []);
  if (!listed) return <Note tone="warn">This study is no longer among the analysis’s included studies.</Note>;
  return (
    <>
      {listed.explanation && (
        <Note tone={listed.needsAttention ? 'warn' : 'info'}>
          {listed.reason && 'Not in the plot. '}
          {listed.explanation}
        </Note>
      )}
      {listed.reason && !archived && (
        <div class="row">
          <ReasonRemedy result={result} study={listed} />
        </div>
      )}
      <DisputesNote form={analysis.definition.formId} rows={rows} />
      {rows[0] && !first && (
        <Note>Nobody quoted a passage for the numbers that you chose. “Change” also lets you add one.</Note>
      )}
      {rows.map((row) => (
        <Card
          key={row.position}
          title={rowText(row, result)}
          actions={
            <span>
              <DisputedBadge row={row} /> {result.measureName}: <b>{effectText(effectFormatOf(result), row)}</b>
            </span>
          }
        >
          {sourcesOf(row).map((source) => (
            <div>
              <h3>
                {source.arm} <small>{source.shownAs ?? source.result}</small>
              </h3>
              {source.numbers.map((number) => (
                <div
                  class={`row source-number ${number === first ? 'first' : ''}`}
                  role="group"
                  aria-label={`${source.arm ?? source.result}: ${number.label}`}
                >
                  <span>
                    {number.label} <b title={number.value}>{enteredText(number.value)}</b>
                  </span>
                  <div class="grow">
                    {number.quotes[0] ? <QuoteList quotes={number.quotes} /> : <small>No quote</small>}
                  </div>
                  <CorrectButton
                    kind="quiet"
                    analysis={analysis}
                    study={study}
                    answer={keyOf({ question: number.questionId, path: number.path })}
                  >
                    Change
                  </CorrectButton>
                </div>
              ))}
            </div>
          ))}
        </Card>
      ))}
      <div class="row">
        {listed.reason && listed.reason !== 'noGold' && (
          <CorrectButton analysis={analysis} study={study}>
            Correct its answers
          </CorrectButton>
        )}
        <a href={`${link('studies', study)}?tab=answers`}>All of this study’s answers, and its history</a>
      </div>
    </>
  );
}
