// Text that is pasted or dropped, and the passage that it came from.
import { selectedPassage, type Passage } from './passage';

/** The clipboard outlasts the selection. */
let copied: Passage | undefined;

export const rememberCopy = (passage: Passage | undefined): void => void (copied = passage);

const unspaced = (text: string) => text.normalize('NFKC').replace(/[\s\p{Cc}]/gu, '');

/** Undefined for a drop from elsewhere, which may be moving digits within a field. */
export function readTransfer(event: ClipboardEvent | DragEvent): { text: string; passage?: Passage } | undefined {
  const text = ('clipboardData' in event ? event.clipboardData : event.dataTransfer)?.getData('text/plain');
  if (!text) return undefined;
  const isPaste = event.type === 'paste';
  // The middle mouse button pastes the stored characters.
  const passage = [isPaste ? copied : undefined, selectedPassage()].find(
    (each) => each?.source && [each.text, each.source.stored].map(unspaced).includes(unspaced(text)),
  );
  return passage || isPaste ? { text, passage } : undefined;
}
