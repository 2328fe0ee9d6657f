// Databases leave formatting tags in abstracts, and earlier releases stored them in titles too.

/** Only known names count: `a<b and c>d` is text. */
const TAG =
  /<\/?(?:[ibp]|em|strong|italic|bold|su[bp]|inf|scp?|span|h\d|(?:jats|mml):[\w-]+)(?: +[\w:-]+="[^"<>]*")* *\/?>/gi;

const strip = (text: string): string =>
  text
    .replace(/(\d)<sup>(?=[^<]*\d)/gi, '$1^')
    .replace(/<br *\/?>|<\/(?:p|h\d|jats:p|jats:title)>/gi, '\n')
    .replace(TAG, '');

/** The result is text, and must never be used as HTML. */
export const withoutMarkup = (text: string): string => strip(text).trim();

/** Where an offset of the text lies in `withoutMarkup(text)`. */
export const offsetWithoutMarkup = (text: string, offset: number): number =>
  strip(text.slice(0, offset)).trimStart().length;
