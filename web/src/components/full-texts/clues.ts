// What a PDF's first pages say about its study, and which study they establish. Pure.
import type { Schemas } from '@evidenced/client';
import { withoutMarkup } from '../../rules/markup';

/** `title` is from the metadata. `size` is the height of the letters. */
export type FirstPages = { title?: string; pages: { text: string; size: number }[][] };
/** `opening` is the top of the first page, where a paper has its own title and not yet those that it cites. */
export type Clues = { dois: string[]; titles: string[]; opening: string; texts: string[] };

const MAX_DOIS = 8;
const MAX_DOI_LENGTH = 100;
const HEADINGS_PER_PAGE = 2;
const TITLE_LENGTH = { min: 8, max: 400 };
const OPENING_LENGTH = 600;
const MIN_CONFIRMING_LENGTH = 20;
/** A scan may carry a library's stamp, which is shorter. */
const MIN_PAGE_LETTERS = 300;

/** A DOI at the end of a line may continue on the next, so it gives two candidates. */
function doisIn(text: string): string[] {
  return [...text.matchAll(/10\.\d{4,9}\/(?=(\S*)(?: *\n *(\S+))?)/g)]
    .flatMap(([prefix, suffix = '', nextLine = '']) => [prefix + suffix, prefix + suffix + nextLine])
    .map((doi) => doi.replace(/[.,;:)\]]+$/, ''))
    .filter((doi) => !doi.endsWith('/') && doi.length <= MAX_DOI_LENGTH);
}

/** The passages in the largest letters. The very largest may be the journal's name. */
function headingsOf(page: FirstPages['pages'][number]): string[] {
  const runs: typeof page = [];
  for (const { text, size } of page) {
    const run = runs.at(-1);
    if (run && (!text.trim() || Math.abs(size - run.size) < 0.5)) run.text += text;
    else runs.push({ text, size });
  }
  return runs
    .filter(({ text }) => text.trim().length >= TITLE_LENGTH.min)
    .sort((a, b) => b.size - a.size)
    .slice(0, HEADINGS_PER_PAGE)
    .map(({ text }) => text);
}

export function cluesOf({ title = '', pages }: FirstPages): Clues {
  const texts = pages.map((page) => page.map(({ text }) => text).join(''));
  const titles = [title, ...pages.flatMap(headingsOf)]
    .map((text) => text.replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ').trim())
    .filter(({ length }) => length >= TITLE_LENGTH.min && length <= TITLE_LENGTH.max);
  return {
    dois: [...new Set(texts.flatMap(doisIn))].filter((doi) => /^[ -~]+$/.test(doi)).slice(0, MAX_DOIS),
    titles: [...new Set(titles)],
    opening: texts[0]?.slice(0, OPENING_LENGTH) ?? '',
    texts,
  };
}

/** The same for British and American spelling. */
const keyOf = (text: string) =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/z|[ao]e|our|ll/g, (letters) => ({ z: 's', our: 'or', ll: 'l' })[letters] ?? 'e');

export type Candidate = Schemas['FileCandidate'];
type Reference = Pick<Candidate, 'id' | 'title'> & { doi?: string | null };

const titleKeyOf = ({ title }: Reference) => keyOf(withoutMarkup(title ?? ''));

function hasTitle(text: string, study: Reference): boolean {
  const key = titleKeyOf(study);
  return key.length >= MIN_CONFIRMING_LENGTH && keyOf(text).includes(key);
}

/**
 * `byDoi` and `byTitle` are the studies that have one of the clues. There is a `match` only if one study has both, or
 * has the title while no DOI points elsewhere. A DOI alone may be that of a cited paper, so it only suggests a study.
 */
export function weigh(clues: Clues, byDoi: Candidate[], byTitle: Candidate[]) {
  const candidates = [...new Map([...byTitle, ...byDoi].map((study) => [study.id, study])).values()];
  const isIn = (studies: Candidate[], study: Candidate) => studies.some(({ id }) => id === study.id);
  const both = candidates.filter(
    (study) => isIn(byDoi, study) && (byTitle.length > 0 ? isIn(byTitle, study) : hasTitle(clues.opening, study)),
  );
  if (both.length === 1) return { candidates, match: both[0], matchedBy: 'doi' as const };
  if (candidates.length === 1 && byTitle.length > 0)
    return { candidates, match: candidates[0], matchedBy: 'title' as const };
  return { candidates };
}

export type Weighed = ReturnType<typeof weigh>;

/**
 * A paper prints its own DOI before any that it cites. So another one marks a correction, a letter or a protocol, even
 * if that quotes the study's title. A heading that is exactly the title outweighs it, since some templates print a
 * wrong DOI.
 */
function otherDoiOf({ dois: [own], texts: [page = ''], titles }: Clues, study: Reference): string | undefined {
  if (!own || !study.doi || titles.some((title) => keyOf(title) === titleKeyOf(study))) return undefined;
  const start = page.indexOf(own.slice(0, own.indexOf('/')));
  return start < 0 || keyOf(page.slice(start)).startsWith(keyOf(study.doi)) ? undefined : own;
}

/** False if the paper opens with the study's title, and if there is nothing to compare: a scan, or a bare label. */
export function needsWeighing(clues: Clues, study: Reference): boolean {
  const isScan = clues.texts.every((text) => keyOf(text).length < MIN_PAGE_LETTERS);
  const isLabel = !study.doi && titleKeyOf(study).length < MIN_CONFIRMING_LENGTH;
  const opensWithTitle = [clues.opening, ...clues.titles].some((text) => hasTitle(text, study));
  return !isScan && !isLabel && (!opensWithTitle || otherDoiOf(clues, study) !== undefined);
}

/** `isMentioned`: the first pages have the study's title or DOI, perhaps as a citation. `other` is the study that they establish. */
export type Doubt = { isMentioned: boolean; other?: Candidate; otherDoi?: string };

/** Why the paper may not be this study's, if it `needsWeighing`. */
export function doubtOf(clues: Clues, study: Reference, { candidates, match }: Weighed): Doubt | undefined {
  const isMentioned = candidates.some(({ id }) => id === study.id) || clues.texts.some((text) => hasTitle(text, study));
  const other = match?.id === study.id ? undefined : match;
  if (other || !isMentioned) return { isMentioned, other };
  const otherDoi = otherDoiOf(clues, study);
  return otherDoi ? { isMentioned, otherDoi } : undefined;
}
