import type { Schemas } from './caller.js';
import { read } from './merging.js';
import type { Review } from './review.js';

/** One paper. With another spelling of the journal an import adds it again, and a search merges it. */
export const paperIn = (journal: string) =>
  `title,authors,year,volume,pages,journal\nEarly walking after hip surgery,Okafor N,2015,4,10-19,${journal}\n`;

export const unsearchedFinding = async (review: Review): Promise<Schemas['ReviewFinding'] | undefined> =>
  (await read(review, 'checks')).findings.find(
    ({ kind }: Schemas['ReviewFinding']) => kind === 'duplicatesNotSearched',
  );
