import { withoutMarkup } from './markup';

export const count = (n: number, singular: string, plural = `${singular}s`): string =>
  `${n.toLocaleString('en')} ${n === 1 ? singular : plural}`;

export const dateTime = (instant: string): string =>
  new Date(instant).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });

/** `needsUpdating` as "Needs updating". */
export const words = (name: string): string =>
  name.charAt(0).toUpperCase() + name.slice(1).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

export function titleOf(study: { title?: string | null; retracted?: boolean; retraction?: string | null }): string {
  const title = withoutMarkup(study.title ?? '') || 'Untitled study';
  return (study.retracted || study.retraction) && !/^\[?RETRACTED/.test(title) ? `[Retracted] ${title}` : title;
}

export const toggled = <T>(items: T[], item: T): T[] =>
  items.includes(item) ? items.filter((other) => other !== item) : [...items, item];

/** "Morwick 2022", from authors such as "Morwick, A.; Tarn, B." or "Morwick AB, Tarn B". Empty if neither is known. */
export function authorYear({ authors, year }: { authors?: string | null; year?: number | null }): string {
  const surname = authors
    ?.split(/[;,]/)[0]!
    .trim()
    .replace(/(\s+(\p{Lu}\.?){1,3})+$/u, '');
  return [surname, year].filter(Boolean).join(' ');
}
