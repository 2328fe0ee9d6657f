// A paper's text as sentences, each with its place and the part of the paper that it is in. Pure.
import type { Span } from './printed/tokens';

/** `front` is the title and the abstract, or all of a paper without known headings. */
export type Part = 'front' | 'background' | 'report' | 'discussion' | 'declarations' | 'references';
/** `page` counts from 1. The span is in that page's stored text, and `text` is on one line, with its words whole. */
export type Sentence = Span & { page: number; part: Part; text: string };

const HEADINGS: [Part, string][] = [
  ['background', 'introduction|background'],
  ['report', '(?:(?:materials?|patients|subjects) and )?methods?(?: and materials)?|results(?: and discussion)?'],
  ['discussion', 'discussion|conclusions?'],
  ['declarations', 'acknowledge?ments?|(?:sources of )?funding|declarations|disclosures?|conflicts? of interests?'],
  ['references', 'references?(?: and notes)?|bibliography|literature cited'],
];
const HEADING_PATTERNS = HEADINGS.map(
  ([part, words]) => [part, new RegExp(String.raw`^(?:\d\.? ?)?(?:${words}):?$`, 'i')] as const,
);

/** A full stop, with any reference numbers after it, before a capital or a digit. */
const SENTENCE_END =
  /(?<!\b(?:al|vs|[Ff]igs?|[Nn]o|Dr|Inc|St|e\.g|i\.e|[A-Z]))[.?!][)”’]?(?:(?<!\d\.)\d[\d,–-]{0,12})?(?=\s+[(“]?[\p{Lu}\d])/gu;
const BROKEN_WORD = /(\p{L}+) ?[-\u00ad\u2010]\n(\p{Ll}+)/gu;
/** A heading is shorter than this, and a line of a column is longer. */
const SHORT_LINE = 36;
/** A table or a flow chart has no full stops, so it is cut between lines. */
const MAX_LENGTH = 600;
/** Headers and footers are among a page's first and last lines. */
const EDGE_LINES = 4;

const spelt = (text: string) =>
  text.replace(/([ﬁﬂ]) (?=\p{Ll})/gu, '$1').replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'));

/** A hyphen at the end of a line stays only between two words that the paper uses, and never joins: "double-blind". */
function wordJoiner(pages: string[]): (text: string) => string {
  const unbroken = spelt(pages.join('\n')).replace(BROKEN_WORD, ' ').toLowerCase();
  const words = new Set(unbroken.match(/\p{L}+/gu));
  const isUsed = (word: string) => words.has(word.toLowerCase());
  return (text) =>
    spelt(text)
      .replace(BROKEN_WORD, (_, head: string, tail: string) =>
        isUsed(head) && isUsed(tail) && !isUsed(head + tail) ? `${head}-${tail}` : head + tail,
      )
      .replace(/\s+/g, ' ')
      // Some fonts store a minus sign as a control character, which must not vanish from a quote.
      .replace(/\p{Cc}/gu, '\ufffd');
}

const partNamed = (line: string) => HEADING_PATTERNS.find(([, pattern]) => pattern.test(line.trim()))?.[0];

/** The offsets at which a passage ends, in order. */
function cutsIn(text: string): number[] {
  const stops = new Set([...text.matchAll(SENTENCE_END)].map(({ 0: end, index }) => index + end.length));
  const cuts = [0];
  for (const { 0: line, index: start } of text.matchAll(/.+/g)) {
    const end = start + line.length;
    const isHeading =
      partNamed(line) ??
      (line.length < SHORT_LINE &&
        !text.slice(cuts.at(-1), start).trim() &&
        /^[\p{Lu}\d].*\p{L}\n\p{Lu}/u.test(text.slice(start, end + 2)));
    if (isHeading || end - cuts.at(-1)! > MAX_LENGTH) cuts.push(start);
    for (let at = start + 1; at <= end; at++) if (stops.has(at) || at - cuts.at(-1)! >= 2 * MAX_LENGTH) cuts.push(at);
    if (isHeading) cuts.push(end);
  }
  return [...cuts, text.length];
}

/** Page numbers differ, and left and right pages may order the same words differently. */
const wordsOf = (line: string) => (line.match(/\p{L}+/gu) ?? []).sort().join(' ');

/** Blanks the running headers and footers: lines at a page's edge that repeat on many pages. Offsets stay. */
function withoutRunningLines(pages: string[]): string[] {
  const lines = pages.map((page) => page.split('\n'));
  const isAtEdge = (at: number, { length }: string[]) => at < EDGE_LINES || at >= length - EDGE_LINES;
  const counts = new Map<string, number>();
  for (const page of lines)
    for (const words of new Set(page.filter((_, at) => isAtEdge(at, page)).map(wordsOf)))
      counts.set(words, (counts.get(words) ?? 0) + 1);
  // Left and right pages may each have their own, and the first page none.
  const least = Math.max(3, Math.floor((pages.length - 1) / 2));
  const isRunning = (words: string) => words !== '' && counts.get(words)! >= least;
  return lines.map((page) =>
    page
      .map((line, at) => (isAtEdge(at, page) && isRunning(wordsOf(line)) ? ' '.repeat(line.length) : line))
      .join('\n'),
  );
}

/** `pages` have a line feed after each line. A sentence over two pages is two sentences, as a quote is on one page. */
export function sentencesOf(pages: string[]): Sentence[] {
  const joined = wordJoiner(pages);
  const sentences: Sentence[] = [];
  let part: Part = 'front';
  for (const [index, stored] of withoutRunningLines(pages).entries()) {
    const cuts = cutsIn(stored);
    for (const [at, end] of cuts.entries()) {
      const piece = stored.slice(cuts[at - 1] ?? 0, end).trimStart();
      const text = joined(piece).trim();
      const named = partNamed(text);
      if (named) part = named;
      else if (text)
        sentences.push({
          page: index + 1,
          start: end - piece.length,
          end: end - piece.length + piece.trimEnd().length,
          part,
          text,
        });
    }
  }
  return sentences;
}
