// The paper follows the current line, until the marked passage is level with the answer.
import { useEffect, useLayoutEffect, useMemo } from 'preact/hooks';
import { isPdf } from '../../../components/full-texts/transfer';
import { useOpenPdf } from '../../../components/viewer/open-pdf';
import { showPassage } from '../../../components/viewer/passage';
import { useReadableFiles } from '../../../components/viewer/use-readable-files';
import { passageOf, type Quote, type ShownPassage } from '../../../rules/quote';
import type { Checking } from './use-checking';

export const isBesidePaper = (): boolean => Boolean(document.querySelector('.divider')?.checkVisibility());

export const currentValue = () => document.querySelector('.check.current .values :is(mark, b)');

function levelOfAnswer(): number | undefined {
  const box = currentValue()?.getBoundingClientRect();
  return box && box.top + Math.min(box.height, 32) / 2;
}

/** PaperMarks marks the text. */
export function showQuote(quote: Quote): void {
  const passage: ShownPassage = { figures: [], ...passageOf(quote), level: levelOfAnswer };
  showPassage(passage);
}

/** Returns since when the current line can be judged, by `performance.now()`. Undefined until its page is drawn. */
export function usePaper(study: string, { current, upcoming, position }: Checking): number | undefined {
  const { pdf, unreadable } = useOpenPdf();
  const files = useReadableFiles(study, true);
  const quote = current?.quotes[0];
  const visit = useMemo((): { shownAt?: number } => ({}), [current?.id, position]);
  useLayoutEffect(() => {
    document.querySelector('.check.current')?.scrollIntoView({ block: 'nearest' });
    // In one column, showing the passage would hide the answers.
    if (quote && isBesidePaper()) showQuote(quote);
  }, [visit]);

  const isIn = (wanted?: Quote): wanted is Quote => wanted !== undefined && pdf?.sha256 === wanted.sha256;
  const hasFile = files.value?.some((file) => file.sha256 === quote?.sha256 && isPdf(file)) ?? !files.error;
  const awaitsPage = quote && hasFile && unreadable !== quote.sha256 && isBesidePaper();
  if (!awaitsPage || (isIn(quote) && pdf!.view.isDrawn(quote.page))) visit.shownAt ??= performance.now();
  // After the paint, or the next page would delay the current line.
  useEffect(() => {
    const ahead = upcoming?.quotes[0];
    if (visit.shownAt !== undefined && isIn(ahead)) pdf!.view.drawAhead(ahead.page);
  });
  return visit.shownAt;
}
