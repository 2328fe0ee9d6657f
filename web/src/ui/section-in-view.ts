import { useLayoutEffect, useState } from 'preact/hooks';
import { useWindowEvent } from './hooks';

/** A section is being read once its top is in this share of the window. */
const READING_SHARE = 0.25;

const topOf = (id: string) => document.getElementById(id)?.getBoundingClientRect().top ?? Infinity;

/**
 * For a long page with an outline. Goes to the section that the address wants, or to an `anchor` in it, and returns the
 * section that is being read. All are ids of elements that can take the focus.
 */
export function useSectionInView(ids: string[], wanted?: string, anchor = wanted): string | undefined {
  const [current, setCurrent] = useState(wanted);
  function jump() {
    setCurrent(wanted);
    const target = anchor && document.getElementById(anchor);
    if (!target) return;
    target.focus({ preventScroll: true });
    if (anchor === ids[0]) scrollTo(0, 0);
    else target.scrollIntoView();
  }
  useLayoutEffect(jump, [wanted, anchor]);
  // After scrolling away, a link to the same section does not change the address.
  useWindowEvent('click', ({ target }) => {
    if ((target as Element).closest('a')?.getAttribute('href') === location.hash) jump();
  });
  useWindowEvent('scroll', () => {
    // The last sections cannot reach the top.
    const top = wanted ? topOf(wanted) : Infinity;
    if (current === wanted && top >= 0 && top < innerHeight) return;
    setCurrent(ids.filter((id) => topOf(id) < innerHeight * READING_SHARE).at(-1));
  });
  return current && ids.includes(current) ? current : ids[0];
}
