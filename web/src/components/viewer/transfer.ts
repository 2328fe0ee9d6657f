// Text that is copied or dragged from the viewer carries the reason why a number field must refuse it.
import { selectedPassage } from './passage';
import type { Excerpt } from './printed-numbers';

const EXCERPT_TYPE = 'application/x-evidenced-excerpt';

export function writeExcerpt(data: DataTransfer, excerpt: Excerpt): void {
  data.setData('text/plain', excerpt.text);
  data.setData(EXCERPT_TYPE, JSON.stringify(excerpt));
}

/** Undefined for a drop from elsewhere, which may be moving digits within a field. */
export function readExcerpt(event: ClipboardEvent | DragEvent): Excerpt | undefined {
  const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer;
  const written = data?.getData(EXCERPT_TYPE);
  if (written) return JSON.parse(written) as Excerpt;
  if (!data || event.type === 'drop') return undefined;
  // “Paste as plain text” and the middle mouse button carry only the text.
  const text = data.getData('text/plain');
  const passage = selectedPassage();
  const digitsOf = (copied: string) => copied.replace(/\D/g, '');
  return {
    text,
    numberProblem: passage && digitsOf(passage.text) === digitsOf(text) ? passage.numberProblem : undefined,
  };
}
