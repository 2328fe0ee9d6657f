import type { TermMatch } from '../rules/terms';

/** One of the project's terms, a hit of a search, a heading within an abstract, or a term of an appraisal item. */
export type Mark = Omit<TermMatch, 'kind'> & { kind: TermMatch['kind'] | 'hit' | 'heading' | 'sought' };
export type Matcher = (text: string) => Mark[];

/** The text with its terms marked. The two kinds differ in sign as well as in colour. */
export function Highlighted({ text, matcher }: { text: string; matcher?: Matcher }) {
  const matches = matcher?.(text) ?? [];
  return (
    <>
      {matches.flatMap(({ start, end, kind }, index) => [
        text.slice(matches[index - 1]?.end ?? 0, start),
        kind === 'heading' ? (
          <b>{text.slice(start, end)}</b>
        ) : (
          <mark class={`term ${kind}`}>{text.slice(start, end)}</mark>
        ),
      ])}
      {text.slice(matches.at(-1)?.end ?? 0)}
    </>
  );
}

/** The marks, and those of `others` that overlap none of them, in order. */
export function withFreeMarks(marks: Mark[], others: Mark[]): Mark[] {
  const isFree = (other: Mark) => marks.every(({ start, end }) => end <= other.start || start >= other.end);
  return [...marks, ...others.filter(isFree)].sort((a, b) => a.start - b.start);
}

/** Also marks `passage` wherever a text has it. */
export function withPassage(passage: string | undefined, matcher?: Matcher): Matcher | undefined {
  if (!passage) return matcher;
  return (text) => {
    const start = text.indexOf(passage);
    const marks: Mark[] = start < 0 ? [] : [{ start, end: start + passage.length, kind: 'hit' }];
    return withFreeMarks(marks, matcher?.(text) ?? []);
  };
}
