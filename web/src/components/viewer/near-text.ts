// Lets a drag start or end just beside the text. The browser selects only while the pointer is exactly on it.

/** Where to look for text, in pixels from the pointer. The pointer's own line comes first. */
const PROBES = [0, -3, 3].flatMap((y) => [0, -2, 2, -5, 5, -9, 9].map((x) => ({ x, y })));

/** A pointer that moves no further than this has clicked. */
const CLICK_PIXELS = 4;

const isBlank = ({ target }: MouseEvent) => (target as Element).matches('.textLayer, .endOfContent');

/** Chromium tests the start of a drag again at whole pixels, and can then miss the text. */
function isOnEdge({ target, clientX: x, clientY: y }: MouseEvent): boolean {
  const { left, right, top, bottom } = (target as Element).getBoundingClientRect();
  return Math.min(x - left, right - x, y - top, bottom - y) < 1;
}

const distance = ({ clientX: x, clientY: y }: MouseEvent, { left, right, top, bottom }: DOMRect) =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

const indexOfLeast = (values: number[]) => values.indexOf(values.reduce((a, b) => Math.min(a, b), Infinity));

function spanNear({ clientX, clientY }: MouseEvent): Element | undefined {
  for (const { x, y } of PROBES) {
    const span = document.elementFromPoint(clientX + x, clientY + y)?.closest('.textLayer span[role=presentation]');
    if (span?.textContent.trim()) return span;
  }
  return undefined;
}

function caretNear(event: MouseEvent): [Text, number] | undefined {
  const span = spanNear(event);
  if (!span) return undefined;
  const carets: [Text, number][] = [];
  const walker = document.createTreeWalker(span, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode() as Text | null);)
    for (let offset = 0; offset <= node.length; offset++) carets.push([node, offset]);
  const range = document.createRange();
  const distances = carets.map((caret) => {
    range.setStart(...caret);
    range.collapse(true);
    return distance(event, range.getBoundingClientRect());
  });
  return carets[indexOfLeast(distances)];
}

export function selectNearText(container: HTMLElement, signal: AbortSignal): void {
  let drag: 'browser' | 'own' | undefined;
  let origin: { event: MouseEvent; caret: [Text, number] } | undefined;
  function start(event: MouseEvent) {
    const isPlain = event.button === 0 && event.detail === 1 && !event.shiftKey;
    drag = isPlain && (event.target as Element).closest('.textLayer') ? 'browser' : undefined;
    const caret = drag && caretNear(event);
    origin = caret && { event, caret };
    if (!caret || !(isBlank(event) || isOnEdge(event))) return;
    drag = 'own';
    event.preventDefault();
    container.focus({ preventScroll: true });
    getSelection()?.collapse(...caret);
  }
  function extend(event: MouseEvent) {
    const selection = getSelection();
    if (event.type === 'mousemove' && event.buttons !== 1) drag = undefined;
    const caret = (drag === 'own' || (drag && isBlank(event))) && caretNear(event);
    if (caret && selection?.anchorNode instanceof Text && container.contains(selection.anchorNode))
      selection.extend(...caret);
  }
  /** Chromium can lose the start of a drag inside the text too, and then only moves the caret. */
  function recover(event: MouseEvent) {
    const selection = getSelection();
    if (drag !== 'browser' || !origin || !selection?.isCollapsed) return;
    const moved = Math.hypot(event.clientX - origin.event.clientX, event.clientY - origin.event.clientY);
    const caret = moved > CLICK_PIXELS && caretNear(event);
    if (caret) selection.setBaseAndExtent(...origin.caret, ...caret);
  }
  container.addEventListener('mousedown', start, { signal });
  container.addEventListener('mousemove', extend, { signal });
  container.addEventListener('mouseup', extend, { signal });
  container.addEventListener('mouseup', recover, { signal });
}
