// A double click, a double tap or a held key acts once. Otherwise its repetition would hit whatever the first one brought up.

const CONTROL = 'button, a[href], summary, label.choice, [type=checkbox], [type=radio]';
const DOUBLE_TAP_MS = 400;
const DOUBLE_TAP_PX = 24;

const isControl = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(CONTROL) !== null && target.closest('[data-repeatable]') === null;

function swallow(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** Mobile browsers do not all count taps in `detail`. */
const isDoubleTap = (first: MouseEvent, second: MouseEvent): boolean =>
  second.timeStamp - first.timeStamp < DOUBLE_TAP_MS &&
  Math.hypot(second.clientX - first.clientX, second.clientY - first.clientY) < DOUBLE_TAP_PX;

/** For the whole page, except controls inside `[data-repeatable]`, such as a zoom button. */
export function ignoreRepeats(): void {
  let controlPress: MouseEvent | undefined;
  let isTouch = false;
  let isRepeat = false;

  function onPress(event: MouseEvent) {
    isRepeat = controlPress !== undefined && (event.detail > 1 || (isTouch && isDoubleTap(controlPress, event)));
    // The press itself would take the focus from a field that the first click opened.
    if (isRepeat) swallow(event);
    else controlPress = isControl(event.target) ? event : undefined;
  }

  // A press on a disabled control sends no event, yet its click arrives if the control is enabled before the release.
  // A click from a script has a `detail` of 0.
  function onClick(event: MouseEvent) {
    if (event.detail > 1 ? controlPress !== undefined : event.detail === 1 && isRepeat) swallow(event);
  }

  function onKey(event: KeyboardEvent) {
    // Firefox reports Enter on a link as a click with a `detail` of 1.
    isRepeat = false;
    const submits = event.key === 'Enter' && event.target instanceof HTMLInputElement && event.target.form !== null;
    const activates = (event.key === 'Enter' || event.key === ' ') && isControl(event.target);
    if (event.repeat && (submits || activates)) swallow(event);
  }

  addEventListener('pointerdown', (event) => (isTouch = event.pointerType !== 'mouse'), true);
  addEventListener('mousedown', onPress, true);
  addEventListener('click', onClick, true);
  addEventListener('keydown', onKey, true);
}
