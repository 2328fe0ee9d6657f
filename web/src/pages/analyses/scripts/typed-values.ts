// Values that are typed from another program's output, and the values.csv that stores them. Pure.
import type { Schemas } from '@evidenced/client';

const COLUMNS = [
  'term',
  'measure',
  'estimate',
  'conf.low',
  'conf.high',
  'p.value',
  'studies',
  'participants',
  'interval',
] as const;
const MOST_DIGITS = 8;

export type TypedValue = Record<(typeof COLUMNS)[number], string>;

export const blankValue = (term = ''): TypedValue => ({
  ...(Object.fromEntries(COLUMNS.map((column) => [column, ''])) as TypedValue),
  term,
  interval: '95% CI',
});

const decimalsOf = (number: string) => /\.(\d+)/.exec(number)?.[1]!.length ?? 0;

/** With its numbers as they are printed. A value without a term takes `name`. */
export function typedValue(value: Schemas['RunValue'], name: string): TypedValue {
  // In a result of an earlier release, each number has the decimals that were typed.
  const [lowerText = '', upperText = ''] = value.limitsText?.split(' to ') ?? [];
  const printed = (number: string | undefined, text: string) =>
    number === undefined ? '' : Number(number).toFixed(decimalsOf(text));
  return {
    term: value.term || name,
    measure: value.measure ?? '',
    estimate: printed(value.estimate, value.estimateText),
    'conf.low': printed(value.lower, lowerText),
    'conf.high': printed(value.upper, upperText),
    'p.value': value.p ?? '',
    studies: `${value.studies ?? ''}`,
    participants: `${value.participants ?? ''}`,
    interval: value.interval,
  };
}

/** Each value is printed with as many decimals as were typed. */
export function valuesCsv(values: TypedValue[]): string {
  const digitsOf = (value: TypedValue) =>
    Math.min(MOST_DIGITS, Math.max(...[value.estimate, value['conf.low'], value['conf.high']].map(decimalsOf)));
  const rows = values.map((value) => [...COLUMNS.map((column) => value[column].trim()), `${digitsOf(value)}`]);
  const lineOf = (cells: string[]) => `${cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(',')}\n`;
  return [[...COLUMNS, 'digits'], ...rows].map(lineOf).join('');
}
