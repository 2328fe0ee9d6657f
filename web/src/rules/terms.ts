// Finds include and exclude terms in a text. Pure: it knows nothing of how the text is shown.
import { foldWord } from './folding';

export type TermKind = 'include' | 'exclude';
export type Terms = Record<TermKind, string[]>;
/** Offsets into the text, as for `slice`. */
export type TermMatch = { start: number; end: number; kind: TermKind };

type Word = { start: number; end: number; folded: string; followsPause: boolean };

// As in the search, each Chinese, Japanese, Korean or Thai character is a word.
const UNSPACED = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Hangul}\p{sc=Thai}]`;
const INVISIBLE = String.raw`(?:\xad[\r\n]+|[\p{M}\p{Cf}])*`;
function wordPattern(extra: string): RegExp {
  const letter = String.raw`[\p{L}\p{N}${extra}]${INVISIBLE}`;
  return new RegExp(`(?=${UNSPACED})${letter}|(?:(?!${UNSPACED})${letter})+`, 'gu');
}
const TEXT_WORD = wordPattern('');
const TERM_WORD = wordPattern('*');

export function wordsOf(text: string, pattern = TEXT_WORD): Word[] {
  let end = 0;
  return Array.from(text.matchAll(pattern), ({ 0: word, index: start = 0 }) => {
    const followsPause = /[.,;:!?]\s|[。、，]/.test(text.slice(end, start));
    end = start + word.length;
    return { start, end, folded: foldWord(word), followsPause };
  });
}

/** `parts` are the pieces of a term's word around its wildcards. */
function fits(word: string, parts: string[]): boolean {
  if (parts.length === 1) return word === parts[0];
  if (!word.startsWith(parts[0]!)) return false;
  let at = parts[0]!.length;
  for (const part of parts.slice(1, -1)) {
    const found = word.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return word.slice(at).endsWith(parts.at(-1)!);
}

/**
 * A function that returns a text's matches, in order and without overlaps.
 *
 * Terms match whole words, ignoring case, accents, hyphens and line breaks. `*` stands for any letters within a word.
 * A phrase does not match across a comma or a full stop that it lacks. Of terms that start at the same word the
 * longest wins, and then the exclude term.
 */
export function termMatcher(terms: Terms): (text: string) => TermMatch[] {
  const phrases = (['exclude', 'include'] as const)
    .flatMap((kind) => terms[kind].map((term) => ({ kind, words: wordsOf(term, TERM_WORD) })))
    .filter(({ words }) => words.some(({ folded }) => /[^*]/.test(folded)))
    .map(({ kind, words }) => ({ kind, words: words.map((word) => ({ ...word, parts: word.folded.split('*') })) }))
    .sort((a, b) => b.words.length - a.words.length);

  return (text) => {
    const words = wordsOf(text);
    const matches: TermMatch[] = [];
    for (let at = 0; at < words.length; at++) {
      const phrase = phrases.find((candidate) =>
        candidate.words.every(({ parts, followsPause }, offset) => {
          const word = words[at + offset];
          return word && fits(word.folded, parts) && (offset === 0 || followsPause || !word.followsPause);
        }),
      );
      if (!phrase) continue;
      const { start } = words[at]!;
      at += phrase.words.length - 1;
      matches.push({ start, end: words[at]!.end, kind: phrase.kind });
    }
    return matches;
  };
}

/** The terms of a list that was typed or pasted: one on each line, or separated by commas or semicolons. */
export const parseTerms = (text: string): string[] => [
  ...new Set(
    text
      .split(/[\n;]|,(?!\d)/)
      .map((term) => term.trim())
      .filter(Boolean),
  ),
];
