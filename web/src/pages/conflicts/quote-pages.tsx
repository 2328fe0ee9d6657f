import { groupBy } from '../../rules/tree';
import type { Difference } from './difference-list';
import type { Differences } from './differences';
import { quotedPassages, scrollToPassage } from './quoted-passages';

/** Leads to each page that a difference has quotes from. */
export function QuotePages({ difference, differences }: { difference: Difference; differences: Differences }) {
  const pages = groupBy(quotedPassages(difference, differences), ({ sha256, page }) => `${sha256} ${page}`);
  return (
    <>
      {[...pages].map(([key, [passage]]) => (
        <button key={key} type="button" class="quiet" onClick={() => scrollToPassage(passage!)}>
          Page {passage!.page}
        </button>
      ))}
    </>
  );
}
