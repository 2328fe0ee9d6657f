// RoB 2 and ROBINS-I both make the overall judgement at least as severe as that of any domain.
import type { Answer, Question } from './tree';

type Judged = { question: Question; answer: Answer };

/** "No information" rules out a low overall risk, and is too mild beside a high one. */
const SEVERITY = new Map(
  Object.entries({
    low: 0,
    someconcerns: 1,
    unclear: 1,
    moderate: 1,
    noinformation: 1,
    high: 2,
    serious: 2,
    critical: 3,
  }),
);

const lettersOf = (name: string) =>
  name
    .toLowerCase()
    .replace(/[ _-]/g, '')
    .replace(/risk(ofbias)?$/, '');

/** By label and then by id, as the exports read it (tests/fixtures/text.json). Empty if it is no judgement. */
export const judgementOf = ({ label = '', id = '' } = {}): string =>
  [label, id].map(lettersOf).find((name) => SEVERITY.has(name)) ?? '';

const optionOf = ({ question, answer }: Judged) => question.options?.find(({ id }) => id === answer.value);
const severityOf = (judged: Judged): number => SEVERITY.get(judgementOf(optionOf(judged))) ?? NaN;

export function biasWarning(overall: Judged, beside: Judged[]): string | undefined {
  const [worst] = beside
    .filter((other) => other.question.measures === 'biasDomain' && severityOf(other) > severityOf(overall))
    .sort((a, b) => severityOf(b) - severityOf(a));
  return worst && `This is milder than “${optionOf(worst)?.label}” for “${worst.question.label}”.`;
}
