// Pure.
import type { Schemas } from '@evidenced/client';

type Numbering = Pick<Schemas['Analysis'], 'number' | 'nameHasNumber'>;

/** A title that was made from the analysis's name, with its number once at the start. */
export const withNumber = ({ number, nameHasNumber }: Numbering, title: string) =>
  number && !nameHasNumber ? `${number} ${title}` : title;

/** How a list or a sentence names an analysis. */
export const numberedName = (analysis: Schemas['Analysis']) => withNumber(analysis, analysis.definition.name);
