import { createPortal } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { PdfView } from '../../components/viewer/pdf-view';
import { rotated } from '../../components/viewer/rectangles';
import type { ShownPassage } from '../../rules/quote';
import { groupBy } from '../../rules/tree';
import { Avatar } from '../../ui/avatar';
import type { Differences } from './differences';

/** Quotes that begin within this fraction of the page's height are on one line. */
const LINE = 0.008;

type Props = { view: PdfView; passages: (ShownPassage & { candidate?: string })[]; differences?: Differences };

const percent = (fraction: number) => `${100 * fraction}%`;

/** The quotes of one page. One with a candidate has its author's initial in the margin. */
export function PageQuotes({ view, passages, differences }: Props) {
  const [layer] = useState(() => document.createElement('div'));
  const page = view.pageView(passages[0]!.page);
  useLayoutEffect(() => void (layer.parentNode === page?.div || page?.div.append(layer)));
  useLayoutEffect(() => () => layer.remove(), []);
  if (!page) return null;
  const marks = passages.map(({ candidate, rectangles }) => ({
    candidate,
    boxes: rectangles.map((rectangle) => rotated(rectangle, page.viewport.rotation)),
  }));
  const starts = marks.flatMap(({ candidate, boxes: [box] }) =>
    box && candidate ? { candidate, top: box[1] + box[3] / 2 } : [],
  );
  const lines = groupBy(starts, ({ top }) => String(starts.find((other) => Math.abs(other.top - top) < LINE)!.top));
  return createPortal(
    <>
      <div class="pdf-marks quote-marks">
        {marks
          .flatMap(({ boxes }) => boxes.map((box) => box.map(percent)))
          .map(([left, top, width, height]) => (
            <div style={{ left, top, width, height }} />
          ))}
      </div>
      {[...lines].map(([top, onLine]) => (
        <span class="quote-pin" style={{ top: percent(Number(top)) }}>
          {[...new Set(onLine.map(({ candidate }) => candidate))].map((candidate) => (
            <Avatar key={candidate} name={differences?.initialOf(candidate)} />
          ))}
        </span>
      ))}
    </>,
    layer,
  );
}
