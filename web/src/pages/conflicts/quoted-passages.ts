// The passages that the reviewers quote for a difference.
import { showPassage } from '../../components/viewer/passage';
import { passageOf, type ShownPassage } from '../../rules/quote';
import type { Difference } from './difference-list';
import type { Differences } from './differences';

export type QuotedPassage = ShownPassage & { candidate: string };

/** In the order of the columns. */
export const quotedPassages = ({ groups }: Difference, { candidates }: Differences): QuotedPassage[] =>
  candidates.flatMap((candidate) =>
    groups
      .flatMap(([row]) => row!.values.filter((given) => given.candidate === candidate))
      .flatMap(({ quotes = [] }) => quotes.filter(({ figure }) => !figure))
      .map((quote) => ({ ...passageOf(quote), candidate })),
  );

/** With a list of figures, the viewer leaves the marking to others. */
export function scrollToPassage(passage: ShownPassage): void {
  const unmarked: ShownPassage = { ...passage, figures: [] };
  showPassage(unmarked);
}
