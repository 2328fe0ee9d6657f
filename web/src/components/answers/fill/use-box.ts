// What a number box does on paste or drop, and when several numbers are typed into it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { wholeText } from '../../../rules/printed/excerpt';
import { isOneValue } from '../../../rules/printed/fill';
import { tokensOf } from '../../../rules/printed/tokens';
import { keyOf, placeOf, type Answer, type Node } from '../../../rules/tree';
import { readTransfer } from '../../viewer/transfer';
import { isNumeric } from '../table/cells';
import type { Box, CellHandle } from '../table/cursor';
import type { LiveForm } from '../use-form';

const inputOf = ({ target }: Event) =>
  target instanceof HTMLInputElement && target.closest('.number') ? target : undefined;

const hasSeveralParts = (text: string) =>
  /\t|\n.|\d \d/.test(text) || tokensOf(text).filter(({ kind }) => kind === 'number').length > 1;

/** Returns the handlers for the element around the box. A cell of any other kind only moves the cursor. */
export function useBox({ cursor }: LiveForm, node: Node, latest: Box, cell?: CellHandle) {
  const box = Object.assign(useRef(latest).current, latest);
  const typing = useRef<{ before?: Answer; hasTyped?: boolean }>({});
  const isSeries = node.question.kind === 'series';
  const isAlone = !cell && !isSeries;
  useLayoutEffect(() => () => cursor.leave(box, cell), []);

  /** Returns whether the typed text has filled cells or raised a question. */
  function expand(event: Event, movesOn: boolean): boolean {
    const text = inputOf(event)?.value ?? '';
    if (isAlone || !typing.current.hasTyped || isOneValue(text) || !hasSeveralParts(text)) return false;
    typing.current.hasTyped = false;
    const replaced = { ...typing.current.before, ...placeOf(node) };
    cursor.fill({ box, excerpt: wholeText(text), replaced, onFilled: movesOn ? box.focus : undefined });
    return !cursor.attempt?.problem;
  }

  function receive(event: ClipboardEvent | DragEvent) {
    const input = inputOf(event);
    const { text, passage } = (input && readTransfer(event)) ?? {};
    if (!input || !text) return;
    if (passage) void cursor.fillFrom(passage, box);
    else if (!isAlone && hasSeveralParts(text)) cursor.fill({ box, excerpt: wholeText(text) });
    else {
      // The browser pastes it, and the old quote is not its source.
      if (text.trim() !== input.value && node.answer?.quotes?.[0]) cursor.keepQuotes(keyOf(placeOf(node)), []);
      return;
    }
    event.preventDefault();
  }

  return {
    'data-box': true,
    onFocusCapture({ target }: FocusEvent) {
      typing.current = { before: node.answer && { ...node.answer } };
      if (!(target instanceof HTMLButtonElement))
        cursor.moveTo(cell, isSeries || isNumeric(node.question) ? box : undefined);
    },
    onInput: () => void (typing.current.hasTyped = true),
    onBlurCapture(event: FocusEvent) {
      // Switching to another window does not end the typing.
      if (document.activeElement !== event.target) expand(event, false);
    },
    onPasteCapture: receive,
    onDropCapture: receive,
    onKeyDown(event: KeyboardEvent) {
      const expands = !event.shiftKey && (event.key === 'Enter' || event.key === 'Tab') && expand(event, true);
      const undoes = event.key === 'z' && (event.ctrlKey || event.metaKey) && cursor.canUndo;
      if (undoes) cursor.undo();
      if (expands || undoes) event.preventDefault();
    },
  };
}

export type BoxHandlers = ReturnType<typeof useBox>;
