// A passage of a PDF.
import type { Excerpt } from './printed/excerpt';

/** `[x, y, width, height]` in fractions of the unrotated page, from its top left corner. */
export type Rectangle = [number, number, number, number];
/** `sha256` identifies the file, and `page` counts from 1. */
export type Passage = {
  sha256: string;
  page: number;
  text: string;
  rectangles: Rectangle[];
  /** Only a passage that was just selected has it. */
  source?: {
    /** The selected characters as the PDF stores them. */
    stored: string;
    read: () => Promise<Excerpt>;
    /** A data URL. */
    picture: () => Promise<string>;
  };
};
