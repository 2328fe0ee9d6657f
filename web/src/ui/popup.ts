import { useRef, useState } from 'preact/hooks';
import { useWindowEvent } from './hooks';

/** A list that a button unfolds. `ref` goes on an element around both. Escape or a click elsewhere folds it. */
export function usePopup<E extends HTMLElement>() {
  const [isOpen, setOpen] = useState(false);
  const ref = useRef<E>(null);
  useWindowEvent('keydown', ({ key }) => {
    if (!isOpen || key !== 'Escape') return;
    setOpen(false);
    ref.current?.querySelector('button')?.focus();
  });
  // Not at pointerdown: the page may move when the list folds, and the click would miss.
  useWindowEvent('click', ({ target }) => ref.current?.contains(target as Node) || setOpen(false));
  return { ref, isOpen, setOpen };
}
