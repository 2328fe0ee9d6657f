// Reading a number as papers print it. Text with two possible meanings is never guessed at. Pure.
// The daemon has the same grammar in number.c, and tests/fixtures/numbers.json tests both.

export type NumberKind = 'integer' | 'decimal';

/** `number` has the API's format. `choices` are the meanings of an ambiguous text. */
export type Reading = { number?: string; problem?: string; choices?: string[] };

const MAX_DIGITS = 34;
const MAX_CHARACTERS = 80;

const PLAIN = /^(?=[.,·]?\d)(?<whole>\d*)(?:[.,·](?<fraction>\d+))?(?:e(?<exponent>[-+]?\d{1,3}))?$/i;
const GROUPED =
  /^(?<whole>[1-9]\d{0,2}(?<group>[,. '\u00a0])\d{3}(?:\k<group>\d{3})*)(?:(?!\k<group>)[.,·](?<fraction>\d+))?$/;

const RAISED_DIGITS = '⁰¹²³⁴⁵⁶⁷⁸⁹';
const POWER =
  /^(?<factor>[\d.,·]+)(?<times>[ \u00a0]?[×⋅·*x][ \u00a0]?)10(?:\^(?<plain>[-+]?\d+)|(?<raised>[⁻⁺]?[⁰¹²³⁴-⁹]+))$/i;

/** 2.5×10⁵ as 2.5e5. Any other text is unchanged. */
function withExponent(text: string): string {
  const { factor, times, plain, raised = '' } = POWER.exec(text)?.groups ?? {};
  // 1,500×10³ may have thousands or decimals, and 2·10⁵ may be 2.10 with a footnote mark.
  if (!factor || /^[1-9]\d{0,2},\d{3}$/.test(factor) || (times === '·' && /^\d+$/.test(factor))) return text;
  const lowered = [...raised].map((each) => (each === '⁻' ? '-' : each === '⁺' ? '+' : RAISED_DIGITS.indexOf(each)));
  return `${factor}e${plain ?? lowered.join('')}`;
}

/** One character for each kind of minus sign, fixed space and apostrophe. */
const normalized = (typed: string): string =>
  typed
    .replace(/[−–]/g, '-')
    .replace(/[\u2009\u202f]/g, '\u00a0')
    .replace(/’/g, "'")
    .replace(/^[ \t\r\n\u00a0]+|[ \t\r\n\u00a0]+$/g, '');

/** Without grouping, exponent and leading zeros. */
function plain({ whole = '', fraction = '', exponent = '0' }: Record<string, string | undefined>): string {
  const ungrouped = whole.replace(/\D/g, '');
  const point = ungrouped.length + Number(exponent);
  const digits = (ungrouped + fraction).padEnd(point, '0');
  const number = point > 0 ? `${digits.slice(0, point)}.${digits.slice(point)}` : `0.${'0'.repeat(-point)}${digits}`;
  return number.replace(/^0+(?=\d)|\.$/g, '');
}

const notANumber = (kind: NumberKind): Reading => ({
  problem: kind === 'integer' ? 'Enter a whole number, such as 120.' : 'Enter a number, such as 71.5, without a unit.',
});

function checked(kind: NumberKind, number: string): Reading {
  const tooLong = { problem: 'This has too many digits.' };
  if (kind === 'decimal') return number.replace(/\D/g, '').length > MAX_DIGITS ? tooLong : { number };
  // A data frame with missing values writes its integers as 12.0. Three zeros might be thousands.
  if (!/^-?\d+(\.00?)?$/.test(number)) return notANumber(kind);
  return Number.isSafeInteger(Number(number)) ? { number: String(Number(number)) } : tooLong;
}

/** 1,234 or 1.234, whose mark may separate thousands or decimals. */
function readLoneMark(kind: NumberKind, text: string): Reading {
  const [whole, decimal] = [text.replace(/[.,]/, ''), text.replace(',', '.')];
  if (kind === 'integer')
    return text.includes(',')
      ? { number: whole }
      : { problem: 'Enter a whole number. Is it this one?', choices: [whole] };
  return text.includes('.')
    ? { number: decimal }
    : { problem: 'This can mean two numbers. Which is it?', choices: [whole, decimal] };
}

export function readNumber(kind: NumberKind, typed: string): Reading {
  if (typed.length > MAX_CHARACTERS) return notANumber(kind);
  const text = normalized(typed);
  const sign = text.startsWith('-') ? '-' : '';
  const digits = text.replace(/^[-+][ \u00a0]?/, '');
  if (/[\t\r\n]/.test(digits)) return { problem: 'These are several cells. Enter one number.' };
  if (/^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return readLoneMark(kind, sign + digits);
  const parts = (PLAIN.exec(withExponent(digits)) ?? GROUPED.exec(digits))?.groups;
  if (!parts) return notANumber(kind);
  const reading = checked(kind, sign + plain(parts));
  // `954 412` may be two cells. `12 000` cannot be, and `1 234,5` is the usual notation with a decimal comma.
  if (reading.number && /^\d+ [1-9][^,]*$/.test(digits))
    return { problem: 'This may be several numbers. Is it one?', choices: [reading.number] };
  return reading;
}

/** A hint while typing. The server compares exactly on Complete. */
export function rangeProblem(number: string, min?: string, max?: string): string | undefined {
  if (min && Number(number) < Number(min)) return `Enter at least ${min}.`;
  return max && Number(number) > Number(max) ? `Enter at most ${max}.` : undefined;
}
