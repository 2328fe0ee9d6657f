// The values of the current line, large enough to hold against the paper.
import { useSubjects } from '../../../api/subjects';
import { isNumeric } from '../../../components/answers/table/cells';
import { hasNumber } from '../../../rules/corrections';
import { doubtsOf } from '../../../rules/doubts';
import { blankText, wordsAround } from './line-text';
import type { Cell, Line } from './lines';

/** A longer answer is a text, which is read and not matched digit by digit. */
const SHORT_LENGTH = 24;

function isMissingFromQuotes({ node: { question, answer } }: Cell): boolean {
  const quotes = answer?.quotes ?? [];
  if (!isNumeric(question) || quotes.length === 0) return false;
  return !quotes.some((quote) => quote.figure || hasNumber(quote, Number(answer!.value)));
}

/** `earlier` is what the study's final answers say, if that differs. */
export function CheckValues({ line, earlier }: { line: Line; earlier?: string }) {
  const { cells, details, kind } = line;
  const subjects = useSubjects();
  const isBlank = cells.every(({ text }) => text === undefined);
  const shown = isBlank ? [] : cells.filter(({ text }) => kind !== 'row' || text !== undefined);
  const blanks = kind === 'row' ? [...cells, ...details].filter(({ text }) => text === undefined) : [];
  // The paper cannot mark a quote that has no position.
  const unmarked = line.quotes.filter(({ rectangles, figure }) => !rectangles?.length && !figure);
  const remarks = [
    ...new Set(unmarked.map(({ text }) => `Quote: “${text}”`)),
    ...cells.filter(isMissingFromQuotes).map(({ text }) => `${text} is not in its quote`),
    ...details.flatMap(({ name, text }) => (text === undefined ? [] : `${name}: ${text}`)),
    ...(blanks.length > 0 ? [`Left blank: ${blanks.map(({ name }) => name).join(', ')}`] : []),
    ...cells.flatMap(({ node: { answer } }) => [
      ...(answer?.notes ? [`Note: ${answer.notes}`] : []),
      ...doubtsOf(answer),
    ]),
  ];
  return (
    <>
      <p class="values">
        {isBlank && <i class="blank">{blankText(line)}</i>}
        {shown.map((cell) => {
          const { before, after } = wordsAround(cell, line, subjects);
          const Value = cell.node.answer?.quotes?.[0] ? 'mark' : 'b';
          return (
            <span>
              {before}{' '}
              {cell.text === undefined ? (
                <i class="blank">No answer</i>
              ) : (
                <Value class={cell.text.length > SHORT_LENGTH ? 'long' : undefined}>{cell.text}</Value>
              )}{' '}
              {after}{' '}
            </span>
          );
        })}
      </p>
      {earlier && (
        <p class="remarks">
          Changed since it was finalised, from <s>{earlier}</s>
        </p>
      )}
      {remarks.length > 0 && <small class="remarks">{remarks.join(' · ')}</small>}
    </>
  );
}
