// The link between the page's viewer and the form that reads figures from it.
import { useSyncExternalStore } from 'preact/compat';
import type { PdfView } from './pdf-view';

/** The readers of tables and figures draw their buttons and panels into the slots. */
export type OpenPdf = {
  view: PdfView;
  sha256: string;
  tableSlot: HTMLElement;
  figureSlot: HTMLElement;
  panelSlot: HTMLElement;
};
/** `unreadable` is the SHA-256 of the chosen file, if that could not be opened. */
type State = { pdf?: OpenPdf; unreadable?: string; isReadingFigure?: boolean };

let state: State = {};
const listeners = new Set<() => void>();

function set(next: State): void {
  state = next;
  listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Also called whenever the view has changed. Another file ends the reading. */
export const setOpenPdf = (pdf: OpenPdf | undefined, unreadable?: string): void =>
  set({ pdf, unreadable, isReadingFigure: state.isReadingFigure && pdf?.view === state.pdf?.view });
export const setReadingFigure = (isReadingFigure: boolean): void => set({ ...state, isReadingFigure });
export const useOpenPdf = (): State => useSyncExternalStore(subscribe, () => state);
