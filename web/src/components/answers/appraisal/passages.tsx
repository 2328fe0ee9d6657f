// The open PDF's passages with an item's terms. Each can be shown in the PDF, or quoted.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { findTerms, previewOf, rankPassages } from '../../../rules/passage-ranking';
import { withPassage, type Quote } from '../../../rules/quote';
import type { Sentence } from '../../../rules/sentences';
import { Highlighted, type Matcher } from '../../../ui/highlighted';
import { useAction, useLoad } from '../../../ui/hooks';
import { Icon } from '../../../ui/icon';
import { ErrorNote } from '../../../ui/layout';
import { useOpenPdf } from '../../viewer/open-pdf';
import { showPassage } from '../../viewer/passage';

const FIRST_SHOWN = 3;
const MORE_SHOWN = 10;
/** A scan may still have a library's stamp or a page number as text. */
const MIN_CHARACTERS_PER_PAGE = 200;

type Props = { terms: string[]; underlines: boolean; quotes: Quote[]; onChange: (quotes: Quote[]) => void };

function matcherOf(terms: string[]): Matcher {
  const find = findTerms(terms);
  return (text) => find(text).map((span) => ({ ...span, kind: 'sought' }));
}

/** The list is one tab stop. Each row has two buttons, so the arrow keys move by these many. */
const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -2, ArrowDown: 2 };

function moveByArrow(event: KeyboardEvent): void {
  const step = STEPS[event.key];
  if (!step || event.altKey) return;
  event.preventDefault();
  const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
  buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus();
}

export function Passages({ terms, underlines, quotes, onChange }: Props) {
  const { view, sha256 } = useOpenPdf().pdf ?? {};
  useLoad(async () => view?.readProse(), [view]);
  const prose = view?.prose;
  const ranked = useMemo(() => (prose ? rankPassages(prose.sentences, terms) : []), [prose, terms]);
  const matcher = useMemo(() => matcherOf(terms), [terms]);
  useEffect(() => (underlines ? view?.underline(matcher) : undefined), [view, matcher, underlines]);
  const [showsMore, setShowsMore] = useState(false);
  const [focused, setFocused] = useState(0);
  const { error, run } = useAction();
  if (!view || !sha256) return <small>Passages appear here when a PDF is open.</small>;
  if (!prose) return <small>Looking for passages…</small>;
  if (ranked.length === 0) {
    const length = prose.sentences.reduce((sum, { text }) => sum + text.length, 0);
    return length < MIN_CHARACTERS_PER_PAGE * prose.pageCount ? (
      <small>This PDF has little or no text to search. It may be a scan.</small>
    ) : (
      <small>No passage has this domain’s terms. The paper may use other words.</small>
    );
  }

  const passageOf = (sentence: Sentence) => ({
    sha256,
    page: sentence.page,
    text: sentence.text,
    rectangles: prose.rectanglesOf(sentence),
  });
  const quoteOf = ({ page, text }: Sentence) =>
    quotes.find((quote) => quote.sha256 === sha256 && quote.page === page && quote.text === text);
  function toggle(sentence: Sentence) {
    const quoted = quoteOf(sentence);
    void run(() =>
      onChange(quoted ? quotes.filter((quote) => quote !== quoted) : withPassage(quotes, passageOf(sentence))),
    );
  }

  const shown = ranked.slice(0, showsMore ? MORE_SHOWN : FIRST_SHOWN);
  const stop = focused < 2 * shown.length ? focused : 0;
  const roving = (at: number) => ({ tabIndex: at === stop ? 0 : -1, onFocus: () => setFocused(at) });

  return (
    <>
      <ul class="passages" aria-label="Passages" onKeyDown={moveByArrow}>
        {shown.map((passage, row) => {
          const { sentence } = passage;
          const isQuoted = Boolean(quoteOf(sentence));
          return (
            <li key={`${sentence.page} ${sentence.start}`}>
              <button
                type="button"
                class="quiet"
                title={sentence.text}
                {...roving(2 * row)}
                onClick={() => showPassage(passageOf(sentence))}
              >
                <b>p. {sentence.page}</b>{' '}
                <span>
                  <Highlighted text={previewOf(passage)} matcher={matcher} />
                </span>
              </button>
              <button
                type="button"
                class="quiet"
                aria-pressed={isQuoted}
                {...roving(2 * row + 1)}
                onClick={() => toggle(sentence)}
              >
                <Icon name={isQuoted ? 'check' : 'plus'} />
                {isQuoted ? 'Quoted' : 'Quote'}
              </button>
            </li>
          );
        })}
      </ul>
      {ranked.length > FIRST_SHOWN && (
        <button type="button" class="quiet" aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
          {showsMore ? 'Fewer passages' : 'More passages'}
        </button>
      )}
      {prose.pageCount < view.pageCount && <small>Only the first {prose.pageCount} pages were searched.</small>}
      <ErrorNote error={error} />
    </>
  );
}
