import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { SvgRow } from '../../../components/figures/svg';
import { useWhenNear } from '../../../ui/long-lists';

type Props = {
  row: SvgRow;
  href: string;
  isCurrent: boolean;
  /** It is brief until it nears the screen or takes the focus. A whole row has some 30 elements. */
  isFar: boolean;
  onClick: (event: MouseEvent) => void;
  /** Its cells were drawn only after it had taken the focus. */
  onFocusedCells: () => void;
};

/** A study in a plot, as a link to its paper. */
export function PlotRow({ row, href, isCurrent, isFar, onClick, onFocusedCells }: Props) {
  const link = useRef<HTMLAnchorElement>(null);
  const [isWanted, setWanted] = useState(false);
  const brief = isFar && !isWanted ? row.brief : undefined;
  const children = useMemo(() => brief?.() ?? row.whole(), [row, brief]);

  useWhenNear(link, brief && (() => setWanted(true)));
  useLayoutEffect(() => {
    if (isWanted && document.activeElement === link.current) onFocusedCells();
  }, [isWanted]);

  return (
    <a
      ref={link}
      href={href}
      tabindex={-1}
      data-index={row.index}
      aria-current={isCurrent || undefined}
      onClick={onClick}
      onFocus={brief && (() => setWanted(true))}
    >
      {children}
    </a>
  );
}
