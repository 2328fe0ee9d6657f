import type { TermMatch } from '../rules/terms';

/** One of the project's terms, or a hit of a search. */
export type Mark = Omit<TermMatch, 'kind'> & { kind: TermMatch['kind'] | 'hit' };
export type Matcher = (text: string) => Mark[];

/** The text with its terms marked. The two kinds differ in sign and underline as well as in colour. */
export function Highlighted({ text, matcher }: { text: string; matcher?: Matcher }) {
  const matches = matcher?.(text) ?? [];
  return (
    <>
      {matches.flatMap(({ start, end, kind }, index) => [
        text.slice(matches[index - 1]?.end ?? 0, start),
        <mark class={`term ${kind}`}>{text.slice(start, end)}</mark>,
      ])}
      {text.slice(matches.at(-1)?.end ?? 0)}
    </>
  );
}
