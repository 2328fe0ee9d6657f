import { showPassage } from '../viewer/passage';
import { passageOf, type Quote } from '../../rules/quote';

type Props = {
  quotes?: Quote[];
  onRemove?: (quote: Quote) => void;
};

/** Pressing a quote shows it in the page's viewer. */
export function QuoteList({ quotes, onRemove }: Props) {
  if (!quotes?.length) return null;
  return (
    <ul class="quotes" aria-label="Quotes">
      {quotes.map((quote) => (
        <li>
          <button type="button" class="quote" title={quote.text} onClick={() => showPassage(passageOf(quote))}>
            <span>
              <b>Page {quote.page}</b> {quote.figure ? quote.text : `“${quote.text}”`}
            </span>
          </button>
          {onRemove && (
            <button
              type="button"
              class="quiet"
              aria-label={`Remove the quote from page ${quote.page}`}
              onClick={() => onRemove(quote)}
            >
              Remove
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
