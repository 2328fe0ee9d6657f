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

const severityNamed = (name = '') =>
  SEVERITY.get(
    name
      .toLowerCase()
      .replace(/[ _-]/g, '')
      .replace(/risk(ofbias)?$/, ''),
  );
const optionOf = ({ question, answer }: Judged) => question.options?.find(({ id }) => id === answer.value);

/** By label and then by id, as the exports read a judgement. */
const severityOf = (judged: Judged): number =>
  severityNamed(optionOf(judged)?.label) ?? severityNamed(optionOf(judged)?.id) ?? NaN;

export function biasWarning(overall: Judged, beside: Judged[]): string | undefined {
  const [worst] = beside
    .filter((other) => other.question.measures === 'biasDomain' && severityOf(other) > severityOf(overall))
    .sort((a, b) => severityOf(b) - severityOf(a));
  return worst && `This is milder than “${optionOf(worst)?.label}” for “${worst.question.label}”.`;
}
