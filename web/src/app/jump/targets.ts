// What the jump-to search offers for the typed words. Pure.
import { nameKey } from '../../rules/analysis';
import type { IconName } from '../../ui/icon';

export type Target = { href: string; icon: IconName; name: string; detail?: string; otherNames?: string };

/** What people look for on a page, by its path. */
export const OTHER_NAMES: Record<string, string> = {
  protocol: 'eligibility criteria exclusion reasons outcomes registration',
  forms: 'risk of bias appraisal questions',
  'full-texts': 'PDFs papers',
  analyses: 'forest funnel plots meta-analysis',
  findings: 'GRADE certainty',
  agreement: 'kappa',
  manuscript: 'Word download',
  prisma: 'flow diagram',
  exports: 'download Excel CSV risk of bias',
  team: 'invite members roles',
};

const wordsOf = (text: string) => nameKey(text).normalize('NFD').replace(/\p{M}/gu, '').split(/\s+/);

/** Those that have every word. A name that begins with the text comes first. */
export function matching(targets: Target[], text: string): Target[] {
  const wanted = wordsOf(text);
  const begins = ({ name }: Target) => Number(wordsOf(name).join(' ').startsWith(wanted.join(' ')));
  return targets
    .filter(({ name, detail = '', otherNames = '' }) =>
      wanted.every((word) => wordsOf(`${name} ${detail} ${otherNames}`).join(' ').includes(word)),
    )
    .sort((a, b) => begins(b) - begins(a));
}

type StudyName = { words: string; year?: number };

/** Plots name a study as “Barrett 2006”, but the search knows no years. */
export function studyNameOf(text: string): StudyName {
  const [, words, year] = /^(.+?)(?: et al\.?)?,? \(?((?:19|20)\d\d)[a-z]?\)?$/.exec(text) ?? [];
  return words ? { words, year: Number(year) } : { words: text };
}

/** Those of that year come first, and among them those with that first author. */
export function namedFirst<T extends { authors?: string; year?: number }>(studies: T[], name: StudyName): T[] {
  const rank = ({ authors = '', year }: T) =>
    2 * Number(name.year !== undefined && year === name.year) +
    Number(wordsOf(authors).join(' ').startsWith(wordsOf(name.words).join(' ')));
  return [...studies].sort((a, b) => rank(b) - rank(a));
}
