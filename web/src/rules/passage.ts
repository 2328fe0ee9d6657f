// A passage of a PDF.

/** `[x, y, width, height]` in fractions of the unrotated page, from its top left corner. */
export type Rectangle = [number, number, number, number];
/** `sha256` identifies the file, and `page` counts from 1. */
export type Passage = {
  sha256: string;
  page: number;
  text: string;
  rectangles: Rectangle[];
  /** Why the text must not go into a number field. */
  numberProblem?: string;
};
