// The offer to fill in what is selected in the PDF.
import { useRef } from 'preact/hooks';
import { quoted } from '../../../rules/printed/doubt';
import { speltNumbersIn } from '../../../rules/spelt-numbers';
import { useWindowEvent } from '../../../ui/hooks';
import { selectedPassage, setSelectedPassage } from '../../viewer/passage';
import type { Cursor } from '../table/cursor';

/** A longer selection is a passage to quote. */
const MAX_FILL_LENGTH = 600;

export function canFill({ box, attempt }: Cursor): boolean {
  const passage = selectedPassage();
  if (!box || !passage?.source || (attempt?.doubt && attempt.passage === passage)) return false;
  return (
    passage.text.length <= MAX_FILL_LENGTH &&
    (/[\d\ufffd]/.test(passage.text) || speltNumbersIn(passage.text).length > 0)
  );
}

/** Shown while `canFill` holds. */
export function FillButton({ cursor }: { cursor: Cursor }) {
  // If keys were lost while the paper was read, the rest of that number must not reach the next cell.
  const hasLostKeys = useRef(false);

  function fill() {
    hasLostKeys.current = false;
    const [box, passage] = [cursor.box!, selectedPassage()!];
    void cursor.fillFrom(passage, box, (last) => {
      getSelection()?.removeAllRanges();
      setSelectedPassage(undefined);
      if (!hasLostKeys.current) box.focus(last);
    });
  }

  useWindowEvent('keydown', (event) => {
    hasLostKeys.current ||= event.key.length === 1;
    if (event.key !== 'Enter' || !(event.target as HTMLElement).closest('.pdf-pane')) return;
    event.preventDefault();
    fill();
  });

  return (
    <button type="button" class="primary" onClick={fill}>
      Fill in {quoted(selectedPassage()!.text)} <kbd aria-hidden>Enter</kbd>
    </button>
  );
}
