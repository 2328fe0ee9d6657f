// Tools that rate bias make the overall judgement at least as severe as that of any domain. Checklists do not. Pure.
import { countsAs, type Judgement } from './appraisal';
import type { Answer, FormTree, Option, Path, Question } from './tree';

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

const followsDomains = ({ toolId }: Question, questions: Question[]) =>
  !questions.some((each) => each.toolId === toolId && each.tool && each.tool.rates !== 'bias');
const isDomainOf = (overall: Question, { measures, toolId }: Question) =>
  measures === 'biasDomain' && toolId === overall.toolId;

export function biasWarning(overall: Judged, beside: Judged[], questions: Question[]): string | undefined {
  if (!followsDomains(overall.question, questions)) return undefined;
  const [worst] = beside
    .filter((other) => isDomainOf(overall.question, other.question) && severityOf(other) > severityOf(overall))
    .sort((a, b) => severityOf(b) - severityOf(a));
  return worst && `This is milder than “${optionOf(worst)?.label}” for “${worst.question.label}”.`;
}

/** The domains that are asked beside an overall judgement. */
const domainsAt = (tree: FormTree, overall: Question, path?: Path) =>
  [...tree.questions.values()]
    .filter((question) => isDomainOf(overall, question) && tree.asks({ question: question.id, path }))
    .map((question) => ({ question, answer: tree.answerAt({ question: question.id, path }) }));

const isJudged = (domain: Partial<Judged>): domain is Judged => domain.answer !== undefined;

/** The overall judgements that are milder than one of their domains. */
export const mildOveralls = (tree: FormTree): { answer: Answer; warning: string }[] =>
  tree.answers.flatMap((answer) => {
    const question = tree.questions.get(answer.question);
    if (question?.measures !== 'biasOverall' || !tree.asks(answer)) return [];
    const domains = domainsAt(tree, question, answer.path ?? []).filter(isJudged);
    const warning = biasWarning({ question, answer }, domains, [...tree.questions.values()]);
    return warning ? { answer, warning } : [];
  });

/**
 * The option that means the same as the worst domain, once all are judged. A low risk needs every domain to be low.
 * A domain without information may be worse than a moderate one, so it comes before that.
 * A scale with "Some concerns" has no such overall judgement.
 */
export function proposedOverall(tree: FormTree, overall: Question, path?: Path): Option | undefined {
  const domains = domainsAt(tree, overall, path);
  if (!followsDomains(overall, [...tree.questions.values()]) || !domains.every(isJudged)) return undefined;
  const severity = Math.max(...domains.map(severityOf).filter((each) => !Number.isNaN(each)));
  if (severity === SEVERITY.low && domains.some((domain) => severityOf(domain) !== severity)) return undefined;
  const worst = domains.filter((domain) => severityOf(domain) === severity).map((domain) => countsAs(optionOf(domain)));
  const meaning = worst.includes('noInformation') ? 'noInformation' : worst[0];
  const optionFor = (wanted?: Judgement) => wanted && overall.options?.find((option) => countsAs(option) === wanted);
  return meaning === 'noInformation' && optionFor('someConcerns') ? undefined : optionFor(meaning);
}

/** Concerns in several domains can add up to a high risk, which only a person can judge. */
export const hasSeveralConcerns = (tree: FormTree, overall: Question, path?: Path): boolean =>
  domainsAt(tree, overall, path).filter((domain) => isJudged(domain) && countsAs(optionOf(domain)) === 'someConcerns')
    .length > 1;
