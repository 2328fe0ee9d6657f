// The pointer and the keys over the pages, while a figure is read.
import { useRef, useState } from 'preact/hooks';
import { PAGE_UNITS } from '../../rules/chart';
import { useWindowEvent } from '../../ui/hooks';
import { setReadingFigure, type OpenPdf } from '../viewer/open-pdf';
import { fromShown, pointUnder, toShown, type PagePoint } from '../viewer/page-points';
import type { FigureReading } from './reading';

/** Runs a change of the reading, shows its refusal and redraws. */
export type Act = (change: () => unknown) => void;

const ARROWS: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
/** In page units. */
const STEP = 2;
const SHIFT_STEP = 20;

/** Returns the point to magnify. */
export function useMarking({ view, panelSlot }: OpenPdf, reading: FigureReading, act: Act): PagePoint | undefined {
  const [magnified, magnify] = useState<PagePoint>();
  // A click has whole pixels, and a pointer event their fractions.
  const released = useRef<PagePoint | undefined>(undefined);
  const tickCount = () => reading.ticks.length + reading.third.length;
  const tickBox = () => panelSlot.querySelectorAll<HTMLInputElement>('.number input')[tickCount() - 1];

  function nudge([right, down]: [number, number], units: number) {
    const { page, lastPoint } = reading;
    const { x, y } = toShown(view, { page: page!, point: lastPoint! });
    act(() =>
      reading.move(fromShown(view, page!, { x: x + (right * units) / PAGE_UNITS, y: y + (down * units) / PAGE_UNITS })),
    );
    magnify({ page: page!, point: reading.lastPoint! });
  }

  useWindowEvent('pointermove', (event) => magnify(pointUnder(view, event)));
  useWindowEvent('pointerup', (event) => (released.current = pointUnder(view, event)));
  useWindowEvent('click', (event) => {
    const at = pointUnder(view, event) && released.current;
    if (!at || event.detail > 1) return;
    const before = tickCount();
    act(() => reading.mark(at.page, at.point));
    magnify(at);
    const box = tickCount() > before ? tickBox() : undefined;
    (box ?? view.container).focus({ preventScroll: true });
    box?.select();
  });
  useWindowEvent('keydown', (event) => {
    const { key, target, ctrlKey, metaKey, altKey, shiftKey } = event;
    const isOnPages = view.container.contains(target as Node);
    const arrow = ctrlKey || metaKey || altKey ? undefined : ARROWS[key];
    // In a tick's value, Left and Right move the caret once there is one to move.
    const isInTick = target === tickBox() && (arrow?.[0] === 0 || tickBox()!.value === '');
    if (arrow && reading.lastPoint && (isOnPages || isInTick)) nudge(arrow, shiftKey ? SHIFT_STEP : STEP);
    else if (isOnPages && key === 'z' && (ctrlKey || metaKey)) act(() => reading.undo());
    else if (key === 'Escape' && (isOnPages || panelSlot.contains(target as Node))) {
      view.container.focus({ preventScroll: true });
      setReadingFigure(false);
    } else return;
    event.preventDefault();
  });
  return magnified;
}
