// An analysis's number in the paper, such as 1.2. Pure.
import type { Analysis } from './definition';

/** A title that was made from the analysis's name, without the number that an import put at its start. */
export const withoutNumber = ({ number, nameHasNumber }: Analysis, title: string) =>
  nameHasNumber && title.startsWith(`${number} `) ? title.slice(`${number} `.length) : title;

/** What the editor shows of a name. Only the stored one can hold the number: any other is the person's own text. */
export const editedName = (name: string, base?: Analysis) =>
  name === base?.definition.name ? withoutNumber(base, name) : name;

/** What to send for a typed name. After an imported number, the daemon takes none of it for a number. */
export const sentName = (typed: string, { number, nameHasNumber }: Analysis) =>
  nameHasNumber && typed.trim() ? `${number} ${typed.trim()}` : typed;

/** 1.2 comes before 1.10. Analyses without a number come last, in their given order. */
export const inNumberOrder = (analyses: Analysis[]) =>
  [...analyses].sort(({ number: a }, { number: b }) =>
    a && b ? a.localeCompare(b, 'en', { numeric: true }) : Number(!a) - Number(!b),
  );
