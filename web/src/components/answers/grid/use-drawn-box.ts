// The box that is drawn around a table: by a drag, by two clicks or taps on its corners, or with the keys.
import { useRef, useState } from 'preact/hooks';
import type { Rectangle } from '../../../rules/passage';
import { useWindowEvent } from '../../../ui/hooks';
import type { PdfView } from '../../viewer/pdf-view';
import { enclosing, withinPage } from '../../viewer/rectangles';

/** `shown` is in fractions of the page as it is shown. */
export type DrawnBox = { page: number; shown: Rectangle };

const ARROWS: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
// In fractions of the page.
const STEP = 0.015;
const MIN_SIDE = 0.02;
const MARGIN = 0.03;

const clamped = (value: number, min: number, max: number) => Math.min(Math.max(value, min), max);

function pointOn(view: PdfView, page: number, { clientX, clientY }: PointerEvent): Rectangle {
  const { x, y, width, height } = view.pageView(page)!.div.getBoundingClientRect();
  return withinPage([(clientX - x) / width, (clientY - y) / height, 0, 0]);
}

/** The part of the current page that is in view. */
function visibleBox(view: PdfView): DrawnBox {
  const { x, y, width, height } = view.pageView(view.page)!.div.getBoundingClientRect();
  const frame = view.container.getBoundingClientRect();
  const [left, top, across, down] = withinPage([
    (frame.x - x) / width,
    (frame.y - y) / height,
    frame.width / width,
    frame.height / height,
  ]);
  const inset = (side: number) => Math.max(side - 2 * MARGIN, MIN_SIDE);
  return { page: view.page, shown: [left + MARGIN, top + MARGIN, inset(across), inset(down)] };
}

/** The arrows move the top left corner, and with Shift the bottom right one. */
function nudged([x, y, width, height]: Rectangle, [right, down]: [number, number], isFarCorner: boolean): Rectangle {
  if (isFarCorner)
    return [x, y, clamped(width + right * STEP, MIN_SIDE, 1 - x), clamped(height + down * STEP, MIN_SIDE, 1 - y)];
  const [left, top] = [
    clamped(x + right * STEP, 0, x + width - MIN_SIDE),
    clamped(y + down * STEP, 0, y + height - MIN_SIDE),
  ];
  return [left, top, x + width - left, y + height - top];
}

function scrollToCorner(view: PdfView, { page, shown: [x, y, width, height] }: DrawnBox, isFarCorner: boolean): void {
  const sheet = view.pageView(page)!.div.getBoundingClientRect();
  const frame = view.container.getBoundingClientRect();
  const across = sheet.x + (isFarCorner ? x + width : x) * sheet.width;
  const down = sheet.y + (isFarCorner ? y + height : y) * sheet.height;
  const room = MARGIN * sheet.width;
  view.container.scrollBy(
    across - clamped(across, frame.left + room, frame.right - room),
    down - clamped(down, frame.top + room, frame.bottom - room),
  );
}

export function useDrawnBox(view: PdfView, onDrawn: (box: DrawnBox) => void): DrawnBox | undefined {
  const [box, setBox] = useState<DrawnBox>();
  /** `isSet` once the pointer was released there, so that the page can be scrolled before the second corner. */
  const corner = useRef<{ page: number; point: Rectangle; isSet?: boolean } | undefined>(undefined);
  const pageUnder = ({ target }: Event) =>
    target instanceof Element && view.container.contains(target)
      ? Number(target.closest<HTMLElement>('[data-page-number]')?.dataset['pageNumber'])
      : NaN;
  const boxTo = (event: PointerEvent): DrawnBox => {
    const { page, point } = corner.current!;
    return { page, shown: enclosing([point, pointOn(view, page, event)]) };
  };

  useWindowEvent('pointerdown', (event) => {
    const page = pageUnder(event);
    if (!page || event.button !== 0 || (corner.current?.isSet && corner.current.page === page)) return;
    corner.current = { page, point: pointOn(view, page, event) };
    setBox(boxTo(event));
  });
  useWindowEvent('pointermove', (event) => corner.current && setBox(boxTo(event)));
  // A finger has started to scroll.
  useWindowEvent('pointercancel', () => {
    if (!corner.current?.isSet) corner.current = undefined;
    setBox(corner.current && { page: corner.current.page, shown: corner.current.point });
  });
  useWindowEvent('pointerup', (event) => {
    if (!corner.current || (corner.current.isSet && !pageUnder(event))) return;
    const drawn = boxTo(event);
    corner.current.isSet = true;
    if (Math.min(drawn.shown[2], drawn.shown[3]) < MIN_SIDE / 2) return;
    corner.current = undefined;
    setBox(drawn);
    onDrawn(drawn);
  });
  useWindowEvent('keydown', (event) => {
    const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
    const arrow = ARROWS[key];
    if (!view.container.contains(event.target as Node) || ctrlKey || metaKey || altKey) return;
    if (key.startsWith('Page') && !corner.current) setBox(undefined);
    if (!arrow && key !== 'Enter') return;
    event.preventDefault();
    if (!box || corner.current) setBox(visibleBox(view));
    else if (!arrow) onDrawn(box);
    else {
      const next = { ...box, shown: nudged(box.shown, arrow, shiftKey) };
      setBox(next);
      scrollToCorner(view, next, shiftKey);
    }
    corner.current = undefined;
  });
  return box;
}
