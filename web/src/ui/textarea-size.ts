/** Without `field-sizing`, as in Safari 18 and Firefox, a text area fits its text once it has the focus. */
export function growTextAreas(): void {
  if (CSS.supports('field-sizing', 'content')) return;
  function grow({ target }: Event) {
    if (target instanceof HTMLTextAreaElement && target.scrollHeight > target.clientHeight)
      target.style.height = `${target.scrollHeight + target.offsetHeight - target.clientHeight}px`;
  }
  addEventListener('focusin', grow);
  addEventListener('input', grow);
}
