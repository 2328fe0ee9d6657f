// What the preview of a file says, in the words of the page.
import type { Schemas } from '@evidenced/client';
import { count } from '../../rules/format';

export type Report = Schemas['ProjectImportReport'];
export type Question = Report['questions'][number];
export type Analysis = Report['analyses'][number];
export type Total = Analysis['totals'][number];
/** By question id. */
export type Answers = Record<string, string>;
export type OnAnswer = (answers: Answers) => void;

export const answerList = (answers: Answers) => Object.entries(answers).map(([id, value]) => ({ id, value }));

/** Those about a column are asked in its table. */
export function generalQuestions({ questions, tables }: Report): Question[] {
  const inTables = new Set(tables.flatMap(({ columns }) => columns.map(({ questionId }) => questionId)));
  return questions.filter(({ id, open }) => open || !inTables.has(id));
}

export function countsOf({ counts }: Report): Record<string, number> {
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

/** Why no project can be made yet. */
export function obstacleOf({ questions, obstacle }: Report): string {
  const open = questions.filter((question) => question.open).length;
  return open > 0 ? `Answer ${count(open, 'more question')} above.` : (obstacle ?? 'The file cannot be imported.');
}

export function agreementOf({ totalsCompared, totalsDiffering }: Report): string {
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
