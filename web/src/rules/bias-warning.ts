// Tools that rate bias make the overall judgement at least as severe as that of any domain. Checklists do not.
import { countsAs, type Judgement } from './appraisal';
import type { Answer, Question } from './tree';

type Judged = { question: Question; answer: Answer };

/** "No information" rules out a low overall risk, and is too mild beside a high one. */
const SEVERITY: Record<Judgement, number> = {
  low: 0,
  someConcerns: 1,
  unclear: 1,
  moderate: 1,
  noInformation: 1,
  high: 2,
  serious: 2,
  critical: 3,
  notApplicable: NaN,
};

const optionOf = ({ question, answer }: Judged) => question.options?.find(({ id }) => id === answer.value);
const severityOf = (judged: Judged): number => SEVERITY[countsAs(optionOf(judged)) ?? 'notApplicable'];

export function biasWarning(overall: Judged, beside: Judged[], questions: Question[]): string | undefined {
  const { toolId } = overall.question;
  if (questions.some((each) => each.toolId === toolId && each.tool && each.tool.rates !== 'bias')) return undefined;
  const [worst] = beside
    .filter(({ question }) => question.measures === 'biasDomain' && question.toolId === toolId)
    .filter((other) => severityOf(other) > severityOf(overall))
    .sort((a, b) => severityOf(b) - severityOf(a));
  return worst && `This is milder than “${optionOf(worst)?.label}” for “${worst.question.label}”.`;
}
