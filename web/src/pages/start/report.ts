// What the preview of a file says, in the words of the page.
import type { Schemas } from '@evidenced/client';
import { count } from '../../rules/format';

export type Report = Schemas['ProjectImportReport'];
/** What a project keeps of it. */
export type Details = Schemas['ImportDetails'];
export type Question = Report['questions'][number];
export type Analysis = Report['analyses'][number];
export type Total = Analysis['totals'][number];
export type Plot = NonNullable<Report['plots']>[number];
export type Difference = NonNullable<Report['differences']>[number];
/** By question id. */
export type Answers = Record<string, string>;
export type OnAnswer = (answers: Answers) => void;

export const answerList = (answers: Answers) =>
  Object.entries(answers).map(([id, value]) => ({ id, value: value.trim() }));

/** What a control shows. The reading of a doubt is not an answer. */
export const answerOf = (question: Question, answers: Answers): string | undefined =>
  answers[question.id] ?? (question.doubt ? undefined : question.answer);

export const labelOf = ({ options }: Question, value: string): string =>
  options.find((option) => option.value === value)?.label ?? value;

export const isAboutOneArm = ({ id, topic }: Question): boolean => topic === 'arm' && id.includes(':');

/** Arms have their own card. A column is asked about in its table, unless it is or was open. */
export function generalQuestions({ questions, tables }: Report, asked: Set<string>): Question[] {
  const inTables = new Set(tables.flatMap(({ columns }) => columns.map(({ questionId }) => questionId)));
  return questions
    .filter((question) => !isAboutOneArm(question) && (asked.has(question.id) || !inTables.has(question.id)))
    .sort((a, b) => Number(asked.has(b.id)) - Number(asked.has(a.id)));
}

/** The answers travel in an address of at most 8,192 bytes, which must keep room for the title and later answers. */
const MOST_ANSWER_BYTES = 6000;

/** The proposals for the unanswered doubts, as many as a request can carry. */
export function proposalsOf({ questions }: Report, answers: Answers): Answers {
  const sizeOf = (given: Answers) => encodeURIComponent(JSON.stringify(answerList(given))).length;
  const proposals: Answers = {};
  let size = sizeOf(answers);
  for (const { id, doubt, proposal } of questions) {
    if (!doubt || !proposal || id in answers) continue;
    size += sizeOf({ [id]: proposal });
    if (size <= MOST_ANSWER_BYTES) proposals[id] = proposal;
  }
  return proposals;
}

export type OutcomePreview = { name: string; plots: (Plot & { title: string })[]; differences: Difference[] };

/** Each outcome with its analyses. One that has none is listed if its rows differ, which may be the cause. */
export function outcomesOf({ analyses, plots = [], differences = [] }: Report): OutcomePreview[] {
  const outcomes = new Map<string, OutcomePreview>();
  function named(name: string): OutcomePreview {
    const key = name.toLowerCase();
    if (!outcomes.has(key)) outcomes.set(key, { name, plots: [], differences: [] });
    return outcomes.get(key)!;
  }
  plots.forEach((plot, at) => named(plot.outcome).plots.push({ ...plot, title: analyses[at]!.name }));
  for (const difference of differences) named(difference.outcome).differences.push(difference);
  return [...outcomes.values()];
}

export function valuesText({ values, otherRowCount }: Difference): string {
  const shown = values.map(({ text, rowCount }) => `${text ?? 'empty'} (${count(rowCount, 'row')})`);
  return [...shown, ...(otherRowCount > 0 ? [`${count(otherRowCount, 'more row')}`] : [])].join(' · ');
}

export function countsOf({ counts }: Pick<Report, 'counts'>): Record<string, number> {
  const all = {
    'Included studies': counts.included,
    Excluded: counts.excluded,
    Awaiting: counts.awaiting,
    Ongoing: counts.ongoing,
    References: counts.references,
    Outcomes: counts.outcomes,
    'Bias ratings': counts.judgements,
    Analyses: counts.analyses,
  };
  return Object.fromEntries(Object.entries(all).filter(([, n]) => n > 0));
}

/** Why no project can be made yet, or what it would lack. */
export function statusOf({ ready, questions, obstacle, doubtCount }: Report): string {
  if (ready)
    return doubtCount
      ? `${count(doubtCount, 'question has', 'questions have')} no answer. The analyses would be marked as unconfirmed.`
      : '';
  const open = questions.filter((question) => question.open && !question.doubt).length;
  return open > 0 ? `Answer ${count(open, 'more question')} above.` : (obstacle ?? 'The file cannot be imported.');
}

export function agreementOf({
  totalsCompared,
  totalsDiffering,
}: Pick<Report, 'totalsCompared' | 'totalsDiffering'>): string {
  if (totalsDiffering > 0)
    return `Totals and subtotals that differ from the file’s: ${totalsDiffering} of ${totalsCompared}.`;
  return totalsCompared === 1
    ? 'The total comes out as in the file.'
    : `All ${totalsCompared} totals and subtotals come out as in the file.`;
}

export function estimateText(total: Total['computed'], digits = 3): string {
  if (!total) return 'None';
  const shown = (decimal: string) =>
    Number(decimal) > 1e100 ? '>10¹⁰⁰' : Number(decimal).toLocaleString('en', { maximumSignificantDigits: digits });
  return `${shown(total.estimate)} (${shown(total.lower)} to ${shown(total.upper)})`.replaceAll('-', '−');
}
