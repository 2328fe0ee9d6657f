// What a cell does on focus, on paste or drop, and when several numbers are typed into it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { readExcerpt } from '../../viewer/transfer';
import { placeOf, type Answer } from '../../../rules/tree';
import type { LiveForm } from '../use-form';
import type { CellHandle, CellPosition } from './cursor';
import { focusAfter } from './focus';
import { isOneValue } from './paste';

const numberBox = ({ target }: Event) =>
  target instanceof HTMLInputElement && target.closest('.number') ? target : undefined;

const hasSeveralParts = (text: string) => /\t|\n./.test(text) || /\d[\s(/±[+].*\d/.test(text);

/** Returns the properties of the cell's element. */
export function useCell({ cursor }: LiveForm, position: CellPosition) {
  const handle = useRef<CellHandle>({ position, element: null }).current;
  const typing = useRef<{ before?: Answer; hasTyped?: boolean }>({});
  handle.position = position;
  useLayoutEffect(() => () => void (cursor.cell === handle && cursor.moveTo(undefined)), []);

  /** Returns the key of the last cell that the typed text has filled. */
  function expand(event: Event): string | undefined {
    const text = numberBox(event)?.value ?? '';
    if (!typing.current.hasTyped || isOneValue(text) || !hasSeveralParts(text)) return undefined;
    typing.current.hasTyped = false;
    return cursor.fill(position, { text }, { replaced: { ...typing.current.before, ...placeOf(position.node) } });
  }

  function receive(event: ClipboardEvent | DragEvent) {
    const excerpt = numberBox(event) && readExcerpt(event);
    if (!excerpt || !(excerpt.numberProblem || hasSeveralParts(excerpt.text))) return;
    event.preventDefault();
    cursor.fill(position, excerpt);
  }

  return {
    ref: (element: HTMLElement | null) => void (handle.element = element),
    onFocusCapture({ target }: FocusEvent) {
      typing.current = { before: position.node.answer && { ...position.node.answer } };
      if (!(target instanceof HTMLButtonElement)) cursor.moveTo(handle);
    },
    onInput: () => void (typing.current.hasTyped = true),
    onBlurCapture(event: FocusEvent) {
      // Switching to another window does not end the typing.
      if (document.activeElement !== event.target) expand(event);
    },
    onPasteCapture: receive,
    onDropCapture: receive,
    onKeyDown(event: KeyboardEvent) {
      const last = !event.shiftKey && (event.key === 'Enter' || event.key === 'Tab') && expand(event);
      const undoes = event.key === 'z' && (event.ctrlKey || event.metaKey) && cursor.canUndo;
      if (last) focusAfter(last);
      if (undoes) cursor.undo();
      if (last || undoes) event.preventDefault();
    },
  };
}
