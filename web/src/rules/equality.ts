// When two answers agree, as in the daemon's domain/reconciliation/equality.h. tests/fixtures/equality.json tests both.
import type { Question, Value } from './tree';

/** On the text, because decimals can have more digits than a double. */
const shortest = (decimal: string): string =>
  decimal
    .replace(/(\.\d*?)0+$/, '$1')
    .replace(/\.$/, '')
    .replace(/^(-?)0+(?=\d)/, '$1')
    .replace(/^-0$/, '0');

function canonical(question: Question | undefined, value: Value | undefined): unknown {
  if (typeof value === 'string' && question?.kind === 'decimal') return shortest(value);
  if (!Array.isArray(value)) return value;
  const items = value.map((item) =>
    typeof item === 'string' ? item : [item.time, item.average, item.error ?? ''].map(shortest).join(' '),
  );
  return question?.kind === 'series' ? items : items.sort();
}

/** 1.5 and 1.50 agree as numbers, but not as texts. Undefined is no answer. */
export const valuesAgree = (question: Question | undefined, a: Value | undefined, b: Value | undefined): boolean =>
  JSON.stringify(canonical(question, a)) === JSON.stringify(canonical(question, b));
