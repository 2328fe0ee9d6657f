// When two spellings are the same. The daemon has these rules too; tests/fixtures/text.json holds the cases of both.

/** Unicode case folding, in which ß is ss and ς is σ, but ı is not i. */
const foldCase = (text: string): string =>
  text.toLowerCase().replace(/[^\p{ASCII}ı]/gu, (letter) => letter.toUpperCase().toLowerCase());

/** The name of an outcome, arm or time point, as a comparison matches it. */
export const foldName = (name: string): string =>
  foldCase(name.replace(/^[ \t-\r]+|[ \t-\r]+$/g, '').normalize('NFD')).normalize();

const GREEK =
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho sigma sigma tau upsilon phi chi psi omega'.split(
    ' ',
  );
const LATIN: Record<string, string> = { æ: 'ae', ð: 'd', ø: 'o', þ: 'th', đ: 'd', ħ: 'h', ı: 'i', ł: 'l', œ: 'oe' };

/** A word as the search finds it. Wildcards stay. */
export const foldWord = (word: string): string =>
  foldCase(word.normalize('NFKD'))
    .replace(/[^\p{L}\p{N}*]/gu, '')
    .replace(/\P{ASCII}/gu, (letter) => LATIN[letter] ?? GREEK[letter.charCodeAt(0) - 'α'.charCodeAt(0)] ?? letter);
