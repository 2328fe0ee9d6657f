// TanStack Virtual for rows that scroll with the window.
import {
  observeWindowOffset,
  observeWindowRect,
  Virtualizer,
  windowScroll,
  type VirtualItem,
} from '@tanstack/virtual-core';
import { useLayoutEffect, useState } from 'preact/hooks';
import { useRedraw } from '../ui/hooks';

const ROW_PX = 72;

/** Where the user left a list. Only the latest is kept, for Back. */
let left: { key: string; offset: number; rows: VirtualItem[] } | undefined;

/** `key` names the list, and `top` is its distance from the top of the page. */
export function useVirtualRows(key: string, count: number, top: number): Virtualizer<Window, HTMLTableRowElement> {
  const redraw = useRedraw();
  const [earlier] = useState(left?.key === key ? left : undefined);
  const options = {
    count,
    scrollMargin: top,
    overscan: 10,
    initialMeasurementsCache: earlier?.rows ?? [],
    getScrollElement: () => window,
    estimateSize: () => ROW_PX,
    observeElementRect: observeWindowRect,
    observeElementOffset: observeWindowOffset,
    scrollToFn: windowScroll,
    initialOffset: () => scrollY,
    onChange: redraw,
  };
  const [rows] = useState(() => new Virtualizer<Window, HTMLTableRowElement>(options));
  rows.setOptions(options);
  // The lifecycle calls that TanStack's own framework adapters make.
  useLayoutEffect(() => rows._didMount(), []);
  useLayoutEffect(() => rows._willUpdate());
  useLayoutEffect(() => {
    // After the page has scrolled to its heading.
    const frame = earlier && requestAnimationFrame(() => scrollTo(0, earlier.offset));
    const remember = () => (left = { key, offset: scrollY, rows: rows.measurementsCache });
    addEventListener('click', remember, true);
    return () => {
      if (frame) cancelAnimationFrame(frame);
      removeEventListener('click', remember, true);
    };
  }, []);
  return rows;
}
