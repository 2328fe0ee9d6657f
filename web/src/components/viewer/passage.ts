// The link between the page's viewer and whatever quotes from it.
import type { Passage, Rectangle } from '../../rules/passage';

export type { Passage, Rectangle };

let selected: Passage | undefined;
const selectionListeners = new Set<() => void>();
const showListeners = new Set<(passage: Passage) => void>();

/**
 * What the user last selected in the viewer. It lasts until they click in the document or open another file.
 * A selection over several pages is cut at the end of the first.
 */
export const selectedPassage = (): Passage | undefined => selected;

/** Opens the passage's file in the page's viewer, scrolls to the passage and marks it. */
export const showPassage = (passage: Passage): void => showListeners.forEach((listener) => listener(passage));

export function setSelectedPassage(passage: Passage | undefined): void {
  selected = passage;
  selectionListeners.forEach((listener) => listener());
}

/** Calls `listener` whenever the selection changes. Returns the function that ends this. */
export function onSelectPassage(listener: () => void): () => void {
  selectionListeners.add(listener);
  return () => selectionListeners.delete(listener);
}

/** Calls `listener` whenever a passage is to be shown. Returns the function that ends this. */
export function onShowPassage(listener: (passage: Passage) => void): () => void {
  showListeners.add(listener);
  return () => showListeners.delete(listener);
}
