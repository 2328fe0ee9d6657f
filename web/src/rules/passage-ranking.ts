// The sentences of a paper that best fit an appraisal item's terms. Pure.
//
// A sentence scores once for each term that it has. A term that few sentences have counts more, and so does a phrase.
// The score is then weighed by where the sentence is: methods and results say what was done, while the introduction
// and the discussion are often about other studies. References never count.
import type { Span } from './printed/tokens';
import type { Part, Sentence } from './sentences';
import { termMatcher } from './terms';

/** `hits` are in the sentence's text, in order. */
export type RankedPassage = { sentence: Sentence; hits: Span[] };

const WEIGHTS: Record<Part, number> = {
  report: 1,
  declarations: 0.8,
  front: 0.7,
  discussion: 0.5,
  background: 0.4,
  references: 0,
};
const PHRASE_WEIGHT = 1.5;
/** Fewer words are a heading or a label. */
const MIN_WORDS = 5;
/** A longer sentence has more terms by chance. */
const USUAL_LENGTH = 250;
/** Such as "2019;366:l4898" or "(2011) Title", for a list whose heading was not found. */
const REFERENCE = /\b(?:19|20)\d\d ?; ?\d+ ?(?:\(\w+\))? ?:|\bdoi\b/i;

export const findTerms = (terms: string[]): ((text: string) => Span[]) => termMatcher({ include: terms, exclude: [] });

const isProse = ({ part, text }: Sentence) =>
  WEIGHTS[part] > 0 && text.split(' ').length >= MIN_WORDS && !REFERENCE.test(text);

/** The best first. Of equal ones, the earlier. A sentence that the paper repeats is listed once. */
export function rankPassages(sentences: Sentence[], terms: string[]): RankedPassage[] {
  const findAll = findTerms(terms);
  const finders = terms.map((term) => findTerms([term]));
  const termOf = (words: string) =>
    finders.findIndex((find) => find(words).some(({ start, end }) => end - start === words.length));
  const prose = sentences.filter(isProse);
  const found = prose.flatMap((sentence) => {
    const hits = findAll(sentence.text);
    const matched = new Set(hits.map(({ start, end }) => termOf(sentence.text.slice(start, end))));
    return hits.length > 0 ? { sentence, hits, matched } : [];
  });
  const values = terms.map((term, at) => {
    const rarity = Math.log(1 + prose.length / found.filter(({ matched }) => matched.has(at)).length);
    return /[-\s]/.test(term) ? PHRASE_WEIGHT * rarity : rarity;
  });
  const scoreOf = ({ sentence: { part, text }, matched }: (typeof found)[number]) =>
    ([...matched].reduce((sum, at) => sum + (values[at] ?? 0), 0) * WEIGHTS[part]) /
    Math.sqrt(Math.max(1, text.length / USUAL_LENGTH));
  const listed = new Set<string>();
  return found
    .sort((a, b) => scoreOf(b) - scoreOf(a))
    .filter(({ sentence }) => !listed.has(sentence.text) && listed.add(sentence.text))
    .map(({ sentence, hits }) => ({ sentence, hits }));
}

/** In characters before the first hit. */
const LEAD = 28;

/** The sentence from shortly before its first hit, for a list that has room for one line. */
export function previewOf({ sentence: { text }, hits: [first] }: RankedPassage): string {
  const space = first!.start > LEAD ? text.indexOf(' ', first!.start - LEAD) : -1;
  return space < 0 || space >= first!.start ? text : `…${text.slice(space)}`;
}
