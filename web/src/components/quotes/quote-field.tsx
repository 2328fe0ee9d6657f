import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { selectedPassage } from '../viewer/passage';
import { withPassage, type Quote } from '../../rules/quote';
import { QuoteList } from './quote-list';

type Props = {
  quotes: Quote[];
  onChange: (quotes: Quote[]) => void;
  /** The label of the button. */
  children: ComponentChildren;
};

/** The quotes of an answer or an exclusion, and the button that adds the passage selected in the viewer. */
export function QuoteField({ quotes, onChange, children }: Props) {
  const { error, run } = useAction();
  const button = useRef<HTMLButtonElement>(null);
  const add = () => run(() => onChange(withPassage(quotes, selectedPassage())));

  function remove(quote: Quote) {
    button.current?.focus();
    void run(() => onChange(quotes.filter((other) => other !== quote)));
  }

  return (
    <>
      <QuoteList quotes={quotes} onRemove={remove} />
      <button ref={button} type="button" class="quiet add-quote" onClick={add}>
        {children}
      </button>
      <ErrorNote error={error} />
    </>
  );
}
