// A preview's results, each with the questions that concern it.
import { CHOOSES_ROWS, OF_OUTCOME, OF_SHEET } from './question-kinds';
import {
  kindOf,
  subjectOf,
  type Analysis,
  type Answers,
  type Difference,
  type Plot,
  type Question,
  type Report,
} from './report';

export type Result = {
  /** Its name, as names are compared. */
  key: string;
  name: string;
  /** Indexes of the recipes that give it. */
  recipes: number[];
  plots: (Plot & { analysis: Analysis })[];
  /** Nothing of it is pooled, so there is nothing to confirm. */
  lacksPlot: boolean;
  differences: Difference[];
  /** Which side is better, or for a hazard ratio whether its event is wanted. */
  direction?: Question;
  /** Its own, open or not, apart from the direction and those about columns. */
  questions: Question[];
  /** What it waits for: the open questions and doubts that concern it, also those of the whole file. */
  open: Question[];
};

const isOneOf = (kinds: string[], { id }: Question) => kinds.includes(kindOf(id));

export const isAboutColumn = ({ id }: Question): boolean => kindOf(id) === 'column';

/** Confirm accepts only a proposal that the plot already shows. */
export const isConfirmable = (question: Question): boolean =>
  Boolean(question.doubt && question.proposal) &&
  question.proposal === question.answer &&
  !isOneOf(CHOOSES_ROWS, question);

/** It is open, and Confirm does not answer it. */
export const mustAnswer = (question?: Question): boolean => Boolean(question?.open && !isConfirmable(question));

const LONGEST_NAME = 90;

/** A question in a line or two, for a list of those that are open. */
export function questionName(question: Question, { tables }: Report): string {
  const { id, text } = question;
  const column = tables.flatMap(({ columns }) => columns).find(({ questionId }) => questionId === id);
  if (column) return `What does “${column.heading || column.letter}” hold?`;
  if (question.topic === 'direction') return 'Which side is better?';
  return text.length > LONGEST_NAME ? `${text.slice(0, LONGEST_NAME).replace(/\s+\S*$/, '')}…` : text;
}

/** Each recipe of a result lists its own differing columns. One column is listed once, with the values of all. */
function withDifference(listed: Difference[], added: Difference): Difference[] {
  const same = listed.find(({ heading, questionId }) => heading === added.heading && questionId === added.questionId);
  if (!same) return [...listed, added];
  const rowCounts = new Map<string | undefined, number>();
  for (const { text, rowCount } of [...same.values, ...added.values])
    rowCounts.set(text, (rowCounts.get(text) ?? 0) + rowCount);
  const values = [...rowCounts].map(([text, rowCount]) => ({ text, rowCount }));
  const otherRowCount = same.otherRowCount + added.otherRowCount;
  return listed.map((each) => (each === same ? { ...same, values, otherRowCount } : each));
}

/** The results' cards stand for these, by their plots and by the columns that they list. */
export const isShownByResults = (question: Question): boolean =>
  isOneOf(['recipes', 'differences'], question) && isConfirmable(question);

const outcomeKey = (question: Question) =>
  (question.outcome ?? (isOneOf(OF_OUTCOME, question) ? subjectOf(question.id) : '')).toLowerCase();

function concerns(question: Question, result: Result, report: Report, keys: Set<string>): boolean {
  if (keys.has(outcomeKey(question))) return outcomeKey(question) === result.key;
  const sheet = isOneOf(OF_SHEET, question) && subjectOf(question.id);
  if (!sheet || !report.tables.some(({ name }) => name === sheet) || result.recipes.length === 0) return true;
  return result.recipes.some((at) => report.tables[report.recipeResults![at]!.table]?.name === sheet);
}

/** The daemon does not ask about a hazard ratio's event, but its analysis is unconfirmed until a person has said. */
const withOpenEvent = (question: Question, answers: Answers): Question =>
  kindOf(question.id) === 'event' && question.answer === 'none' && !(question.id in answers)
    ? { ...question, open: true, doubt: true }
    : question;

/** In the order of their recipes. An outcome without an analysis is listed too, because its questions may be the cause. */
export function resultsOf(report: Report, answers: Answers = {}): Result[] {
  const questions = report.questions.map((question) => withOpenEvent(question, answers));
  const { analyses = [], plots = [], differences = [], recipeResults = [] } = report;
  const results = new Map<string, Result>();
  function named(name: string): Result {
    const key = name.toLowerCase();
    if (!results.has(key))
      results.set(key, {
        key,
        name,
        recipes: [],
        plots: [],
        lacksPlot: false,
        differences: [],
        questions: [],
        open: [],
      });
    return results.get(key)!;
  }
  recipeResults.forEach(({ outcomes }, at) => outcomes.forEach((name) => named(name).recipes.push(at)));
  plots.forEach((plot, at) => named(plot.outcome).plots.push({ ...plot, analysis: analyses[at]! }));
  for (const difference of differences) {
    const result = named(difference.outcome);
    result.differences = withDifference(result.differences, difference);
  }
  for (const question of questions) {
    const result = results.get(outcomeKey(question));
    if (!result || isAboutColumn(question) || isShownByResults(question)) continue;
    if (isOneOf(['direction', 'event'], question) && !result.direction) result.direction = question;
    else result.questions.push(question);
  }
  const keys = new Set(results.keys());
  const open = questions.filter((question) => question.open);
  for (const result of results.values()) {
    result.open = open.filter((each) => concerns(each, result, report, keys));
    result.lacksPlot = Boolean(report.analyses) && result.plots.every(({ analysis }) => analysis.studyCount === 0);
  }
  return [...results.values()];
}

/** The questions that no result's card shows. A column's is left out while a card lists the column. */
export function fileQuestions({ questions }: Report, results: Result[]): Question[] {
  const shown = new Set(
    results.flatMap(({ direction, questions: own, differences }) => [
      direction?.id,
      ...own.map(({ id }) => id),
      ...differences.map(({ questionId }) => questionId),
    ]),
  );
  return questions.filter((question) => !shown.has(question.id) && !isShownByResults(question));
}

/** Changes when other numbers are pooled. */
export const signatureOf = ({ key, plots }: Result): string =>
  JSON.stringify([key, plots.map(({ analysis: { measure, studyCount, totals } }) => [measure, studyCount, totals])]);
