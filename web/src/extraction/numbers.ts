// Reading a number as papers print it. Text with two possible meanings is never guessed at. Pure.

export type NumberKind = 'integer' | 'decimal';

/** `number` has the API's format. `choices` are the meanings of an ambiguous text. */
export type Reading = { number?: string; problem?: string; choices?: string[] };

const MAX_DIGITS = 34;

/** Each captures the whole part and the fraction. The first that matches applies. */
const NOTATIONS = [
  /^(\d*)(?:[.,·](\d+))?$/,
  /^([1-9]\d{0,2}(?:[\s'’]\d{3})+)(?:[.,·](\d+))?$/,
  /^([1-9]\d{0,2}(?:,\d{3})+)(?:[.·](\d+))?$/,
  /^([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/,
];

export function readNumber(kind: NumberKind, typed: string): Reading {
  const [, signText = '', digits = ''] = /^([-−–+]?)\s*(.*)$/s.exec(typed.trim())!;
  const sign = signText && signText !== '+' ? '-' : '';
  const problem =
    kind === 'integer' ? 'Enter a whole number, such as 120.' : 'Enter a number, such as 71.5, without a unit.';
  if (/^[1-9]\d{0,2},\d{3}$/.test(digits)) {
    const choices = [sign + digits.replace(',', ''), sign + digits.replace(',', '.')];
    return kind === 'integer'
      ? { number: choices[0] }
      : { problem: 'This can mean two numbers. Which is it?', choices };
  }
  const [, grouped, fraction] = NOTATIONS.map((notation) => notation.exec(digits)).find(Boolean) ?? [];
  if (!digits || grouped === undefined || (kind === 'integer' && fraction)) return { problem };
  const whole = grouped.replace(/\D/g, '').replace(/^0+/, '') || '0';
  const fits =
    kind === 'integer' ? Number.isSafeInteger(Number(whole)) : whole.length + (fraction?.length ?? 0) <= MAX_DIGITS;
  return fits ? { number: sign + whole + (fraction ? `.${fraction}` : '') } : { problem: 'This has too many digits.' };
}

/** A hint while typing. The server compares exactly on Complete. */
export function rangeProblem(number: string, min?: string, max?: string): string | undefined {
  if (min && Number(number) < Number(min)) return `Enter at least ${min}.`;
  return max && Number(number) > Number(max) ? `Enter at most ${max}.` : undefined;
}
