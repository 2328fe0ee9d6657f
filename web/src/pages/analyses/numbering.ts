// An analysis's number in the paper, such as 1.2. Pure.
import type { Analysis } from './definition';
import { nameText } from './wording';

/** The "1.2 " with which an imported analysis's name begins. Empty for any other, whatever its name. */
export const numberInName = ({ number, nameHasNumber }: Analysis) => (nameHasNumber ? `${number} ` : '');

export const withoutPrefix = (name: string, prefix: string) =>
  name.startsWith(prefix) ? name.slice(prefix.length) : name;

/** As nameText, after the analysis's number if it has one. */
export const numberedName = ({ number, nameHasNumber, definition }: Analysis) =>
  number && !nameHasNumber ? `${number} ${nameText(definition)}` : nameText(definition);

/** 1.2 comes before 1.10. Analyses without a number come last, in their given order. */
export const inNumberOrder = (analyses: Analysis[]) =>
  [...analyses].sort(({ number: a }, { number: b }) =>
    a && b ? a.localeCompare(b, 'en', { numeric: true }) : Number(!a) - Number(!b),
  );
