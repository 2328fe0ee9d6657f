// An enlarged view of a point, drawn from the PDF and not from the screen's pixels.
import type { PDFPageProxy } from 'pdfjs-dist';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { onAbort, useLoad } from '../../ui/hooks';
import { toShown, type PagePoint } from '../viewer/page-points';
import type { PdfView } from '../viewer/pdf-view';

const SIZE_PX = 132;
const GAP_PX = 24;
const ZOOM = 4;
/** Within the 16 million pixels that Safari allows a canvas. */
const LONG_SIDE_PX = 3600;

async function enlarge(page: PDFPageProxy, rotation: number, signal: AbortSignal) {
  const { width, height } = page.getViewport({ scale: 1, rotation });
  const viewport = page.getViewport({ scale: LONG_SIDE_PX / Math.max(width, height), rotation });
  const canvas = Object.assign(document.createElement('canvas'), { width: viewport.width, height: viewport.height });
  const task = page.render({ canvas, viewport });
  onAbort(signal, () => task.cancel());
  await task.promise;
  return { page, canvas, viewport };
}

export function Magnifier({ view, at, label }: { view: PdfView; at?: PagePoint; label?: string }) {
  const lens = useRef<HTMLCanvasElement>(null);
  const lastPage = useRef(view.page);
  lastPage.current = at?.page ?? lastPage.current;
  const pageView = view.pageView(lastPage.current)!;
  const page = pageView.pdfPage as PDFPageProxy | null;
  const { rotation } = pageView.viewport;
  const { value } = useLoad(async (signal) => page && enlarge(page, rotation, signal), [page, rotation]);
  const picture = value?.page === page && value.viewport.rotation === rotation ? value : undefined;
  const shown = at && toShown(view, at);
  const frame = pageView.div.getBoundingClientRect();
  useLayoutEffect(() => {
    const context = lens.current?.getContext('2d');
    if (!context || !picture || !shown) return;
    const { width, height } = picture.viewport;
    const side = (SIZE_PX / ZOOM) * (width / frame.width);
    context.clearRect(0, 0, SIZE_PX, SIZE_PX);
    context.drawImage(
      picture.canvas,
      shown.x * width - side / 2,
      shown.y * height - side / 2,
      side,
      side,
      0,
      0,
      SIZE_PX,
      SIZE_PX,
    );
  });
  if (!picture || !shown) return null;
  const beside = (position: number, room: number) =>
    `${position + GAP_PX + SIZE_PX < room ? position + GAP_PX : position - GAP_PX - SIZE_PX}px`;
  const left = beside(frame.x + shown.x * frame.width, view.container.getBoundingClientRect().right);
  const top = beside(frame.y + shown.y * frame.height, innerHeight);
  return (
    <div class="magnifier" aria-hidden style={{ left, top }}>
      <canvas ref={lens} width={SIZE_PX} height={SIZE_PX} />
      {label && <b>{label}</b>}
    </div>
  );
}
