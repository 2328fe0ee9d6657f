// Databases leave formatting tags in abstracts, and earlier releases stored them in titles too.
// Imports strip titles by the same rule; tests/fixtures/text.json holds the cases of both.

/** Only known names count: `a<b and c>d` is text. */
const TAG =
  /<\/?(?:[ibp]|em|strong|italic|bold|su[bp]|inf|scp?|span|h[1-6]|(?:jats|mml):[\w-]+)(?: (?=[^<>]*=")[^<>]*|[ /]*)>/gi;

const strip = (text: string): string =>
  text
    .replace(/(\d)<sup>(?=[^<]*\d)/gi, '$1^')
    .replace(/<br(?: (?=[^<>]*=")[^<>]*|[ /]*)>|<\/(?:p|h[1-6]|jats:p|jats:title)>/gi, '\n')
    .replace(TAG, '');

/** The result is text, and must never be used as HTML. */
export const withoutMarkup = (text: string): string => strip(text).trim();

/** Where an offset of the text lies in `withoutMarkup(text)`. */
export const offsetWithoutMarkup = (text: string, offset: number): number =>
  strip(text.slice(0, offset)).trimStart().length;
