// The outline of a form in a workspace: a row of sections that unfolds, or a column where there is room.
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useWindowEvent } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import type { Comparison } from './editor';
import { countToDo, outlineOf, type OutlineEntry } from './outline';
import { jumpTo } from './outline-jump';
import { OutlineList } from './outline-list';
import type { LiveForm } from './use-form';

/** The outline reads the whole form, so it waits for a pause in typing. */
const PAUSE_MS = 400;
const COLUMN_FROM_PX = 900;

type Props = { form: LiveForm; comparison?: Comparison };

function useSections({ form, comparison }: Props) {
  const read = () => outlineOf(form.tree, comparison);
  const [sections, setSections] = useState(read);
  useEffect(() => {
    const timer = setTimeout(() => {
      const next = read();
      if (JSON.stringify(next) !== JSON.stringify(sections)) setSections(next);
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });
  return sections;
}

export function FormOutline(props: Props) {
  const sections = useSections(props);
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
    jumpTo(entry);
  }

  function closeOnEscape({ key }: KeyboardEvent) {
    if (key !== 'Escape' || !isOpen) return;
    setIsOpen(false);
    toggle.current?.focus();
  }

  // The same element is not rendered again on a key press.
  return useMemo(() => {
    const lacking = countToDo(sections.flatMap(({ entries }) => entries));
    const summary = (
      <>
        Outline{' '}
        <span class={`badge ${lacking > 0 ? 'warn' : 'good'}`}>
          {lacking > 0 ? `${lacking} to do` : 'Nothing missing'}
        </span>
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
        <OutlineList sections={sections} withEntries={isColumn || isOpen} onJump={jump} />
      </div>
    );
  }, [sections, isColumn, isOpen]);
}
