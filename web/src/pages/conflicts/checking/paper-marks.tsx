// The current line's quotes on the paper, and the rule that joins the first to its answer.
import { createPortal } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useOpenPdf } from '../../../components/viewer/open-pdf';
import { passageOf, type Quote } from '../../../rules/quote';
import { groupBy } from '../../../rules/tree';
import { PageQuotes } from '../page-quotes';
import { currentValue } from './use-paper';

/** Further apart, the rule would point at another line of the paper. */
const LEVEL_PX = 6;
const MARGIN_PX = 36;

function placeRule(rule: HTMLElement, page?: Element): void {
  const mark = page?.querySelector('.quote-marks > div')?.getBoundingClientRect();
  const value = currentValue()?.getBoundingClientRect();
  const y = mark ? mark.top + mark.height / 2 : NaN;
  rule.hidden = !(mark?.height && value?.height && y > value.top + LEVEL_PX && y < value.bottom - LEVEL_PX);
  if (rule.hidden) return;
  const edge = Math.min(page!.getBoundingClientRect().right, page!.closest('.pdf-pane')!.getBoundingClientRect().right);
  const left = Math.min(edge, Math.max(mark!.right + 8, edge - MARGIN_PX));
  const right = currentValue()!.closest('.values')!.getBoundingClientRect().left;
  Object.assign(rule.style, { top: `${y}px`, left: `${left}px`, width: `${right - left}px` });
}

export function PaperMarks({ quotes }: { quotes: Quote[] }) {
  const { pdf } = useOpenPdf();
  const rule = useRef<HTMLDivElement>(null);
  const passages = quotes.filter(({ sha256, figure }) => sha256 === pdf?.sha256 && !figure).map(passageOf);
  useLayoutEffect(() => {
    // Measuring forces a layout, so it is done once a frame, after all renders and scrolls.
    let frame = 0;
    function place() {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() =>
        placeRule(rule.current!, passages[0] && pdf!.view.pageView(passages[0].page)?.div),
      );
    }
    const listening = new AbortController();
    for (const type of ['scroll', 'resize']) addEventListener(type, place, { capture: true, signal: listening.signal });
    place();
    return () => {
      listening.abort();
      cancelAnimationFrame(frame);
    };
  });
  return (
    <>
      {[...groupBy(passages, ({ page }) => String(page))].map(([page, onPage]) => (
        <PageQuotes key={page} view={pdf!.view} passages={onPage} />
      ))}
      {createPortal(<div ref={rule} class="quote-rule" hidden />, document.body)}
    </>
  );
}
