// TanStack Virtual for rows that scroll with the window.
import { useWindowVirtualizer, type VirtualItem, type Virtualizer } from '@tanstack/react-virtual';
import { useLayoutEffect, useState } from 'preact/hooks';

const ROW_PX = 44;

/** Where the user left a list. Only the latest is kept, for Back. */
let left: { key: string; offset: number; rows: VirtualItem[] } | undefined;

/** `key` names the list, and `top` is its distance from the top of the page. */
export function useVirtualRows(key: string, count: number, top: number): Virtualizer<Window, HTMLTableRowElement> {
  const [earlier] = useState(left?.key === key ? left : undefined);
  const rows = useWindowVirtualizer<HTMLTableRowElement>({
    count,
    scrollMargin: top,
    overscan: 10,
    initialMeasurementsCache: earlier?.rows ?? [],
    estimateSize: () => ROW_PX,
    useFlushSync: false,
  });
  useLayoutEffect(() => {
    // After the page has scrolled to its heading.
    const frame = earlier && requestAnimationFrame(() => scrollTo(0, earlier.offset));
    const remember = () => (left = { key, offset: scrollY, rows: rows.takeSnapshot() });
    addEventListener('click', remember, true);
    return () => {
      if (frame) cancelAnimationFrame(frame);
      removeEventListener('click', remember, true);
    };
  }, []);
  return rows;
}
