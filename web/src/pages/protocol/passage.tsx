import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Icon } from '../../ui/icon';

export type PassageProps = {
  /** The name of its button, such as "Edit the population". */
  action: string;
  /** Absent for those who may not edit. */
  onEdit?: () => void;
  /** Without a text, only the button shows: as a gap that the paper has too, or as something that can be added. */
  absent?: 'gap' | 'optional';
  /** Takes the place of the text. */
  editor?: ComponentChildren;
  children?: ComponentChildren;
};

const FIELD = 'form :is(textarea, input, select, button)';

/** A part of the document that a click, or Enter on its button, replaces with an editor. */
export function Passage({ action, onEdit, absent, editor, children }: PassageProps) {
  const root = useRef<HTMLDivElement>(null);
  const isOpen = Boolean(editor);
  const wasOpen = useRef(isOpen);
  useLayoutEffect(() => {
    // A late response must not take the focus from another passage.
    const isFocusLost = document.activeElement === document.body;
    if (wasOpen.current !== isOpen && isFocusLost)
      root.current?.querySelector<HTMLElement>(isOpen ? FIELD : '.passage-button')?.focus();
    wasOpen.current = isOpen;
  }, [isOpen]);

  function editOnClick({ target }: MouseEvent) {
    if ((target as Element).closest('a, button, details') || getSelection()?.isCollapsed === false) return;
    root.current?.querySelector<HTMLElement>('.passage-button')?.focus();
    onEdit?.();
  }

  if (isOpen)
    return (
      <div ref={root} class="passage editing">
        {editor}
      </div>
    );
  if (!onEdit) return absent ? null : <div class="passage">{children}</div>;
  if (absent)
    return (
      <div ref={root} class="passage">
        <button type="button" class={`passage-button ${absent}`} onClick={onEdit}>
          {absent === 'optional' && <Icon name="plus" />}
          {action}
        </button>
      </div>
    );
  return (
    <div ref={root} class="passage editable" onClick={editOnClick}>
      {children}
      <button type="button" class="passage-button" onClick={onEdit}>
        <Icon name="edit" />
        <span class="visually-hidden">{action}</span>
      </button>
    </div>
  );
}
