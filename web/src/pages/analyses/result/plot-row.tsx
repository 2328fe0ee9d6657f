import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { SvgRow } from '../../../components/figures/svg';

type Props = {
  row: SvgRow;
  href: string;
  isCurrent: boolean;
  /** It has only its label until it nears the screen, takes the focus or is printed. A whole row has some 30 elements. */
  isFar: boolean;
  onClick: (event: MouseEvent) => void;
  /** Its cells were drawn only after it had taken the focus. */
  onFocusedCells: () => void;
};

/** A study in a plot, as a link to its paper. */
export function PlotRow({ row, href, isCurrent, isFar, onClick, onFocusedCells }: Props) {
  const link = useRef<HTMLAnchorElement>(null);
  const [isWanted, setWanted] = useState(false);
  const label = isFar && !isWanted ? row.label : undefined;
  const children = useMemo(() => label?.() ?? row.whole(), [row, label]);

  // Not an IntersectionObserver, which would miss a label that is scrolled out sideways.
  useEffect(() => {
    if (!label) return;
    const listening = new AbortController();
    const options = { capture: true, passive: true, signal: listening.signal };
    function drawIfNear() {
      const top = link.current?.getBoundingClientRect().top ?? Infinity;
      if (top > -innerHeight && top < 2 * innerHeight) setWanted(true);
    }
    drawIfNear();
    addEventListener('scroll', drawIfNear, options);
    addEventListener('resize', drawIfNear, options);
    addEventListener('beforeprint', () => setWanted(true), options);
    return () => listening.abort();
  }, [label]);
  useLayoutEffect(() => {
    if (isWanted && document.activeElement === link.current) onFocusedCells();
  }, [isWanted]);

  return (
    <a
      ref={link}
      href={href}
      tabindex={-1}
      data-index={row.index}
      aria-current={isCurrent}
      aria-label={label && row.text()}
      onClick={onClick}
      onFocus={label && (() => setWanted(true))}
    >
      {children}
    </a>
  );
}
