// The outline of a form in a workspace: a row of sections that unfolds, or a column where there is room.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useWindowEvent } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import type { OutlineEntry } from './outline';
import { OutlineBadges } from './outline-badges';
import { jumpTo } from './outline-jump';
import { OutlineList } from './outline-list';
import { useOutline, type OutlineSource } from './use-outline';

const COLUMN_FROM_PX = 900;

export function FormOutline(source: OutlineSource) {
  const outline = useOutline(source);
  const root = useRef<HTMLDivElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  const [isColumn, setIsColumn] = useState(false);
  const [isOpen, setIsOpen] = useState(false);
  useLayoutEffect(() => {
    const side = root.current!.parentElement!;
    const observer = new ResizeObserver(() => setIsColumn(side.clientWidth >= COLUMN_FROM_PX));
    observer.observe(side);
    return () => observer.disconnect();
  }, []);
  const closeIfOutside = ({ target }: Event) => root.current!.contains(target as Node) || setIsOpen(false);
  useWindowEvent('pointerdown', closeIfOutside);
  useWindowEvent('focusin', closeIfOutside);

  function jump(entry: OutlineEntry) {
    setIsOpen(false);
    void source.form.drawWhole().then(() => jumpTo(entry));
  }

  function closeOnEscape({ key }: KeyboardEvent) {
    if (key !== 'Escape' || !isOpen) return;
    setIsOpen(false);
    toggle.current?.focus();
  }

  // The same element is not rendered again on a key press.
  return useMemo(() => {
    const summary = (
      <>
        Outline <OutlineBadges outline={outline} />
      </>
    );
    return (
      <div
        ref={root}
        class={`form-outline ${isColumn ? 'column' : isOpen ? 'unfolded' : 'folded'}`}
        role="group"
        aria-label="Outline"
        onKeyDown={closeOnEscape}
      >
        {isColumn ? (
          <p class="outline-summary">{summary}</p>
        ) : (
          <button
            ref={toggle}
            type="button"
            class="outline-summary"
            aria-expanded={isOpen}
            onClick={() => setIsOpen(!isOpen)}
          >
            {summary}
            <Icon name={isOpen ? 'up' : 'down'} />
          </button>
        )}
        <OutlineList sections={outline.sections} withEntries={isColumn || isOpen} onJump={jump} />
      </div>
    );
  }, [outline, isColumn, isOpen]);
}
