// A line that is not the current one.
import { useMemo } from 'preact/hooks';
import type { FormTree } from '../../../rules/tree';
import { Icon } from '../../../ui/icon';
import { blankText, extractedText, lineText } from './line-text';
import type { Line } from './lines';
import type { Checking } from './use-checking';

type Props = { line: Line; checking: Checking; extracted?: FormTree };

/** Without what all rows of the outcome share, such as its only time point. */
function shortContext({ kind, context, item }: Line, lines: Line[]): string[] {
  const rows = kind === 'row' ? lines.filter((other) => other.item === item) : [];
  return context.filter((name) => rows.length < 2 || !rows.every((other) => other.context.includes(name)));
}

export function CheckRow({ line, checking, extracted }: Props) {
  const isDone = checking.isDone(line);
  const { text, before, context } = useMemo(
    () => ({
      text: lineText(line),
      before: extracted && extractedText(line, extracted),
      context: shortContext(line, checking.lines).join(' · '),
    }),
    [line, extracted, checking.lines],
  );
  return (
    <button
      type="button"
      class={`check ${isDone ? 'done' : ''}`}
      disabled={checking.isTyping || checking.isWaiting}
      onClick={() => checking.show(line)}
    >
      <span class="subject">
        {line.label} <small>{context}</small>
      </span>
      <span class="given">
        {before && <s>{before}</s>}{' '}
        {text === undefined ? <i class="blank">{blankText(line)}</i> : before === undefined ? text : <b>{text}</b>}
      </span>
      {isDone ? (
        <span class="verdict">
          <Icon name={before === undefined ? 'check' : 'edit'} /> {before === undefined ? 'Confirmed' : 'Corrected'}
        </span>
      ) : (
        line.quotes[0] && <small>page {line.quotes[0].page}</small>
      )}
    </button>
  );
}
