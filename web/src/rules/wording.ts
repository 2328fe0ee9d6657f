// Whether two texts may be the same answer in other words. Pure.

const SMALL =
  'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen';
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety';
const NUMBER_WORDS = new Map<string, number>([
  ...SMALL.split(' ').map((word, at): [string, number] => [word, at]),
  ...TENS.split(' ').map((word, at): [string, number] => [word, 20 + 10 * at]),
  ...Object.entries({ half: 0.5, once: 1, single: 1, twice: 2, double: 2, triple: 3, hundred: 100, thousand: 1000 }),
]);

/** A number with its sign, or a word. A dash that follows a letter or digit joins a range or a name. */
const TOKEN = /(?:(?<![\p{L}\p{N}])[-−])?(?:(?<![\p{L}\p{N}])\.)?\p{N}+(?:[.,]\p{N}+)*|\p{L}+/gu;
const GROUPED = /^-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/;

function valueOf(token: string): string | undefined {
  if (/^\p{L}/u.test(token)) return NUMBER_WORDS.get(token)?.toString();
  const signed = token.replace('−', '-');
  const value = Number(GROUPED.test(signed) ? signed.replaceAll(',', '') : signed.replace(',', '.'));
  return Number.isNaN(value) ? token : String(value);
}

const numbersIn = (text: string): string =>
  (text.toLowerCase().match(TOKEN) ?? []).flatMap((token) => valueOf(token) ?? []).join(' ');

/** In digits or in English words. The order counts: "10 mg for 5 days" is not "5 mg for 10 days". */
export const haveSameNumbers = (texts: string[]): boolean => new Set(texts.map(numbersIn)).size <= 1;
