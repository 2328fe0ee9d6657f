// The current line, with what can be done about it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LiveForm } from '../../../components/answers/use-form';
import type { FormTree } from '../../../rules/tree';
import { Icon } from '../../../ui/icon';
import { CheckEditor } from './check-editor';
import { CheckValues } from './check-values';
import { extractedText } from './line-text';
import type { Line } from './lines';
import type { Checking } from './use-checking';
import { showQuote } from './use-paper';

type Props = { line: Line; checking: Checking; form: LiveForm; isReady: boolean; final?: FormTree };

export function CheckCard({ line, checking, form, isReady, final }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const { isTyping, isWaiting, position } = checking;
  useLayoutEffect(() => {
    if (!isTyping && !document.querySelector('dialog[open]')) root.current!.focus({ preventScroll: true });
  }, [position, isTyping]);
  const pages = [
    ...new Map([...line.quotes].reverse().map((quote) => [`${quote.sha256} ${quote.page}`, quote])).values(),
  ];
  return (
    <div
      ref={root}
      class="check current"
      role="group"
      aria-label={[line.label, ...line.context].join(', ')}
      aria-busy={!isReady && !isTyping}
      tabIndex={-1}
    >
      <div class="heading">
        <p>
          <b>{line.label}</b> <small>{line.context.join(' · ')}</small>
        </p>
        {pages
          .sort((a, b) => a.page - b.page)
          .map((quote) => (
            <button type="button" class="quiet" title={quote.text} onClick={() => showQuote(quote)}>
              page {quote.page}
            </button>
          ))}
      </div>
      {isTyping && <CheckEditor line={line} checking={checking} form={form} />}
      {isWaiting && <p class="values">Saving the correction…</p>}
      {!isTyping && !isWaiting && (
        <>
          <CheckValues line={line} earlier={final && extractedText(line, final)} />
          <div class="row check-actions">
            <button type="button" aria-keyshortcuts="1" onClick={() => isReady && checking.confirm(line)}>
              <Icon name="check" /> Confirm <kbd aria-hidden>1</kbd>
            </button>
            <button type="button" aria-keyshortcuts="O" onClick={() => checking.correct(line)}>
              <Icon name="edit" /> Correct it <kbd aria-hidden>O</kbd>
            </button>
            <button type="button" class="quiet skip" aria-keyshortcuts="N" onClick={() => checking.skip(line)}>
              Skip <kbd aria-hidden>N</kbd>
            </button>
          </div>
        </>
      )}
    </div>
  );
}
