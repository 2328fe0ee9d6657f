// Moving the focus by cell.
const CONTROLS = 'input, select, textarea, summary, .remove';
const NUMBERS = '.number input';
/** Arms are named one after the other, and get their n later. */
const NUMBERS_AFTER_NAME = `td:not(:has([data-measures="armSize"])) ${NUMBERS}`;

export function focusIn(scope: Element | null | undefined, selector = CONTROLS): boolean {
  const control = scope?.matches(selector) ? scope : scope?.querySelector(selector);
  if (!(control instanceof HTMLElement)) return false;
  control.focus();
  if (control instanceof HTMLInputElement) control.select();
  return true;
}

/** The nearest visible match in `scope` after `from`, or before it. */
export function neighbour(scope: ParentNode, selector: string, from: Element, isBack = false): Element | undefined {
  const relation = isBack ? from.DOCUMENT_POSITION_PRECEDING : from.DOCUMENT_POSITION_FOLLOWING;
  return [...scope.querySelectorAll(selector)]
    .filter((other) => from.compareDocumentPosition(other) & relation && other.checkVisibility())
    .at(isBack ? -1 : 0);
}

/** Focuses the number after the cell with this key, or that cell if it is the last of its table. An n from the arm is skipped. */
export function focusAfter(key: string): void {
  const box = document.querySelector(`[data-cell="${CSS.escape(key)}"] ${NUMBERS}`);
  if (box) focusIn(neighbour(box.closest('table')!, `.cell:not(.inherited) ${NUMBERS}`, box) ?? box);
}

/** In a text, an arrow key first moves the caret to the edge. */
function isAtEdge(control: Element, isBack: boolean): boolean {
  if (!(control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement)) return true;
  if (control.selectionStart === null) return true;
  return isBack ? control.selectionStart === 0 : control.selectionEnd === control.value.length;
}

function targetOf({ key, shiftKey }: KeyboardEvent, from: HTMLElement): Element | undefined {
  const table = from.closest('table')!;
  const cell = from.closest<HTMLElement>('th, td')!;
  const isBack = key === 'ArrowUp' || key === 'ArrowLeft' || shiftKey;
  const column = `[data-column="${CSS.escape(cell.dataset['column'] ?? '')}"]:has(${CONTROLS})`;
  if (key === 'Enter' && from instanceof HTMLInputElement)
    return (
      neighbour(table, cell.matches('th') ? NUMBERS_AFTER_NAME : NUMBERS, from, isBack) ??
      (cell.matches('th') ? neighbour(table, column, cell, isBack) : undefined)
    );
  if (shiftKey || from.matches('[type=date]')) return undefined;
  if (key === 'ArrowUp' || key === 'ArrowDown')
    return !from.matches('textarea') || isAtEdge(from, isBack) ? neighbour(table, column, cell, isBack) : undefined;
  if (key === 'ArrowLeft' || key === 'ArrowRight')
    return isAtEdge(from, isBack) ? neighbour(from.closest('tr')!, CONTROLS, from, isBack) : undefined;
  return undefined;
}

/** The arrow keys move to the adjacent cell, and Enter to the next number. */
export function moveFocus(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.isComposing || event.altKey || event.ctrlKey || event.metaKey) return;
  const from = event.target as HTMLElement;
  // At the table's edge, an arrow key must not change a drop-down's value instead.
  if (focusIn(targetOf(event, from)) || (from.matches('select') && event.key.startsWith('Arrow')))
    event.preventDefault();
}
