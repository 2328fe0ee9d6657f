// The words by which a paper says what its numbers are. Pure.

const COUNT = String.raw`\b(?:n|nos?\.?|numbers?|counts?|events?|cases|frequenc\w+)`;
const RATIOS = {
  HR: /\ba?HRs?\b|\b[Hh]azard [Rr]atio/,
  OR: /\ba?ORs?\b|\b[Oo]dds [Rr]atio/,
  RR: /\ba?RRs?\b|\b[Rr]isk [Rr]atio|[Rr]elative [Rr]isk/,
  IRR: /\ba?IRRs?\b|\b[Rr]ate [Rr]atio/,
};
const TERMS = {
  sd: /(?<!\p{L})(?:SDs?\b|S\.D\b|standard deviation|st(?:d\.? ?)?dev)/iu,
  se: /(?<!\p{L}|per )(?:SEM?s?\b|S\.E\b|standard error|std\.? ?err)/iu,
  margin: /[±\ufffd] ?(?:\d\d ?% ?)?(?:CI\b|confidence)/i,
  ci: /(?<!\p{L})(?:Cr?Is?\b|C\.I\.|confidence (?:int|lim)|credible int)/iu,
  iqr: /\bIQRs?\b|quartile|\bQ1\W{1,3}Q3|25(?:th|%)?\W{1,3}(?:to |and |P)?75(?:th|%|\))/i,
  range:
    /(?<!(?:quartile|IQ|normal|reference|scores?) )\branges?\b(?! (?:of|from))|\bmin(?:imum)?\W{1,3}(?:to |and )?max/i,
  percent: new RegExp(String.raw`${COUNT}(?: of \w+)?,? ?[(\[](?:%|percent)`, 'i'),
  count: new RegExp(String.raw`(?:%|percent\w*),? ?[(\[]${COUNT}[)\]]`, 'i'),
  total: new RegExp(String.raw`${COUNT}[\w ]{0,25}/ ?(?:n\b|no\.|total|number|patients|participants)`, 'i'),
  mean: /\b(?:means?|average)\b/i,
  median: /\b(?:medians?|Mdn)\b/i,
  ratio: new RegExp(
    Object.values(RATIOS)
      .map(({ source }) => source)
      .join('|'),
  ),
};

export type Term = keyof typeof TERMS;

/** On one line, without hyphenation and ligatures. */
const flowed = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/(?<=\p{Ll})[-\u2010]\n(?=\p{Ll})/gu, '')
    .replace(/\s+/g, ' ');

const PERSON_TIME =
  /(?:\/|\bper\b|\bover\b) ?(?:total |(?:no\.?|number) of )?(?:(?:person|patient|participant|subject|wom[ae]n|child|animal)s?[-\u2010– ]{0,2}(?:years?|y(?:rs?)?|months?|weeks?|days?|time)\b|P-?Y(?:s|RS?|AR)?\b|(?:years?|days?|time) (?:at risk|of (?:follow|observation|exposure)))/i;

/** Whether a denominator is a time at risk. That of the rate “per 100 person-years” is not printed. */
export const namesPersonTime = (text: string): boolean => PERSON_TIME.test(flowed(text));

/** As the ids of a form's types of estimate. */
export const ratiosIn = (text: string): string[] =>
  Object.entries(RATIOS).flatMap(([id, pattern]) => (pattern.test(flowed(text)) ? id : []));

export function termsIn(text: string): Term[] {
  const line = flowed(text);
  return (Object.keys(TERMS) as Term[]).filter((term) => TERMS[term].test(line));
}

/**
 * What a paper says that it reports with its means and medians. SD and SE are also authors' initials, so a term counts
 * only near one of those words. Any other clear mention is enough to leave doubt between the two.
 */
export function conventionsOf(text: string): Term[] {
  const line = flowed(text);
  const termsOf = (pattern: RegExp) => termsIn((line.match(pattern) ?? []).join('; '));
  const stated = termsOf(/\b(?:mean|median|average)s?\b(?:(?!\. ).){0,45}\w*|standard errors? of/gi);
  const mentioned = termsOf(/standard (?:error|deviation)s?\b(?! of \d)|[±([] ?S\.?[DE]\.?M?\b|\bSEM\b|\bIQR\b/gi);
  const rivals: Term[][] = [
    ['sd', 'se', 'margin'],
    ['iqr', 'range'],
  ];
  return rivals
    .filter((terms) => terms.some((term) => stated.includes(term)))
    .flatMap((terms) => terms.filter((term) => stated.includes(term) || mentioned.includes(term)));
}
