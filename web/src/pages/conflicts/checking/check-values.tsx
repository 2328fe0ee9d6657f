// The values of the current line, large enough to hold against the paper.
import { doubtsOf } from '../../../rules/doubts';
import { blankText, wordsAround } from './line-text';
import type { Line } from './lines';

/** A longer answer is a text, which is read and not matched digit by digit. */
const SHORT_LENGTH = 24;

export function CheckValues({ line }: { line: Line }) {
  const { cells, details, kind } = line;
  const isBlank = cells.every(({ text }) => text === undefined);
  const shown = isBlank ? [] : cells.filter(({ text }) => kind !== 'row' || text !== undefined);
  const blanks = kind === 'row' ? [...cells, ...details].filter(({ text }) => text === undefined) : [];
  const remarks = [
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
          const { before, after } = wordsAround(cell, line);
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
      {remarks.length > 0 && <small class="remarks">{remarks.join(' · ')}</small>}
    </>
  );
}
